"""Finds certificates in PEM files."""

import re

MYPY = False
if MYPY:
    from typing import List  # noqa: F401


def certificates_in(data):
    # type: (bytes) -> List[bytes]
    return re.findall(b"(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", data.replace(b"\r", b""))
