#!/usr/bin/env bash
# Do Bun and Deno write the same reports and charts as Node.js, to the byte? Needs a built dist/.
set -euo pipefail
cd "$(dirname "$0")/.."

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export GOSSIPSIM_CACHE=off DENO_DIR=$work/cache DENO_NO_UPDATE_CHECK=1 DO_NOT_TRACK=1

# The makers' own builds, without the wrappers that need install scripts.
[ "$(uname -sm)" = "Linux x86_64" ] || { echo "skipped: Bun and Deno are checked on Linux x64"; exit 77; }
npm install --prefix "$work" --ignore-scripts --no-audit --no-fund @oven/bun-linux-x64@1 @deno/linux-x64-glibc@2
bun=$work/node_modules/@oven/bun-linux-x64/bin/bun
deno=$work/node_modules/@deno/linux-x64-glibc/deno
chmod +x "$bun" "$deno"

# Bun's zlib compresses differently, so the recording is compared inflated, and taken out of the page that embeds it.
inflate_recording() {
  (cd "$1" && node -e '
    const packed = fs.readFileSync("recording.bin");
    fs.writeFileSync("recording.bin", zlib.inflateSync(packed));
    fs.writeFileSync("report.html", fs.readFileSync("report.html", "utf8").replace(packed.toString("base64"), ""));')
}

# write_reports FOLDER RUNTIME...
write_reports() {
  local gossipsim=("${@:2}" scripts/gossipsim.mjs) options=(--quiet --jobs 1 --out "$work/$1")
  "$2" --version
  "${gossipsim[@]}" run quickstart "${options[@]}"
  "${gossipsim[@]}" compare scenarios/regions.yaml --seed 1 "${options[@]}"
  inflate_recording "$work/$1/quickstart"
}

write_reports node node
write_reports bun "$bun" --no-install
write_reports deno "$deno" run --allow-all --no-lock
ls "$work"/node/{quickstart/report.json,regions-compared/overview.png} > /dev/null

failed=0
for runtime in bun deno; do
  if diff -rq "$work/node" "$work/$runtime"; then echo "same: $runtime"; else failed=1; fi
done
exit "$failed"
