name: Weekly
on:
  schedule:
    - cron: '23 2 * * 0'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  slow:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    uses: ./.github/workflows/debian.yml
    with:
      command: npm run test:slow -- --shard ${{ matrix.shard }}/4
      name: slow-${{ matrix.shard }}
      minutes: 180

  long:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
    uses: ./.github/workflows/debian.yml
    with:
      command: npm run test:long -- --shard ${{ matrix.shard }}/12
      name: long-${{ matrix.shard }}
      # GitHub's limit for a job. Add shards if one comes near it.
      minutes: 360
