import json
import os
from pathlib import Path

settings = json.loads(Path(__file__).with_name("cdktf.json").read_text())

# Only cdktn reads cdktf.json. Node.js inherits this variable when cdktf is first imported.
os.environ["CDKTF_CONTEXT_JSON"] = json.dumps(settings.get("context", {}))
