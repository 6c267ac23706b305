name: Install the tools
description: Node.js and Python in the README's versions, and micromamba, with which the scripts install the rest
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: "26"
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
