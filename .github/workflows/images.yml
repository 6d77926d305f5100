# Once a week: reports default images that are behind, and runs the tests with real servers on the
# newest official images of the tested lines.
name: Images

on:
  schedule: [{ cron: '17 5 * * 1' }]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  behind:
    name: The default images are up to date
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with: { persist-credentials: false }
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: npx tsx tools/testing/images.ts --behind

  newest:
    name: Tests
    uses: ./.github/workflows/ci.yml
