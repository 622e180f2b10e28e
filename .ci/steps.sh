# What .ci/run and .ci/release share: timed steps, and the programs that the tests need.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# Tests that a machine may lack the tools for are skipped elsewhere, but not here.
export CI=true

step() {
  local began=$SECONDS
  printf '\n== %s\n' "$*"
  "$@"
  printf '%5d s  %s\n' $((SECONDS - began)) "${*:1:5}" >> "$scratch/times"
}

finish() {
  printf '\n== time of each step\n%s\nall is well (%d s)\n' "$(cat "$scratch/times")" "$SECONDS"
}

install_tools() {
  local missing=()
  command -v protoc > /dev/null || missing+=(protobuf-compiler)
  command -v tshark > /dev/null || missing+=(tshark)
  command -v promtool > /dev/null || missing+=(prometheus)
  command -v openssl > /dev/null || missing+=(openssl)
  command -v g++ > /dev/null || missing+=(g++)
  command -v chromium > /dev/null || missing+=(chromium)
  command -v firefox-esr > /dev/null || missing+=(firefox-esr)
  command -v redis-server valkey-server > /dev/null || missing+=(redis-server)
  /usr/bin/python3 -c 'import networkx, pandas, pydot, scipy' 2> /dev/null ||
    missing+=(python3-networkx python3-pandas python3-pydot python3-scipy)
  [ ${#missing[@]} -gt 0 ] || return 0
  export DEBIAN_FRONTEND=noninteractive
  { apt-get update && apt-get install -y --no-install-recommends "${missing[@]}"; } > "$scratch/apt.log" 2>&1 || {
    cat "$scratch/apt.log"
    echo "could not install what the tests need: as root, apt-get install ${missing[*]}"
    return 1
  }
}
