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

# The names of the steps to run; empty for all. A name also selects those that continue it with a hyphen.
chosen=()
# The folder with a record of each step that has passed; empty if nothing is remembered.
# A record has four lines: the step's time, the tree, the environment and the machine. An empty one cancels an earlier pass.
passed=""
# Set while `resume` only collects the names of the steps.
listing=""
: > "$scratch/times"

# step NAME COMMAND...: runs it if it is due. After a failure the other steps still run, and `finish` fails.
step() {
  if [ -n "$listing" ]; then echo "$1"
  elif is_due "$1"; then timed "$@"
  elif [ ${#chosen[@]} = 0 ]; then echo "$(head -n 1 "$passed/$1") (earlier)" >> "$scratch/times"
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

is_chosen() {
  local name
  for name in ${chosen[@]+"${chosen[@]}"}; do [[ $1 != "$name" && $1 != "$name"-* ]] || return 0; done
  [ ${#chosen[@]} = 0 ]
}

is_due() {
  is_chosen "$1" && { [[ ${#chosen[@]} != 0 || -z $passed ]] || ! has_passed "$1" > /dev/null; }
}

# A command returns this if the machine cannot run it, as in Automake.
readonly skipped=77

timed() {
  local name=$1 began=$SECONDS outcome=ok line seen
  shift
  printf '\n== %s: %s\n' "$name" "$*"
  [ -z "$passed" ] || true > "$passed/$name"
  "$@" || if [ $? = $skipped ]; then outcome=skipped; else outcome=FAILED; fi
  line=$(printf '%-7s %5d s  %s' "$outcome" $((SECONDS - began)) "$name")
  echo "$line" >> "$scratch/times"
  [ -n "$passed" ] || return 0
  working_tree >> "$scratch/trees"
  [ $outcome = ok ] || return 0
  # Each tree seen since the start counts: an edit may have been built before it was undone.
  for seen in $(sort -u "$scratch/trees"); do has_same_inputs "$name" "$seen" || return 0; done
  printf '%s\n' "$line" "$tree" "$environment" "$(machine)" > "$passed/$name"
}

# The id of the working tree, with its uncommitted and untracked files. The recorded times do not count.
working_tree() {
  local index
  index=$(mktemp -d "$scratch/index.XXXXXX")/index
  local -x GIT_INDEX_FILE=$index
  git read-tree HEAD && git add --all -- ":!$times_file" && git write-tree
}

# has_same_inputs STEP TREE: whether the step's files are the same there as in $tree. If not, it prints why.
has_same_inputs() {
  local files file
  [ "$2" != "$tree" ] || return 0
  files=$(git diff-tree -r --name-only "$2" "$tree" 2> /dev/null) || { echo "this clone lacks the tree that it passed on"; return 1; }
  while IFS= read -r file; do
    [ "$file" = "$times_file" ] || ignores "$1" "$file" || { echo "$file changed"; return 1; }
  done <<< "$files"
}

# Whether a step's record holds for $tree. If not, it prints why.
has_passed() {
  local its_tree its_environment
  { read -r _ && read -r its_tree && read -r its_environment; } 2> /dev/null < "$passed/$1" || { echo "has not passed"; return 1; }
  [ "$its_environment" = "$environment" ] || { echo "Node.js, a package or a variable changed"; return 1; }
  has_same_inputs "$1" "$its_tree"
}

machine() {
  local processor
  processor=$(sed -n '/^model name/ { s/.*: //p; q; }' /proc/cpuinfo 2> /dev/null) || true
  echo "$(getconf _NPROCESSORS_ONLN) cores, ${processor:-unknown processor}, $(uname -sm), Node.js $(node --version)"
}

# resume FUNCTION [--list | --fresh | NAME...]: runs the function's steps whose files changed since they passed, or those named.
# The caller defines `ignores STEP FILE` and `times_file`.
resume() {
  local steps=$1 names name why
  shift
  names=$(listing=yes "$steps")
  passed=$(git rev-parse --git-path passed-steps)
  tree=$(working_tree)
  environment=$({
    echo "$(node --version) $(uname -sm) ${PROPERTY_SEED:-},${WORLDS:-},${HISTORIES:-},${KILLS:-},${GOSSIPSIM_KILLS:-},${DEFECTS:-},${FUZZ_NODES:-}"
    cat node_modules/.package-lock.json 2> /dev/null || true
  } | git hash-object --stdin | cut -c1-8)
  mkdir -p "$passed"
  read_times
  case "$*" in
    --list)
      for name in $names; do
        if why=$(has_passed "$name"); then head -n 1 "$passed/$name"; else printf '%-16s %s (%s)\n' "to do" "$name" "$why"; fi
      done
      return
      ;;
    --fresh) for name in $names; do true > "$passed/$name"; done ;;
    *)
      for name; do
        [[ $'\n'$names$'\n' = *$'\n'"$name"[-$'\n']* ]] || usage "[--list | --fresh | STEP...]; the steps are ${names//$'\n'/, }"
      done
      chosen=("$@")
      ;;
  esac
  "$steps"
  collect
  confirm $names
  write_times $names
  finish
}

# Fails the steps that were killed in the background, or whose files were edited during this run.
confirm() {
  local name why
  tree=$(working_tree)
  for name; do
    if ! is_chosen "$name" || grep -qE "^(FAILED|skipped) .* $name$" "$scratch/times"; then continue; fi
    why=$(has_passed "$name") || printf '%-16s %s (%s)\n' FAILED "$name" "$why" >> "$scratch/times"
  done
}

# Takes over the committed records of the steps that this clone has not run.
read_times() {
  local name seconds its_tree its_environment its_machine
  while read -r name seconds _ its_tree its_environment its_machine; do
    [[ -e $passed/$name || $name = "#" || $its_tree = - ]] ||
      printf '%-7s %5d s  %s\n%s\n%s\n%s\n' ok "$seconds" "$name" "$its_tree" "$its_environment" "$its_machine" > "$passed/$name"
  done < "$times_file"
}

# A step that has failed since keeps its time, but loses its tree.
write_times() {
  local name seconds its_tree its_environment its_machine
  {
    echo "# Written by .ci/release: each step's time when it last passed, with the git tree, the environment's digest and the machine."
    echo "# Steps that run side by side share the cores."
    for name; do
      if [ -s "$passed/$name" ]; then
        { read -r _ seconds _ && read -r its_tree && read -r its_environment && read -r its_machine; } < "$passed/$name"
      else
        read -r _ seconds _ _ _ its_machine < <(grep "^$name " "$times_file") || continue
        its_tree=- its_environment=-
      fi
      printf '%-16s %5d s  %-12.12s %-8s  %s\n' "$name" "$seconds" "$its_tree" "$its_environment" "$its_machine"
    done
  } > "$scratch/table"
  cp "$scratch/table" "$times_file"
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
