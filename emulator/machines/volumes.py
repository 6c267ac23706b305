"""EBS volumes and snapshots as sparse files. Machines get loop devices, with the names that volumes have on EC2.

volumes.py VOLUME SNAPSHOT takes a snapshot.
"""

import errno
import fcntl
import os
import stat
import struct
import subprocess
import sys
from pathlib import Path

from model import STATE, Machine, Volume

VOLUMES = STATE / "volumes"
SNAPSHOTS = STATE / "snapshots"
MIB = 2**20

# From linux/loop.h.
LOOP_MAJOR = 7
LOOP_CTL_GET_FREE = 0x4C82
LOOP_CONFIGURE = 0x4C0A
LO_FLAGS_AUTOCLEAR = 4


def attach(machine: Machine) -> None:
    """Gives a machine exactly its volumes, also while it runs."""
    folder = Path("/run/disks", machine["name"])
    folder.mkdir(parents=True, exist_ok=True)
    wanted = {folder / f"nvme-Amazon_Elastic_Block_Store_{each['id'].replace('-', '')}": each for each in machine["volumes"]}
    for node in set(folder.iterdir()) - set(wanted):
        node.unlink()
    for node, volume in wanted.items():
        device = device_of(volume)
        if not node.exists():
            os.mknod(node, stat.S_IFBLK | 0o660, device.stat().st_rdev)


def device_of(volume: Volume) -> Path:
    """Creates or grows the volume if necessary."""
    file, size = VOLUMES / volume["id"], volume["sizeMiB"] * MIB
    device = file.with_suffix(".device")
    if not device.exists():
        fill(file, size, volume.get("snapshotId"))
        device.symlink_to(new_loop_device(file))
    if file.stat().st_size < size:
        os.truncate(file, size)
        subprocess.run(["losetup", "--set-capacity", device.readlink()], check=True)
    return device


def fill(file: Path, size: int, snapshot_id: str | None) -> None:
    if snapshot_id and (SNAPSHOTS / snapshot_id).exists():
        copy(SNAPSHOTS / snapshot_id, file)
        return
    # Blocks of an encrypted volume that were never written read as noise.
    with file.open("wb") as disk:
        disk.write(os.urandom(4 * MIB))
        disk.seek(size - MIB)
        disk.write(os.urandom(MIB))


def new_loop_device(file: Path) -> Path:
    """The kernel frees the device when its last user ends. Unlike with losetup, that holds from the first moment."""
    with open("/dev/loop-control") as control, file.open("r+b") as content:
        while True:
            device = Path(f"/dev/loop{fcntl.ioctl(control, LOOP_CTL_GET_FREE)}")
            if not device.exists():
                minor = Path("/sys/block", device.name, "dev").read_text().split(":")[1]
                os.mknod(device, stat.S_IFBLK | 0o600, os.makedev(LOOP_MAJOR, int(minor)))
            with device.open("r+b", buffering=0) as opened:
                try:
                    fcntl.ioctl(opened, LOOP_CONFIGURE, struct.pack("I56xI240x", content.fileno(), LO_FLAGS_AUTOCLEAR))
                except OSError as error:
                    # A different program on the computer has just taken it.
                    if error.errno == errno.EBUSY:
                        continue
                    raise
                holder = ["setsid", "--fork", "sleep", "infinity"]
                subprocess.run(holder, stdin=opened, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=True)
                return device


def snapshot(volume_id: str, snapshot_id: str) -> None:
    """As on AWS, writes that the machine has only cached are missing. A volume that no machine has had has no content."""
    if (VOLUMES / volume_id).exists():
        copy(VOLUMES / volume_id, SNAPSHOTS / snapshot_id)


def copy(source: Path, target: Path) -> None:
    subprocess.run(["cp", "--sparse=always", source, target], check=True)


if __name__ == "__main__":
    snapshot(*sys.argv[1:])
