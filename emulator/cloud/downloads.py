"""Downloads for the machines, from the user's folder of packages, from the cache, or from their servers."""

import contextlib
import hashlib
import os
import re
import socket
import subprocess
import threading
from collections import defaultdict
from collections.abc import Iterator
from ipaddress import ip_address
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

import requests
from own_names import site_of
from project import Json, Refusal, needs
from throwaway import OVERLAY, add_to_machines
from werkzeug.utils import send_file
from werkzeug.wrappers import Request, Response

CACHE = Path("/cache/downloads")
PACKAGES = Path("/packages")
PACKAGES_URL = "http://packages.emulated-aws.example/"
INDEX = OVERLAY.with_name("Packages")

# The content of these addresses never changes.
IMMUTABLE = re.compile(r"\.deb$|/by-hash/|/blobs/sha256:")
# The cache has these only for times when their server is unreachable.
INDEXES = re.compile(r"/(InRelease|Release(\.gpg)?|Packages(\.\w+)?)$")

OWN_HEADERS = ("connection", "date", "keep-alive", "server", "transfer-encoding")

# The reason for each download whose last attempt has failed.
failures: dict[str, str] = {}
locks: dict[str, threading.Lock] = defaultdict(threading.Lock)


def prepare_machines() -> None:
    """The folder becomes a repository. Those that it replaces are empty and unsigned, and apt still installs nothing from an unsigned one."""
    CACHE.mkdir(parents=True, exist_ok=True)
    if PACKAGES.exists():
        add_to_machines("etc/apt/sources.list.d/emulated-aws.list", f"deb [trusted=yes] {PACKAGES_URL} ./\n")
        add_to_machines("etc/apt/apt.conf.d/90emulated-aws", 'Acquire::AllowInsecureRepositories "true";\n')


def index_packages() -> list[str]:
    """Reads the folder again. Returns the packages that those in it depend on."""
    if not PACKAGES.exists():
        return []
    done = subprocess.run(["apt-ftparchive", "packages", "."], cwd=PACKAGES, capture_output=True, text=True, errors="replace")
    # It skips a damaged package, and still exits with 0.
    if done.returncode != 0 or "E: " in done.stderr:
        raise Refusal(f"a package in --packages is damaged ({' '.join(done.stderr.split())}); replace or remove it")
    INDEX.write_text(done.stdout)
    return [item.split()[0] for line in re.findall(r"^Depends: (.+)", done.stdout, re.MULTILINE) for item in line.split(",")]


def fetch_listed() -> None:
    """Fills the cache before machines boot, because they would retry for five minutes."""
    failures.clear()
    for url in (each["url"] for each in needs["downloads"]):
        if local_file(url) is None and (status := fetch(url)) in (403, 404) and url.endswith("/InRelease"):
            # A repository can have its signature in a separate file.
            if fetch(url.replace("/InRelease", "/Release")) != 200:
                failures[url] = f"HTTP {status}"


def fetch(url: str) -> int:
    with answer(Request.from_values(), url) as response, contextlib.suppress(Refusal):
        for _ in response.iter_encoded():
            pass
    return response.status_code


def without_login(url: str) -> str:
    return re.sub(r"//[^/]*@", "//", url, count=1)


def listed(url: str) -> Json:
    return next((each for each in needs["downloads"] if unquote(without_login(each["url"])) == unquote(without_login(url))), {})


def cache_file(url: str) -> Path:
    return CACHE / hashlib.sha256((listed(url).get("checksum") or without_login(url)).encode()).hexdigest()


def local_file(url: str) -> Path | None:
    """The file that answers without asking a server. If it does not exist, the answer is 404."""
    if url.startswith(PACKAGES_URL):
        name = os.path.normpath("/" + unquote(url.removeprefix(PACKAGES_URL))).lstrip("/")
        return INDEX if name == "Packages" else PACKAGES / name if name.endswith(".deb") else Path("/missing")
    if "file" in (download := listed(url)):
        return PACKAGES / download["file"]
    for repository in [] if download else needs["replaced"]:
        # Any key will do, because it signs nothing.
        if url == repository.get("key"):
            return next(Path("/etc/apt/trusted.gpg.d").glob("*.asc"))
        if url.startswith(without_login(repository["indexes"])):
            return Path("/dev/null" if url.endswith("/Packages") else "/missing")
    is_immutable = "checksum" in download or IMMUTABLE.search(url)
    return cache_file(url) if is_immutable and cache_file(url).exists() else None


def answer(request: Request, url: str) -> Response:
    is_software = bool(listed(url) or IMMUTABLE.search(url) or INDEXES.search(url))
    with contextlib.ExitStack() as held:
        # Machines boot together, so the others wait for the first one's download, but not until they would give up.
        if is_software and locks[url].acquire(timeout=15):
            held.callback(locks[url].release)
        if (file := local_file(url)) is not None:
            return send(file, request)
        failures.pop(url, None)
        try:
            upstream = held.enter_context(ask_server(request, listed(url).get("origin", url), is_software))
            status = upstream.status_code
            if is_software and (status >= 500 or (status in (403, 429) and cache_file(url).exists())):
                raise Refusal(f"HTTP {status}")
            # apt also asks for indexes that a repository need not have.
            if is_software and status >= 400 and not (status in (403, 404) and INDEXES.search(url)):
                failures[url] = f"HTTP {status}"
        except (OSError, Refusal) as error:
            if cache_file(url).exists():
                return send(cache_file(url), request)
            if is_software:
                failures[url] = reason_of(error)
            return Response(f"The emulated AWS cannot reach this server: {reason_of(error)}\n", 502)
        headers = {name: value for name, value in upstream.headers.items() if name.lower() not in OWN_HEADERS}
        body = upstream.raw.stream(2**18, decode_content=False)
        is_kept = is_software and upstream.status_code == 200 and request.method == "GET"
        response = Response(keeping(url, body) if is_kept else body, upstream.status_code, headers)
        response.call_on_close(held.pop_all().close)
        return response


def send(file: Path, request: Request) -> Response:
    # apt compares times, and a file from the cache can be older than its copy in an image.
    request.environ.pop("HTTP_IF_MODIFIED_SINCE", None)
    return send_file(file, request.environ, "application/octet-stream", etag=False) if file.exists() else Response(status=404)


def keeping(url: str, body: Iterator[bytes]) -> Iterator[bytes]:
    """Passes a download on, and keeps it if it is complete and has its checksum."""
    checksum = listed(url).get("checksum", "")
    digest = hashlib.sha1() if len(checksum) == 40 else hashlib.sha256()
    # A file without a name leaves nothing behind if the container is killed.
    with open(os.open(CACHE, os.O_TMPFILE | os.O_WRONLY), "wb", buffering=0) as draft:
        try:
            for data in body:
                draft.write(data)
                digest.update(data)
                yield data
        except Exception as error:
            failures[url] = reason_of(error)
            raise Refusal(failures[url]) from error
        if checksum not in ("", digest.hexdigest()):
            failures[url] = "the file differs from its checksum"
            return
        subprocess.run(["ln", "--logical", "--force", "/dev/stdin", cache_file(url)], stdin=draft, check=True)


class OutsideOnly(requests.Session):
    """Refuses the container's own servers, the computer's metadata service, and the real cluster, also behind a redirect."""

    def send(self, request: Any, **options: Any) -> Any:
        if site_of(request.url) is not None:
            raise Refusal(f"{urlsplit(request.url).hostname} belongs to the real cluster")
        # With a proxy, only that can resolve the name.
        with contextlib.suppress(socket.gaierror):
            for *_, (text, *_) in socket.getaddrinfo(urlsplit(request.url).hostname, None):
                address = getattr(ip_address(text), "ipv4_mapped", None) or ip_address(text)
                if address.is_loopback or address.is_link_local or address.is_unspecified or str(text).startswith("fd00:ec2:"):
                    raise Refusal(f"{address} belongs to this computer")
        return super().send(request, **options)


def ask_server(request: Request, url: str, is_whole: bool) -> Any:
    if url.startswith("s3:"):
        raise Refusal("it is in your AWS account")
    passed = ["Accept", "Authorization", "User-Agent", *([] if is_whole else ["Range"])]
    headers = {name: request.headers.get(name) for name in passed} | {"Accept-Encoding": "identity"}
    return OutsideOnly().request(request.method, url, headers=headers, stream=True, timeout=(10, 60))


def reason_of(error: BaseException) -> str:
    """The errors of requests wrap their cause several times, and quote the address, which can have a token."""
    return str(error) if error.__context__ is None else reason_of(error.__context__)
