"""Requests with the logins and certificates that a machine has for the cluster's services. They never leave the machine."""

import io
import json
import re
import ssl  # noqa: F401
from typing import Any, Dict, Optional

from programs.shared.daemon_tls import context_for_masters
from programs.shared.http_client import basic_authorization, open_url, trusting

tls_contexts = {}  # type: Dict[str, ssl.SSLContext]


def login_text(login):
    # type: (Dict[str, str]) -> Any
    """Reads `user:password` from a framework's variables, or from the operator's credential of Mesos."""
    with io.open(login["file"], encoding="utf-8") as stream:
        text = stream.read()
    if "variable" in login:
        value = re.search('^%s="(.*)"$' % login["variable"], text, re.M)
        if value is None:
            raise IOError("%(file)s does not set %(variable)s" % login)
        return re.sub(r"\\(.)", r"\1", value.group(1))
    credential = json.loads(text)
    # Agents of a closed cluster have their own login, and must not learn the operator's secret.
    return "%(principal)s:%(secret)s" % credential.get(login.get("field"), credential)


def context_for(tls):
    # type: (Dict[str, Any]) -> ssl.SSLContext
    name = json.dumps(tls, sort_keys=True)
    if name not in tls_contexts:
        tls_contexts[name] = trusting(tls["trusted"]) if "trusted" in tls else context_for_masters(tls)
    return tls_contexts[name]


def open_as(client, method, url, body=None, headers=None):
    # type: (Dict[str, Any], str, str, Optional[bytes], Optional[Dict[str, str]]) -> Any
    headers = dict((str(name), str(value)) for name, value in (headers or {}).items())
    if "login" in client:
        user, _, password = login_text(client["login"]).partition(":")
        headers["Authorization"] = basic_authorization(user, password)
    return open_url(method, url, body, headers, 60, context_for(client["tls"]) if "tls" in client else None)
