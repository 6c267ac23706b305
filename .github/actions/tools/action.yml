name: Install the tools
description: Node.js in the README's version, and micromamba, with which the scripts install the rest
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: "22.19"
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
