"""Traefik 1.7 pastes the labels of all applications into one TOML text. One stray quote or backslash would stop all its routes."""

import re


def toml_text(text):
    # type: (str) -> str
    text = re.sub(r'["\\]', r"\\\g<0>", text)
    return re.sub("[\0\n\r]", lambda match: "\\u%04x" % ord(match.group()), text)


def toml_label(name, value):
    # type: (str, str) -> str
    if name == "traefik.tags":
        return value
    # Traefik trims the items of lists, but would keep an escaped line break. Only certificates and keys need theirs.
    if ".tls." not in name:
        value = re.sub(r"\s*[\r\n]\s*", " ", value)
    if not re.search(r"\.headers(\.(custom\w+|SSLProxy)Headers)?$", name):
        return toml_text(value)
    # The names of headers become keys, for which the template has no quotes.
    headers = []
    for header in value.split("||"):
        key, colon, text = header.partition(":")
        key = re.sub(r'[^!-~]|["\\|]', "", key)
        if key and colon:
            headers.append(("%s:%s" if re.match(r"[\w-]+$", key) else '"%s":%s') % (key, toml_text(text)))
    return "||".join(headers)
