name: Install the build tools
description: Installs JDK 25, Node.js and micromamba, from which dev/e2e/setup.sh installs everything else.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-node@v7
      with:
        node-version: 20
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
