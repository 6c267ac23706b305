"""Keys, certificates, and secrets that exist only as long as the container."""

import functools
import json
import resource
import secrets
import ssl
import subprocess
import tempfile
from pathlib import Path

from model import STATE
from project import needs

KEY = STATE / "key.pem"
AUTHORITY = STATE / "authority.pem"
SSH_KEY = STATE / "ssh-key"
# The files that all machines get on top of their image.
OVERLAY = STATE / "overlay"
SYSTEMD_OPEN_FILES = 524288


def create() -> None:
    """Machines trust the authority, because the gateway answers in the name of AWS and of all vendors."""
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", SSH_KEY], check=True)
    openssl("genrsa", "-out", KEY, "2048")
    usage = "keyUsage=critical,keyCertSign,digitalSignature"
    AUTHORITY.write_text(openssl("req", "-x509", "-days", "3650", "-key", KEY, "-subj", "/CN=Emulated AWS", "-addext", usage))
    source = "usr/local/share/ca-certificates/emulated-aws.crt"
    # update-ca-certificates would write the other files and Java's, but takes seconds.
    name = openssl("x509", "-noout", "-subject_hash", "-in", AUTHORITY).strip()
    for path in (source, "etc/ssl/certs/ca-certificates.crt", f"etc/ssl/certs/{name}.0"):
        add_to_machines(path, AUTHORITY.read_text())
    java = f"keytool -importcert -noprompt -cacerts -storepass changeit -file /{source}"
    add_to_machines("etc/systemd/system/cloud-config.service.d/java.conf", f"[Service]\nExecStartPre=-{java}\n")
    add_to_machines("usr/local/sbin/docker", Path(__file__).with_name("trusting-docker.sh").read_text(), 0o755)
    # systemd would report its own default even if the computer allows less, and Docker 29 would then start no task.
    open_files = min(resource.getrlimit(resource.RLIMIT_NOFILE)[1], SYSTEMD_OPEN_FILES)
    add_to_machines("etc/systemd/system.conf.d/open-files.conf", f"[Manager]\nDefaultLimitNOFILE=1024:{open_files}\n")
    # Machines have no local disks, so the directories of `instanceStore` stay on their root disk.
    add_to_machines("etc/systemd/system/data-volume-instance-store.service.d/skip.conf", "[Unit]\nConditionPathExists=!/\n")


def add_to_machines(path: str, text: str, mode: int = 0o644) -> None:
    (OVERLAY / path).parent.mkdir(parents=True, exist_ok=True)
    (OVERLAY / path).write_text(text)
    (OVERLAY / path).chmod(mode)


def openssl(*arguments: str | Path) -> str:
    return subprocess.run(["openssl", *arguments], check=True, capture_output=True, text=True).stdout


@functools.cache
def certificate(*names: str) -> str:
    """Takes names such as DNS:example.com. All certificates have the same key, so each fits every secret that stands for a key."""
    extensions = ["-addext", f"subjectAltName={','.join(names)}", "-addext", "basicConstraints=CA:FALSE"]
    return openssl(
        "req", "-x509", "-days", "365", "-key", KEY, "-CA", AUTHORITY, "-CAkey", KEY, "-subj", "/CN=server", *extensions
    )


@functools.cache
def tls_context(host: str) -> ssl.SSLContext:
    """A server's context, which switches to the name that the client asks for."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    with tempfile.NamedTemporaryFile("w", buffering=1) as file:
        file.write(certificate(f"DNS:{host}"))
        context.load_cert_chain(file.name, KEY)
    context.sni_callback = lambda connection, name, _: setattr(connection, "context", tls_context(name or host))
    return context


passwords: dict[str, str] = {}


def secret(name: str, path: str = "", *names: str) -> str:
    """The value of a secret that only the real account has. A machine with these names writes it to the path."""
    if path.endswith(("key.pem", ".key")):
        value = KEY.read_text()
    elif path.endswith(("authority.pem", "ca.pem")):
        value = AUTHORITY.read_text()
    elif path.endswith((".pem", ".crt")):
        value = certificate(*names)
    else:
        value = passwords.setdefault(name, secrets.token_hex(24))
    fields = needs["secrets"].get("fields", {}).get(name)
    return json.dumps(dict.fromkeys(fields, value)) if fields else value
