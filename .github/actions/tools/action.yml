name: Install the tools
description: Node.js in the README's version, and micromamba, with which the scripts install the rest
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v4
      with:
        node-version: "22.19"
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
