# All tests, on public runners: CONTRIBUTING.md describes them. The servers are those of the official images, and kind makes the cluster.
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
    name: Node ${{ matrix.node }}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        node: [22, 26]
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with: { persist-credentials: false }
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with: { node-version: '${{ matrix.node }}', cache: npm }
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends prometheus shellcheck shfmt
      - run: npm ci
      - run: npm run lint
      - run: npm run synth && git diff --exit-code dist
      - run: npm run generate && git diff --exit-code
      - run: npm run compatibility
      - run: npm test -- --built --only quick
      - run: npm --prefix site run ci
      - run: npm --prefix site run lint

  chart:
    name: Helm chart
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with: { persist-credentials: false }
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with: { node-version: 24, cache: npm }
      - uses: actions/setup-go@4a3601121dd01d1626a1e23e37211e3254c1c06c # v6.4.0
        with: { go-version: stable, cache: false }
      - run: GOBIN="$RUNNER_TEMP/4" go install helm.sh/helm/v4/cmd/helm@v4.2.0
      - run: GOBIN="$RUNNER_TEMP/3" go install helm.sh/helm/v3/cmd/helm@v3.19.0
      - run: npm ci
      # The values files of other projects are not in this repository, so this job lists them as
      # not run, instead of failing.
      - run: CI=false TEST_HELMS="$RUNNER_TEMP/4/helm,$RUNNER_TEMP/3/helm" npm test -- --only chart

  languages:
    name: Python, Java and Go
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with: { persist-credentials: false }
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with: { node-version: 24, cache: npm }
      - uses: actions/setup-java@be666c2fcd27ec809703dec50e508c2fdc7f6654 # v5.2.0
        with: { distribution: temurin, java-version: '17' }
      - run: npm ci
      - run: npm test -- --only languages

  servers:
    name: Servers and a cluster
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with: { persist-credentials: false }
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with: { node-version: 24, cache: npm }
      - uses: actions/setup-go@4a3601121dd01d1626a1e23e37211e3254c1c06c # v6.4.0
        with: { go-version: stable, cache: false }
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends busybox
      - run: go install github.com/rclone/rclone@v1.75.2
      - run: go install github.com/oliver006/redis_exporter@v1.86.0
      - run: npm ci
      - name: The servers of the official images
        run: |
          images='redis:7.0 redis:8.0 redis:8.2 redis:8.6 valkey/valkey:8.1 valkey/valkey:9.1 haproxy:3.2'
          # shellcheck disable=SC2086 # a list of words
          echo "TEST_ENGINES=$(tools/image-engines.sh "$RUNNER_TEMP/engines" $images)" >>"$GITHUB_ENV"
          echo "TEST_HAPROXY=$RUNNER_TEMP/engines/haproxy-3.2/bin/haproxy" >>"$GITHUB_ENV"
      # Root, for namespaces.
      - run: sudo -E env "PATH=$PATH" npm test -- --only servers
      - run: go install sigs.k8s.io/kind@v0.33.0
      - run: tools/kind.sh up
      - run: tools/kind.sh run npm test -- --built --only cluster
