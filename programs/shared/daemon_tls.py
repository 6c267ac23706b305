"""TLS for connections to the daemons of Mesos. `HealthTls` in lib/machine/health-check.ts describes the settings."""

import ssl
from typing import Any, Dict


def wrap_for_daemon(connection, host, tls):
    # type: (Any, str, Dict[str, Any]) -> ssl.SSLSocket
    # The errors of OpenSSL do not name a missing file.
    for name in ("authority", "certificate", "key"):
        if name in tls:
            open(tls[name]).close()
    context = ssl.create_default_context(cafile=tls.get("authority"))
    # Mesos' default list contains only old ciphers.
    context.set_ciphers("DEFAULT")
    if not tls["verify"]:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    if "certificate" in tls:
        context.load_cert_chain(tls["certificate"], tls.get("key"))
    return context.wrap_socket(connection, server_hostname=host)


def context_for_masters(tls):
    # type: (Dict[str, Any]) -> ssl.SSLContext
    """`clientTls()` in the same file makes the settings. Only adopted masters without an authority are not verified."""
    context = ssl.create_default_context(cafile=tls.get("authority"))
    if tls.get("verify") is False:
        context.set_ciphers("DEFAULT")
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    # Masters can require this machine's certificate.
    if "certificate" in tls:
        context.load_cert_chain(tls["certificate"], tls["key"])
    return context
