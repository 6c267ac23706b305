"""Reads files of variables without running them."""

import re
from typing import Any, Dict, List

from programs.cli.adopt.host import Host  # noqa: F401

# Stands for a part of a value that only a running shell would know.
COMPUTED = "\0"

SUBSTITUTION = r"`[^`]*`|\$\((?:[^()]|\([^()]*\))*\)"
EXPANSION = SUBSTITUTION + r"|\$\{[^}]*\}|\$\w+"
# The choices within double quotes exclude each other, or an unclosed quote would take exponential time.
SHELL_PART = re.compile(r"""(?s)'[^']*'|"(?:\\.|%s|\$(?!\()|[^"\\`$])*"|\\.|%s|[^ \t\n;]""" % (SUBSTITUTION, EXPANSION))
SHELL_TOKEN = re.compile(r"(?s)#[^\n]*|[\n;]|(?:%s)+" % SHELL_PART.pattern[4:])
FILE_CONTENT = r"(?:`|\$\()\s*(?:cat\s+|<\s*)(/[\w./-]+)\s*[`)]"
ASSIGNMENT = re.compile(r"(?s)([A-Za-z_]\w*)=(.*)\Z")
UNIT_WORD = re.compile(r"""(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|\S)+""")


class Variables(object):
    """The variables that the next start of a daemon would get. Each has a `value` and a `file`."""

    def __init__(self, host):
        # type: (Host) -> None
        self.host = host
        self.entries = {}  # type: Dict[str, Dict[str, str]]
        self.files = []  # type: List[str]
        self.ignored = []  # type: List[Dict[str, str]]
        # False if something that was not understood can set more.
        self.is_complete = True

    def value(self, name, default=""):
        # type: (str, str) -> str
        return self.entries.get(name, {}).get("value", default)

    def assign(self, name, value, path):
        # type: (str, str, str) -> None
        self.entries[name] = {"value": value, "file": path, "variable": name}

    def read_for_systemd(self, path):
        # type: (str) -> None
        """An `EnvironmentFile`, which has no expansions and no commands."""
        if not self.host.is_file(path):
            return
        self.files.append(path)
        pattern = r"""(?m)^[ \t]*(export[ \t]+)?(\w+)[ \t]*=[ \t]*((?:"(?:\\[\s\S]|[^"\\])*"|'[^']*')*)((?:\\[\s\S]|.)*)"""
        for export, name, quoted, rest in re.findall(pattern, self.host.text(path)):
            value = unquoted(quoted) + re.sub(r"\\(.)", r"\1", rest.replace("\\\n", "")).rstrip()
            if export:
                self.ignored.append({"name": name, "value": value, "file": path, "reason": "systemd skips lines with export"})
            else:
                self.assign(name, value, path)

    def read_for_shell(self, path):
        # type: (str) -> None
        if not self.host.is_file(path):
            return
        self.files.append(path)
        text = self.host.text(path) + "\n"
        words = []  # type: List[str]
        depth, unknown = 0, []
        for token in SHELL_TOKEN.finditer(text):
            if token.group() not in ("\n", ";"):
                words += [] if token.group().startswith("#") or token.group() == "\\\n" else [token.group()]
            elif words:
                depth += (words[0] in ("if", "case", "for", "while")) - (words[0] in ("fi", "esac", "done"))
                if not self.follow(words, path, depth > 0):
                    unknown.append(str(text.count("\n", 0, token.start()) + 1))
                words = []
        if unknown:
            self.is_complete = False
            self.host.notes.append("%s has commands of the shell, in line %s" % (path, ", ".join(sorted(set(unknown), key=int))))

    def follow(self, words, path, is_conditional):
        # type: (List[str], str, bool) -> bool
        """Applies a command if it only assigns variables, or reads a different file of them."""
        if words[0] in (".", "source") and len(words) == 2 and not is_conditional:
            other = self.expanded(words[1])
            if other not in self.files:
                self.read_for_shell(other)
            return other in self.files
        is_export = words[0] == "export"
        matches = [ASSIGNMENT.match(word) for word in words if not (is_export and re.match(r"\w+\Z", word))]
        is_plain = all(matches) and not is_conditional
        for match in matches:
            if match:
                self.assign(match.group(1), self.expanded(match.group(2)) if is_plain else COMPUTED, path)
                # The value, and a password in it, are then in the other file.
                content = re.match('"?%s"?\\Z' % FILE_CONTENT, match.group(2))
                if is_plain and content and content.group(1) in self.files:
                    self.entries[match.group(1)] = {"value": self.value(match.group(1)), "file": content.group(1)}
        return is_plain

    def expanded(self, word):
        # type: (str) -> str
        return "".join(self.expanded_part(part) for part in SHELL_PART.findall(word))

    def expanded_part(self, part):
        # type: (str) -> str
        if len(part) == 1:
            return part
        if part[0] == "'":
            return part[1:-1]
        if part[0] == '"':
            return re.sub(r'\\[$`"\\\n]|' + EXPANSION, lambda match: self.expanded_part(match.group()), part[1:-1])
        if part[0] == "\\":
            return part[1:].strip("\n")
        file_read = re.match(FILE_CONTENT + r"\Z", part)
        if file_read and self.host.is_file(file_read.group(1)):
            self.files.append(file_read.group(1))
            return self.host.text(file_read.group(1)).rstrip("\n")
        return self.value(part.strip("${}"), COMPUTED) if re.match(r"\$\{?\w+\}?\Z", part) else COMPUTED


def unquoted(word):
    # type: (str) -> str
    def inner(match):
        # type: (Any) -> str
        if match.group(1) is not None:
            return re.sub(r'\\(["\\$`])', r"\1", match.group(1).replace("\\\n", ""))
        return match.group(2) or match.group(3) or ""

    return re.sub(r"""(?s)"((?:\\.|[^"\\])*)"|'([^']*)'|\\(.)""", inner, word)


def unit_words(line):
    # type: (str) -> List[str]
    """The words of a line in a unit. Specifiers such as %H depend on systemd."""
    line = re.sub("%(.)", lambda match: "%" if match.group(1) == "%" else COMPUTED, line)
    return [unquoted(word) for word in UNIT_WORD.findall(line)]
