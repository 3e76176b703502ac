# Publishes a release when a tag such as v1.2.3 is pushed. docs/internals/releasing.md lists the accounts and secrets.
# Each registry has its own job, so that a failed upload can be repeated alone.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  MAINTAINER: ${{ vars.MAINTAINER }}
  PRERELEASE: ${{ contains(github.ref_name, '-') }}
  RELEASE_TAG: ${{ github.ref_name }}
  REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  # The later jobs publish the files that this job has tested.
  release-check:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      options: --privileged --init
      volumes:
        - /var/lib/containers
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git procps python3 systemd unzip xz-utils
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The rolling upgrade builds the last release.
          persist-credentials: false
      - run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          git config --global --add safe.directory "$GITHUB_WORKSPACE/.git"
      - uses: ./.github/actions/tools
      - run: dev/e2e/setup.sh long
      - run: IMAGE=ghcr.io/${GITHUB_REPOSITORY,,} dev/run release-check
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-release-check
          path: |
            target/release-check/*.txt
            target/release-check/suite-*
      - uses: actions/upload-artifact@v7
        with:
          name: amd64
          path: target/release-check/files
      - name: Build the site for the path of GitHub Pages
        env:
          SITE_BASE: ${{ vars.SITE_BASE || format('/{0}/', github.event.repository.name) }}
        run: |
          sources=$PWD/target/release-check/sources
          SITE_REFERENCES=$sources/distribution/target/starling/manual/api "$sources/dev/run" site target/site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/site

  arm64:
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 60
    container:
      image: debian:12
      options: --privileged --init
      volumes:
        - /var/lib/containers
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends bzip2 ca-certificates curl git procps python3 systemd unzip xz-utils
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          git config --global --add safe.directory "$GITHUB_WORKSPACE/.git"
      - uses: ./.github/actions/tools
      - run: dev/e2e/setup.sh release
      - run: CONTAINERS_CONF=$PWD/dev/e2e/containers/containers.conf IMAGE=ghcr.io/${GITHUB_REPOSITORY,,} dev/run release target/release
      - uses: actions/upload-artifact@v7
        with:
          name: arm64
          path: target/release

  github:
    needs: [test, release-check, arm64]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: {name: amd64, path: release}
      - uses: actions/download-artifact@v8
        with: {name: arm64, path: arm64}
      - env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
        run: |
          mv arm64/*arm64* release
          cd release
          rm SHA256SUMS
          sha256sum -- * >../SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --prerelease="$PRERELEASE" \
            --notes "See [the changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)." ./* ../SHA256SUMS

  image-and-chart:
    needs: [test, release-check, arm64]
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with: {pattern: 'a*64'}
      - env:
          TOKEN: ${{ github.token }}
        run: |
          podman login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          dev/release/publish "${RELEASE_TAG#v}" "ghcr.io/${GITHUB_REPOSITORY,,}" amd64 arm64

  maven-central:
    needs: [test, release-check, arm64]
    runs-on: ubuntu-24.04
    environment: release
    steps:
      - uses: actions/download-artifact@v8
        with: {name: amd64}
      - env:
          GPG_PRIVATE_KEY: ${{ secrets.GPG_PRIVATE_KEY }}
          GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
          MAVEN_CENTRAL_TOKEN: ${{ secrets.MAVEN_CENTRAL_TOKEN }}
        run: |
          tar xf ./*-maven.tar.gz
          gpg --batch --import <<<"$GPG_PRIVATE_KEY"
          for file in io/starling/*/*/*.{pom,jar}; do
            gpg --batch --pinentry-mode loopback --passphrase-fd 0 --armor --detach-sign "$file" <<<"$GPG_PASSPHRASE"
          done
          zip -qr bundle.zip io
          curl --fail-with-body --header "Authorization: Bearer $MAVEN_CENTRAL_TOKEN" --form bundle=@bundle.zip \
            'https://central.sonatype.com/api/v1/publisher/upload?publishingType=AUTOMATIC'

  npm:
    needs: [test, release-check, arm64]
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with: {name: amd64}
      - uses: actions/setup-node@v7
        with: {node-version: 24, check-latest: true} # Trusted publishing needs npm 11.5.1 or later.
      - env:
          CHANNEL: ${{ env.PRERELEASE == 'true' && 'next' || 'latest' }}
        run: npm publish ./starling-wamp-client-*.tgz --access public --provenance --tag "$CHANNEL"

  pypi:
    needs: [test, release-check, arm64]
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with: {name: amd64}
      - run: mkdir dist && mv ./*.whl dist
      - uses: pypa/gh-action-pypi-publish@release/v1

  site:
    needs: [test, release-check, arm64]
    if: ${{ !contains(github.ref_name, '-') }}
    runs-on: ubuntu-24.04
    environment: github-pages
    permissions:
      id-token: write
      pages: write
    steps:
      - uses: actions/deploy-pages@v5
