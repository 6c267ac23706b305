"""What an update script has staged in its folder: the files and the secrets that the host will have."""

import json
import os
import re
from typing import Any, Dict, List, Optional

from programs.installed.security.write_secrets import FILE_PREFIX, content_of
from programs.shared.processes import text_in

SECRETS_DESCRIPTION = "/etc/mesos-constructs/secrets.json"


def assignments_in(text):
    # type: (Optional[str]) -> Dict[str, str]
    """Reads variables of a shell or of systemd, and Java's properties."""
    found = {}
    for name, value in re.findall(r"(?m)^[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*=[ \t]*(.*?)[ \t\r]*$", text or ""):
        if re.match(r'".*"$', value):
            value = re.sub(r"\\(.)", r"\1", value[1:-1])
        found[name] = value[1:-1] if re.match("'.*'$", value) else value
    return found


class Staged(object):
    def __init__(self, folder):
        # type: (str) -> None
        self.folder = folder
        self.paths = self.lines("paths")
        self.secret_paths = self.lines("secret-files")
        self.passwords = []  # type: List[str]
        self.deleted = [path for path in self.lines("left") + self.lines("overrides") if os.path.lexists(path)]

    def lines(self, name):
        # type: (str) -> List[str]
        return (text_in(os.path.join(self.folder, name)) or "").splitlines()

    def words(self, name):
        # type: (str) -> List[str]
        return " ".join(self.lines(name)).split()

    def real_path(self, path):
        # type: (str) -> str
        """Also follows the links to installed archives that the update has yet to create."""
        for archive in self.document("adoption.json")["archives"]:
            if (path + "/").startswith(archive["path"] + "/"):
                return os.path.realpath(archive["directory"] + path[len(archive["path"]) :])
        return os.path.realpath(path)

    def unit(self, service):
        # type: (str) -> str
        """Empty with upstart."""
        path = "/usr/local/lib/systemd/system/%s.service" % service
        return self.text(path) or "" if path in self.paths else ""

    def variables(self, service):
        # type: (str) -> Dict[str, str]
        """The variables that a service will have."""
        endings = ("", ".environment", ".adopted", ".adopted-secrets")
        paths = ["/etc/%s/secrets" % service] + ["/etc/default/" + service + ending for ending in endings]
        return assignments_in("\n".join(self.text(path) or "" for path in paths if path in self.paths + self.secret_paths))

    def document(self, name):
        # type: (str) -> Any
        return json.loads(text_in(os.path.join(self.folder, name)) or "{}")

    def write(self, name, text):
        # type: (str, str) -> None
        with open(os.path.join(self.folder, name), "wb") as file:
            file.write(text.encode("utf-8"))

    def stage_secrets(self):
        # type: () -> None
        """Only root can enter the folder."""
        files = self.document("root" + SECRETS_DESCRIPTION) or []
        fetched = {}  # type: Dict[str, bytes]
        contents = [content_of(file["content"], fetched, 2) for file in files]
        self.passwords = [data.decode("utf-8", "replace") for name, data in fetched.items() if name.startswith(FILE_PREFIX)]
        for file, data in zip(files, contents):
            place = self.place_of(file["path"])
            if not os.path.isdir(os.path.dirname(place)):
                os.makedirs(os.path.dirname(place))
            with open(place, "wb") as out:
                out.write(data)

    def place_of(self, path):
        # type: (str) -> str
        """Where the future content of a file is now."""
        if path in self.secret_paths:
            return self.folder + "/secrets" + path
        return self.folder + "/root" + path if path in self.paths else path

    def text(self, path):
        # type: (str) -> Optional[str]
        return None if path in self.deleted else text_in(self.place_of(path))

    def with_staged_files(self, value):
        # type: (Any) -> Any
        """Lets a client use its credentials and certificates before the host has them."""
        if isinstance(value, dict):
            return {key: self.with_staged_files(item) for key, item in value.items()}
        if isinstance(value, list):
            return [self.with_staged_files(item) for item in value]
        return self.place_of(value) if value in self.secret_paths else value

    def flag_files(self, directory):
        # type: (str) -> Dict[str, str]
        """The files below a directory, by their relative paths."""
        paths = [path for path in self.paths + self.secret_paths if path.startswith(directory + "/")]
        return {path[len(directory) + 1 :]: (self.text(path) or "").strip() for path in paths}
