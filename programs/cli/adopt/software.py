"""Installed packages, and the repositories that they come from."""

import gzip
import os
import re
from typing import Any, Dict, List, Optional

from programs.cli.adopt.host import Host  # noqa: F401

RELEVANT_PACKAGE = re.compile(
    r"mesos|clusterd|zookeeper|marathon|metronome|-(jre|jdk)(-headless)?$|^java-.*-openjdk(-headless)?$|^oracle-java|^docker(\.io|-ce|-engine)?$"
)
VENDOR_PACKAGE = re.compile("mesos|clusterd|marathon|metronome")
VENDOR_REPOSITORY = re.compile("mesos|clusterd|aventer")
APT_LISTS = "/var/lib/apt/lists"


def paragraphs(text):
    # type: (str) -> List[Dict[str, str]]
    return [dict(re.findall(r"(?m)^([\w-]+):[ \t]*(.*)", part)) for part in re.split(r"\n[ \t]*\n", text)]


class Software(object):
    def __init__(self, host):
        # type: (Host) -> None
        self.host = host
        entries = paragraphs(host.text("/var/lib/dpkg/status"))
        installed = [(each["Package"], each["Version"]) for each in entries if each.get("Status", "").endswith(" installed")]
        self.uses_apt = bool(installed)
        if not self.uses_apt:
            installed = re.findall(r"(\S+) (\S+)", host.query("rpm", "-qa", "--qf", "%{NAME} %{VERSION}-%{RELEASE}\\n"))
        if not installed:
            host.gaps.append("neither dpkg nor rpm lists any packages")
        self.versions = dict((name, version) for name, version in installed if RELEVANT_PACKAGE.search(name))

    def owner(self, path):
        # type: (str) -> Optional[str]
        """The relevant package that has a file."""
        if not self.uses_apt:
            name = self.host.query("rpm", "-qf", "--qf", "%{NAME}", path)
            return name if name in self.versions else None
        # On newer systems, /lib is a link to /usr/lib.
        spellings = set([path, self.host.real_path(path), "/usr" + path, re.sub("^/usr", "", path)])
        for name in self.host.names("/var/lib/dpkg/info"):
            package = name[:-5].partition(":")[0]
            if name.endswith(".list") and package in self.versions:
                if spellings.intersection(self.host.text("/var/lib/dpkg/info/" + name).splitlines()):
                    return package
        return None

    def packages(self):
        # type: () -> List[Dict[str, Any]]
        sources = apt_sources(self.host) if self.uses_apt else yum_sources(self.host)
        origins = (apt_origins if self.uses_apt else yum_origins)(self.host, sources, self.versions)
        # A repository that has gone offline has no index any more.
        vendor = next((each for each in sources if VENDOR_REPOSITORY.search(each["url"] + each["file"])), None)
        packages = []
        for name, version in sorted(self.versions.items()):
            source = origins.get(name, vendor if VENDOR_PACKAGE.search(name) else None)
            repository = source and dict((key, source[key]) for key in ("file", "url", "isSigned"))
            packages.append({"name": name, "version": version, "repository": repository})
        return packages


def apt_sources(host):
    # type: (Host) -> List[Dict[str, Any]]
    sources = []

    def add(path, url, suite, components, trusted):
        # type: (str, str, str, str, Optional[str]) -> None
        sources.append({"file": path, "url": url, "suite": suite, "components": components.split(), "isSigned": trusted != "yes"})

    for path in ["/etc/apt/sources.list"] + host.files("/etc/apt/sources.list.d", ".list"):
        for options, url, suite, rest in re.findall(r"(?m)^\s*deb\s+(?:\[(.*?)\]\s*)?(\S+)[ \t]+(\S+)([^#\n]*)", host.text(path)):
            named = dict(re.findall(r"(\S+?)=(\S+)", options))
            add(path, url, suite, rest, named.get("trusted"))
    for path in host.files("/etc/apt/sources.list.d", ".sources"):
        for entry in paragraphs(host.text(path)):
            if "deb" in entry.get("Types", "").split() and entry.get("Enabled") != "no":
                for url in entry.get("URIs", "").split():
                    for suite in entry.get("Suites", "").split():
                        add(path, url, suite, entry.get("Components", ""), entry.get("Trusted"))
    return sources


def apt_origins(host, sources, versions):
    # type: (Host, List[Dict[str, Any]], Dict[str, str]) -> Dict[str, Dict[str, Any]]
    """Reads apt's indexes itself, because apt-cache would write its cache. An index with the installed version wins."""
    origins = {}  # type: Dict[str, Dict[str, Any]]
    exact = {}  # type: Dict[str, Dict[str, Any]]
    unread = host.files(APT_LISTS, "Packages") + host.files(APT_LISTS, "Packages.gz")
    for source in sources:
        place = re.sub(r"^[\w+]+:(//)?([^/]*@)?", "", source["url"]).rstrip("/")
        place += ("/dists/%s/" if source["components"] else "/%s") % source["suite"]
        prefix = place.replace("_", "%5f").replace("~", "%7e").replace("/", "_")
        for path in [each for each in unread if os.path.basename(each).startswith(prefix)]:
            unread.remove(path)
            with (gzip.open if path.endswith(".gz") else open)(host.path(path), "rb") as stream:
                index = b"\n" + stream.read()
            for name, version in versions.items():
                start = b"\nPackage: " + name.encode("utf-8") + b"\n"
                if start in index:
                    origins.setdefault(name, source)
                    if re.search(re.escape(start) + b"(?:.+\n)*?Version: " + re.escape(version.encode("utf-8")) + b"\n", index):
                        exact.setdefault(name, source)
    origins.update(exact)
    return origins


def yum_sources(host):
    # type: (Host) -> List[Dict[str, Any]]
    sources = []
    for path in host.files("/etc/yum.repos.d", ".repo"):
        for name, body in re.findall(r"(?m)^\[(.*)\]((?:\n(?!\[).*)*)", host.text(path)):
            entry = dict(re.findall(r"(?m)^(\w+)[ \t]*=[ \t]*(\S*)", body))
            url = entry.get("baseurl") or entry.get("mirrorlist") or entry.get("metalink")
            if url and entry.get("enabled") != "0":
                is_signed = entry.get("gpgcheck") != "0"
                sources.append({"id": name, "file": path, "url": url, "isSigned": is_signed})
    return sources


def yum_origins(host, sources, versions):
    # type: (Host, List[Dict[str, Any]], Dict[str, str]) -> Dict[str, Dict[str, Any]]
    by_id = dict((source["id"], source) for source in sources)
    origins = {}
    for name, version in versions.items():
        folder = "/var/lib/yum/yumdb/" + name[0]
        for entry in host.names(folder):
            if entry.partition("-")[2].startswith("%s-%s-" % (name, version)):
                origin = host.text("%s/%s/from_repo" % (folder, entry)).strip()
                if origin in by_id:
                    origins[name] = by_id[origin]
    return origins
