# One shard of tests, for the other workflows to call. The tests use Debian's builds of all three browsers.
name: Tests on Debian
on:
  workflow_call:
    inputs:
      command:
        type: string
        required: true
      name:
        description: Tells this shard's artifact from the others of the run
        type: string
        required: true
      minutes:
        type: number
        required: true
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.minutes }}
    container:
      image: node:26-bookworm
      # Browsers leave child processes behind, and need more shared memory than a container gets.
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Git refuses a checkout, and Firefox a home folder, that belongs to another user.
      - run: chown -R root . "$HOME"
      - name: Run the tests
        shell: bash
        run: |
          source .ci/browsers.sh
          ${{ inputs.command }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ inputs.name }}
          path: test-results
          if-no-files-found: ignore
          retention-days: 14
