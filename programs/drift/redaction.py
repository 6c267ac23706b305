"""Hides what looks like a secret. The library does not know the secrets that somebody has added by hand."""

import re

SECRET_NAME = r"(?:passw(?:or)?d|pwd|passphrase|secret|token|credential|authorization|(?:api|access|private|[_.-])key)"
# These words of a comparison follow a name in place of its value.
NOT_A_VALUE = r"(?!(?:added|changed|removed|unset)$|unset -> |\(secret\)(?![\w-]))"
# A value ends with its quotes, or else with its word.
NAMED_VALUE = re.compile(
    r"""(%s[\w.-]*(?:\\*["'])?[\s=:,>]+(?:Basic |Bearer )?)%s(\\"(?:(?!\\").)*(?:\\")?|"(?:\\.|[^"\\])*"?|'[^']*'?|[^\s=:,>]\S*)"""
    % (SECRET_NAME, NOT_A_VALUE),
    re.I,
)
LOGIN_IN_URL = re.compile(r"(://)[^\s/]+@")
PEM_BODY = re.compile(r"[A-Za-z0-9+/]{60,}={0,2}")


def redacted(text):
    # type: (str) -> str
    text = LOGIN_IN_URL.sub(r"\1(secret)@", text)
    return NAMED_VALUE.sub(r"\1(secret)", PEM_BODY.sub(hide_unless_path, text))


def hide_unless_path(match):
    # type: (re.Match[str]) -> str
    word = match.group()
    return word if word == word.lower() else "(secret)"


def is_secret_name(name):
    # type: (str) -> bool
    return re.search(SECRET_NAME, name, re.I) is not None
