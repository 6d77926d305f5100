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
    with: { schedule: nightly }
