"""Finds certificates in PEM files."""

import re
from typing import List


def certificates_in(data):
    # type: (bytes) -> List[bytes]
    return re.findall(b"(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", data.replace(b"\r", b""))
