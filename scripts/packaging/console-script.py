#!/usr/bin/env python
"""The wheel's command `mesos-constructs`. jsii's own script would hold back all output until the end, and pass on no input."""

import os
import sys
from importlib.util import find_spec
from pathlib import Path

# An import would load the bindings of the AWS provider, which takes many seconds.
command = Path(find_spec("mesos_constructs").origin).parent / "package/build/cli/main.js"
node = os.environ.get("JSII_NODE", "node")
try:
    os.execvp(node, [node, str(command), *sys.argv[1:]])
except OSError as error:
    sys.exit(f"mesos-constructs: cannot start {node} ({error.strerror}); install Node.js, or set JSII_NODE to its path")
