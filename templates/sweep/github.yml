# A sweep in four shards. Copy it to .github/workflows/sweep.yml.
name: sweep
on: workflow_dispatch
jobs:
  part:
    runs-on: ubuntu-latest
    strategy:
      matrix: { part: [1, 2, 3, 4] }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: npx gossipsim sweep study.yaml --shard ${{ matrix.part }}/${{ strategy.job-total }}
      - uses: actions/upload-artifact@v7
        with: { name: "part-${{ matrix.part }}", path: reports/*.journal }
  report:
    needs: part
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - uses: actions/download-artifact@v8
        with: { pattern: part-*, path: reports, merge-multiple: true }
      - run: npx gossipsim sweep merge study.yaml reports/*.journal
      - uses: actions/upload-artifact@v7
        with: { name: sweep, path: reports/*-sweep/ }
