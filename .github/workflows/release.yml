# Publishes the version of a tag to npm, PyPI, Maven Central and, for Go, a repository beside this
# one: `v0.1.0` is version 0.1.0 of package.json. CONTRIBUTING.md lists the one-time setup.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  # First, so that a forgotten step of CONTRIBUTING.md does not cost the hours of the tests.
  tag:
    name: Check the tag
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - name: The tag is the version of package.json, and the changelog has a section for it
        run: |
          version=$(node --print "require('./package.json').version")
          test "$GITHUB_REF_NAME" = "v$version"
          grep --quiet --fixed-strings "## [$version]" CHANGELOG.md
      - name: No page says that the package is not published
        run: test -z "$(git grep --files-with-matches 'not published yet' README.md docs)"

  images:
    name: The default images are up to date
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm ci
      - run: npx tsx tools/testing/images.ts --behind

  ci:
    name: CI
    needs: [tag, images]
    uses: ./.github/workflows/ci.yml

  nightly:
    name: Nightly
    needs: [tag, images]
    uses: ./.github/workflows/nightly.yml

  pack:
    name: Pack
    needs: [ci, nightly]
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/setup-python@a309ff8b426b58ec0e2a45f0f869d46889d02405 # v6.2.0
        with:
          python-version: '3.15'
      - uses: actions/setup-java@be666c2fcd27ec809703dec50e508c2fdc7f6654 # v5.2.0
        with:
          distribution: temurin
          java-version: '25'
      - run: npm ci
      # These names depend on who owns the repository. Provenance needs its address too.
      - name: Set the coordinates of the packages
        run: |
          owner=${GITHUB_REPOSITORY_OWNER,,}
          npm pkg set "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git" \
            "jsii.targets.java.maven.groupId=io.github.$owner" \
            "jsii.targets.go.moduleName=github.com/$GITHUB_REPOSITORY-go"
      - run: npm run build
      - run: npx jsii-pacmak --targets js python java go
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: packages
          path: languages
          if-no-files-found: error
      - run: npx tsx tools/package/release-assets.ts "$RUNNER_TEMP/assets"
      # The chart's links to the runbooks need the repository's address too.
      - run: npm run generate -- chart && helm package chart --destination "$RUNNER_TEMP/assets"
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: assets
          path: ${{ runner.temp }}/assets
          if-no-files-found: error

  assets:
    name: Attach the CLI and the manifests
    needs: pack
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: assets
          path: assets
      - run: |
          notes="See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
          gh release create "$GITHUB_REF_NAME" assets/* --verify-tag --notes "$notes"
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}

  chart:
    name: Publish the chart as an OCI artifact
    needs: pack
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      packages: write
    steps:
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: assets
          path: assets
      - run: |
          echo "$TOKEN" | helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          helm push "assets/cdk8s-redis-ha-${GITHUB_REF_NAME#v}.tgz" \
            "oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
        env:
          TOKEN: ${{ github.token }}

  # Nothing of the repository runs here, beside the credentials.
  publish:
    name: Publish to ${{ matrix.registry }}
    needs: pack
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        include:
          - { registry: npm, folder: js }
          - { registry: pypi, folder: python }
          - { registry: maven, folder: java }
          - { registry: golang, folder: go }
    # Each environment has only the secrets of its registry.
    environment: ${{ matrix.registry }}
    permissions:
      id-token: write
    steps:
      - uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/download-artifact@37930b1c2abaa49bbe596cd826c3c89aef350131 # v7.0.0
        with:
          name: packages
          path: packages
      # publib's dependencies are ranges, which the date freezes. Raise it with the version.
      # For PyPI, publib still installs the newest twine.
      - run: npm install --global --ignore-scripts --before=2026-12-23 publib@0.2.1061
      - run: '"publib-$REGISTRY" "packages/$FOLDER"'
        env:
          REGISTRY: ${{ matrix.registry }}
          FOLDER: ${{ matrix.folder }}
          NPM_TRUSTED_PUBLISHER: 'true'
          NPM_ACCESS_LEVEL: public
          PYPI_TRUSTED_PUBLISHER: 'true'
          MAVEN_SERVER_ID: central-ossrh
          MAVEN_USERNAME: ${{ secrets.MAVEN_USERNAME }}
          MAVEN_PASSWORD: ${{ secrets.MAVEN_PASSWORD }}
          MAVEN_GPG_PRIVATE_KEY: ${{ secrets.MAVEN_GPG_PRIVATE_KEY }}
          MAVEN_GPG_PRIVATE_KEY_PASSPHRASE: ${{ secrets.MAVEN_GPG_PRIVATE_KEY_PASSPHRASE }}
          GITHUB_TOKEN: ${{ secrets.GO_REPOSITORY_TOKEN }}
          GIT_USER_NAME: github-actions
          GIT_USER_EMAIL: github-actions@github.com
