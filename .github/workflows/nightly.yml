# The slow tests, and the generated tests with a new seed: every night, and before each release.
name: Nightly

on:
  schedule: [{ cron: '17 2 * * *' }]
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  nightly:
    name: Nightly
    uses: ./.github/workflows/jobs.yml
    with: { schedule: nightly, kubernetes: '1.37' }

  # The oldest and the newest version that we test. They roll a StatefulSet by different rules.
  versions:
    name: Kubernetes ${{ matrix.kubernetes }}
    strategy:
      fail-fast: false
      matrix:
        kubernetes: ['1.29', '1.37']
    uses: ./.github/workflows/jobs.yml
    with: { schedule: commit, only: test/e2e, kubernetes: '${{ matrix.kubernetes }}' }
