# Every test that the gate leaves out, with a new seed: once a week, and before each release.
name: Soak

on:
  schedule: [{ cron: '17 2 * * 6' }]
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  soak:
    name: Soak
    uses: ./.github/workflows/parts.yml
    with: { script: soak }
