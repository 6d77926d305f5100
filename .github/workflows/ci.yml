# What each commit must pass, on public runners. CONTRIBUTING.md describes it.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  quick:
    name: The README's commands and the unit tests
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with: { persist-credentials: false }
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with: { node-version: 26, cache: npm }
      - name: Allow the namespaces that the failover needs
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci && npm run synth
      - run: npm test
        env: { TEST_STRICT: 1 }

  lint:
    name: Lint, generated files and the site
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with: { persist-credentials: false }
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: npm run lint
      - run: npm run synth && npm run generate
      - name: Generated files are as committed
        run: git add --all && git diff --cached --exit-code
      - run: npx tsx tools/package/compatibility.ts
      - run: npm ci --no-audit && npm run build && npm run lint && npm test
        working-directory: site

  jobs:
    name: Integration and e2e
    uses: ./.github/workflows/jobs.yml
    with: { schedule: commit, kubernetes: '1.37' }
