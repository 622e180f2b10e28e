# What .ci/run and .ci/release share: named and timed steps, and the programs that the tests need.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# Tests that a machine may lack the tools for are skipped elsewhere, but not here.
export CI=true
export GOSSIPSIM_CACHE=off
export FAILED_TESTS=$scratch/failed-tests

# The names of the steps to run; empty for all. A name also selects those that continue it with a hyphen.
chosen=()
# The folder with a file for each step that has passed; empty if nothing is remembered.
passed=""
# Set while `resume` only collects the names of the steps.
listing=""
: > "$scratch/times"

# step NAME COMMAND...: runs it if it is due. After a failure the other steps still run, and `finish` fails.
step() {
  if [ -n "$listing" ]; then echo "$1"
  elif is_due "$1"; then timed "$@"
  elif [ ${#chosen[@]} = 0 ]; then echo "$(cat "$passed/$1") (earlier)" >> "$scratch/times"
  fi
}

# A step without which the others make no sense. It always runs, since what it installs is not part of the tree.
prerequisite() {
  [ -z "$listing" ] || return 0
  timed "$@"
  if grep -q "^FAILED .* $1$" "$scratch/times"; then finish; fi
}

# Starts a step that uses only one core in the background. `collect` waits for all of them and prints their output.
beside() {
  if [ -n "$listing" ]; then echo "$1"; else step "$@" > "$scratch/beside.$1" 2>&1 & fi
}

is_due() {
  local name
  for name in ${chosen[@]+"${chosen[@]}"}; do [[ $1 != "$name" && $1 != "$name"-* ]] || return 0; done
  [ ${#chosen[@]} = 0 ] && [[ -z $passed || ! -f $passed/$1 ]]
}

# A command returns this if the machine cannot run it, as in Automake.
readonly skipped=77

timed() {
  local name=$1 began=$SECONDS outcome=ok line
  shift
  printf '\n== %s: %s\n' "$name" "$*"
  [ -z "$passed" ] || rm -f "$passed/$name"
  "$@" || if [ $? = $skipped ]; then outcome=skipped; else outcome=FAILED; fi
  line=$(printf '%-7s %5d s  %s' "$outcome" $((SECONDS - began)) "$name")
  echo "$line" >> "$scratch/times"
  [[ -n $passed && $outcome = ok ]] || return 0
  if [ "$(passed_folder)" = "$passed" ]; then echo "$line" > "$passed/$name"
  else echo "FAILED           the tree changed before $name ended" >> "$scratch/times"
  fi
}

# Named after the working tree, with its uncommitted and untracked files, and after what else decides a result.
passed_folder() {
  local index
  index=$(mktemp -d "$scratch/index.XXXXXX")/index
  GIT_INDEX_FILE=$index git read-tree HEAD && GIT_INDEX_FILE=$index git add --all &&
    echo "$(git rev-parse --git-path passed-steps)/$(GIT_INDEX_FILE=$index git write-tree)-$(node --version)-${PROPERTY_SEED:-}"
}

# resume FUNCTION [--list | --fresh | NAME...]: runs the function's steps that have not passed for this tree, or those named.
resume() {
  local steps=$1 names name
  shift
  names=$(listing=yes "$steps")
  passed=$(passed_folder)
  case "$*" in
    --list)
      for name in $names; do cat "$passed/$name" 2> /dev/null || printf '%-16s %s\n' "to do" "$name"; done
      return
      ;;
    --fresh) rm -rf "$passed" ;;
    *)
      for name; do
        [[ $'\n'$names$'\n' = *$'\n'"$name"[-$'\n']* ]] || usage "[--list | --fresh | STEP...]; the steps are ${names//$'\n'/, }"
      done
      chosen=("$@")
      ;;
  esac
  mkdir -p "$passed"
  "$steps"
  finish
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
  wait
  find "$scratch" -maxdepth 1 -name 'beside.*' -exec cat {} \; -delete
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
