# What .ci/run and .ci/release share: named and timed steps, and the programs that the tests need.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
# A command may answer Ctrl-C with exit code 0.
trap 'exit 130' INT

# Tests that a machine may lack the tools for are skipped elsewhere, but not here.
export CI=true
export GOSSIPSIM_CACHE=off
export FAILED_TESTS=$scratch/failed-tests

# The names of the steps to run; empty for all.
chosen=()
: > "$scratch/times"
: > "$scratch/started"

# A command returns this if the machine cannot run it, as in Automake.
readonly skipped=77

# timed NAME COMMAND...: runs the command, and keeps its outcome and time for `finish`.
timed() {
  local name=$1 began=$SECONDS outcome=ok
  shift
  printf '\n== %s: %s\n' "$name" "$*"
  "$@" || if [ $? = $skipped ]; then outcome=skipped; else outcome=FAILED; fi
  printf '%-7s %5d s  %s\n' "$outcome" $((SECONDS - began)) "$name" >> "$scratch/times"
}

# step NAME COMMAND...: runs it if it is chosen. After a failure the other steps still run, and `finish` fails.
step() {
  if [[ ${#chosen[@]} = 0 || " ${chosen[*]} " = *" $1 "* ]]; then timed "$@"; fi
}

# A step without which the others make no sense.
prerequisite() {
  timed "$@"
  if grep -q "^FAILED .* $1$" "$scratch/times"; then finish; fi
}

# Starts a step that uses only one core in the background. `collect` waits for all of them and prints their output.
beside() {
  step "$@" > "$scratch/beside.$1" 2>&1 &
  echo "$! $1" >> "$scratch/started"
}

# Reads an argument such as 1/2 into `shard` and `shards`.
read_shard() {
  [[ ${*:-1/1} =~ ^([1-9][0-9]*)/([1-9][0-9]*)$ ]] && ((BASH_REMATCH[1] <= BASH_REMATCH[2])) || usage "[SHARD/SHARDS], as in 1/2"
  shard=${BASH_REMATCH[1]} shards=${BASH_REMATCH[2]} dealt=0
}

# Deals work out to the shards in turn: each call succeeds in exactly one of them.
in_turn() {
  ((dealt++ % shards + 1 == shard))
}

usage() {
  echo "usage: $0 $1" >&2
  exit 2
}

collect() {
  local process name
  while read -r process name; do
    # A step that is killed writes no line of its own.
    wait "$process" || printf '%-16s %s (killed)\n' FAILED "$name" >> "$scratch/times"
    cat "$scratch/beside.$name"
  done < "$scratch/started"
  : > "$scratch/started"
}

finish() {
  collect
  printf '\n== time of each step\n%s\n' "$(cat "$scratch/times")"
  if grep -q ^FAILED "$scratch/times"; then
    [ ! -s "$FAILED_TESTS" ] || printf '\n== failed tests\n%s\n' "$(head -n 10 "$FAILED_TESTS")"
    echo "FAILED ($SECONDS s)"
    exit 1
  fi
  echo "${chosen[*]:-all steps} passed ($SECONDS s)"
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
