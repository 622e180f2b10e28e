#!/usr/bin/env bash
# Is report.json the same to the byte under the oldest and the newest supported Node.js, and however messages travel? Needs a built dist/.
set -euo pipefail
cd "$(dirname "$0")/.."

# Other versions of Node.js are conda-forge's builds.
command -v micromamba > /dev/null || { echo "a release is checked on other versions of Node.js: install micromamba"; exit 1; }

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The second takes long in full: its first 600 ms have every part of the protocol in them.
runs=(
  "quickstart"
  "thirteen-regions --set duration=600ms --set stop=null"
  "research-network --set duration=1s --set stop=null"
  "partition --set duration=35s"
)
failed=0
node test/tools/programs/self-test/build.mjs "$work/self-test.mjs"

declare -A wanted=([oldest]="nodejs=26.1" [newest]="nodejs>=26")
for version in here oldest newest; do
  node=$(command -v node)
  if [ "$version" != here ]; then
    micromamba create -y -p "$work/node$version" --override-channels -c conda-forge "${wanted[$version]}" > "$work/install.log" 2>&1 ||
      { cat "$work/install.log"; exit 1; }
    node="$work/node$version/bin/node"
    # Programs rely on internals of Node.js. This machine's version runs the same files with the other tests.
    "$node" "$work/self-test.mjs" || failed=1
    "$node" test/tools/programs/runtime.mjs > "$work/programs.log" || { cat "$work/programs.log"; failed=1; }
  fi
  for run in "${runs[@]}"; do
    read -r name options <<< "$run"
    for wire in counted encoded; do
      out="$work/$version-$wire"
      # shellcheck disable=SC2086 # several words
      "$node" dist/bundle/gossipsim.js run "scenarios/$name.yaml" $options --wire "$wire" --no-charts --no-html --quiet --out "$out"
      if cmp "$work/here-counted/$name/report.json" "$out/$name/report.json"; then
        echo "same: $name, Node.js $("$node" --version), $wire"
      else
        echo "DIFFERENT: $name, Node.js $("$node" --version), $wire"
        failed=1
      fi
    done
  done
done
exit "$failed"
