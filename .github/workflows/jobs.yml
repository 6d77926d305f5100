# Runs each test folder that tools/testing/jobs.sh lists as a job of its own. The servers are
# those of the official images, and kind makes the cluster.
name: Jobs

on:
  workflow_call:
    inputs:
      schedule:
        description: commit or nightly
        type: string
        required: true
      kubernetes:
        description: the version of the cluster, 1.29 or 1.37
        type: string
        required: true
      only:
        description: runs only the folders whose path starts with this
        type: string
        default: test/

permissions:
  contents: read

defaults:
  run:
    shell: bash # with pipefail

env:
  SCHEDULE: ${{ inputs.schedule }}

jobs:
  list:
    name: List the folders
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      folders: ${{ steps.list.outputs.folders }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with: { persist-credentials: false }
      - id: list
        run: |
          folders=$(tools/testing/jobs.sh list "$SCHEDULE" | grep "^$ONLY" |
            jq --compact-output --raw-input --null-input \
              '[inputs | capture("(?<folder>[^ ]+) +(?<needs>[^ ]+)")]')
          echo "folders=$folders" >> "$GITHUB_OUTPUT"
        env:
          ONLY: ${{ inputs.only }}

  test:
    name: ${{ matrix.folder }}
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 70 # 45 for the tests, and its setup
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.list.outputs.folders) }}
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with: { persist-credentials: false }
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with: { node-version: 26, cache: npm }
      - uses: actions/setup-go@4a3601121dd01d1626a1e23e37211e3254c1c06c # v6.4.0
        with: { go-version: '1.27', cache: false }
      - uses: actions/setup-java@be666c2fcd27ec809703dec50e508c2fdc7f6654 # v5.2.0
        with: { distribution: temurin, java-version: '25' }
      - run: npm ci && npm run build
      - name: Install the programs
        run: |
          sudo env "PATH=$PATH:$CONDA/bin" tools/testing/test-programs.sh "$RUNNER_TEMP/programs" "$SCHEDULE"
          echo "$RUNNER_TEMP/programs/bin" >> "$GITHUB_PATH"
      - name: Copy the servers from the official images
        if: matrix.needs == 'servers'
        run: |
          exporter=$(npx tsx tools/testing/images.ts | grep redis_exporter)
          go install "github.com/oliver006/redis_exporter@${exporter##*:}"
          engines=$(tools/testing/image-engines.sh "$RUNNER_TEMP/engines" \
            redis:{7.0,8.0,8.2,8.6,8.12} valkey/valkey:{8.1,9.1,9.2} haproxy:3.2)
          echo "TEST_ENGINES=$engines" >> "$GITHUB_ENV"
          echo "TEST_HAPROXY=$RUNNER_TEMP/engines/haproxy-3.2/bin/haproxy" >> "$GITHUB_ENV"
      # A node image is only sure to work with the kind release whose notes list its digest.
      - name: Create a cluster of Kubernetes ${{ inputs.kubernetes }}
        if: matrix.needs == 'cluster'
        run: |
          case $KUBERNETES in
            1.29)
              kind=v0.27.0
              node=v1.29.14@sha256:8703bd94ee24e51b778d5556ae310c6c0fa67d761fae6379c8e0bb480e6fea29
              ;;
            1.37)
              kind=v0.33.0
              node=v1.37.0@sha256:a1ed56cfb0e7b93589bdf97c8cd566405a265939e3620fc4f5de89adff580ae5
              ;;
            *) echo "no node image for Kubernetes $KUBERNETES" >&2 && exit 1 ;;
          esac
          # The runner has its own kind and kubectl, so ours go in the first folder of PATH.
          programs=$RUNNER_TEMP/programs/bin
          go install "sigs.k8s.io/kind@$kind"
          sudo cp "$(go env GOPATH)/bin/kind" "$programs"
          tools/testing/kind.sh up "kindest/node:$node"
          # kubectl supports only servers within one minor version of its own.
          sudo docker cp --follow-link redis-ha-control-plane:/usr/bin/kubectl "$programs/kubectl"
          echo 'CLUSTER_EXEC=tools/testing/kind.sh run' >> "$GITHUB_ENV"
        env:
          KUBERNETES: ${{ inputs.kubernetes }}
      # As root, for namespaces. The values files of other projects are not in this repository.
      - name: Run the tests
        run: sudo -E env "PATH=$PATH" tools/testing/jobs.sh run "$FOLDER"
        env:
          TEST_STRICT: 1
          TEST_EXCUSE: TEST_VALUES,TEST_CHARTS
          TEST_SEED: ${{ inputs.schedule == 'nightly' && github.run_number || 1 }}
          FOLDER: ${{ matrix.folder }}
          TEST_HELMS: helm,helm3
