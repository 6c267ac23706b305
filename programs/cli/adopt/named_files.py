"""Describes the files that a daemon's settings name. Their content stays on the machine."""

import re
import stat
from typing import Any, Dict, List, Optional, Tuple

from programs.cli.adopt.host import Host, decoded  # noqa: F401
from programs.cli.adopt.processes import Process  # noqa: F401
from programs.shared.daemon_settings import read_credentials, without_scheme
from programs.shared.hiding import Hider, has_marker  # noqa: F401

CREDENTIAL_FLAGS = ("credentials", "credential", "http_credentials")
PASSWORD_FILE = re.compile(r"(?i)secret_(file|key)$")
PRIVATE_FILE = re.compile(r"(?i)key_?file$|keystore|login\.config$|docker_config$|password")
PUBLIC_FILE = re.compile(r"(?i)^whitelist$|(cert|ca)_file$|plugin_conf$|log(back|4j|ger)|_config_dir$|^modules_dir$")
MAX_TEXT_BYTES = 65536


def describe_files(host, hider, process, config_files, settings):
    # type: (Host, Hider, Process, List[str], List[Tuple[str, str]]) -> List[Dict[str, Any]]
    named = []  # type: List[Tuple[Optional[str], str]]
    for name, value in settings:
        path = re.sub("^file:(//)?", "", value)
        # A password can start with a slash too.
        if re.match(r"/[^:\n]*\Z", path) and (host.stat(path) or hider.named(name, path) == path):
            inner = host.files(path.rstrip("/")) if PUBLIC_FILE.search(name) and name.endswith("_dir") else []
            named += [(name, each) for each in [path] + inner]
    named += [(None, path) for path in sorted(set(config_files) - set(path for _, path in named))]
    started = process.start_time()
    return [describe_file(host, hider, name, path, started) for name, path in named]


def describe_file(host, hider, name, path, started):
    # type: (Host, Hider, Optional[str], str, float) -> Dict[str, Any]
    facts = host.stat(path)
    result = {"path": path, "namedBy": name, "type": "missing", "isSecret": False}  # type: Dict[str, Any]
    if facts is None:
        return result
    result.update(mode="%04o" % stat.S_IMODE(facts.st_mode), owner=host.user_name(facts.st_uid))
    if stat.S_ISDIR(facts.st_mode):
        return dict(result, type="directory")
    # The kernel gives the time of the boot in whole seconds.
    result.update(type="file", isNewerThanDaemon=facts.st_mtime > started + 2)
    data = host.data(path, MAX_TEXT_BYTES + 1) or b""
    text = decoded(data)
    if name in CREDENTIAL_FLAGS:
        _, logins = read_credentials(host.text(path))
        entries = [{"principal": principal, "secret": hider.marker(secret)} for principal, secret in logins]
        return dict(result, isSecret=True, credentials={"entries": entries})
    if PASSWORD_FILE.search(name or ""):
        return dict(result, isSecret=True, secret=hider.marker(text), endsWithNewline=text.endswith("\n"))
    is_text = text.encode("utf-8") == data and "\0" not in text and len(data) <= MAX_TEXT_BYTES
    is_public = PUBLIC_FILE.search(name or "") is not None
    # Comments in a configuration file often show an example of a password.
    content = text if is_public else re.sub(r"(?m)^\s*#.*", "", text)
    is_path = host.is_file(without_scheme(content.strip())[:255]) and "/" in content
    own_name = "" if name or is_path else path.rpartition("/")[2]
    has_password = is_text and has_marker(hider.named(own_name, content.strip()))
    return dict(result, isSecret=has_password or PRIVATE_FILE.search(name or "") is not None)
