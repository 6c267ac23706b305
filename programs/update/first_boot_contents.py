"""first_boot_contents CLOUD_CONFIG FILES SERVICES PLACES: lists what the first boot has installed, so that updates can remove it.

Only machines with cloud-init run this program, and cloud-init needs PyYAML too.
"""

import io
import re
import shlex
import sys
from typing import Any, Dict, List

import yaml  # type: ignore[import-untyped]


def masked_services(config):
    # type: (Dict[str, Any]) -> List[str]
    """The first boot masks all its services until the machine is complete."""
    units = [word for command in config.get("bootcmd") or [] if "mask-services" in command for word in command]
    return [unit[: -len(".service")] for unit in units if unit.endswith(".service")]


def download_places(config):
    # type: (Dict[str, Any]) -> List[str]
    commands = [line for line in config.get("runcmd") or [] if not isinstance(line, list)]
    lines = [line for line in commands if re.match("install -D |tar -xf |dcos_unpack ", line)]
    lines += [command[-1] for command in config.get("bootcmd") or [] if "key-of-" in " ".join(command)]
    return [shlex.split(line)[-1] for line in lines]


def write_lines(path, lines):
    # type: (str, List[Any]) -> None
    with open(path, "wb") as file:
        for line in lines:
            file.write((line if isinstance(line, bytes) else line.encode("utf-8")) + b"\n")


def main():
    # type: () -> None
    cloud_config, files, services, places = sys.argv[1:]
    with io.open(cloud_config, encoding="utf-8") as file:
        config = yaml.safe_load(file) or {}
    write_lines(files, [each["path"] for each in config.get("write_files") or []])
    write_lines(services, masked_services(config))
    write_lines(places, download_places(config))


if __name__ == "__main__":
    main()
