"""What the user's stacks need. The command sends it after each synthesis; cli/commands/local/needs.ts describes the fields."""

from typing import Any

Json = Any

ACCOUNT = "123456789012"
# The emulated AWS takes the account from the end of a key.
ACCESS_KEY = f"AKIA0000{ACCOUNT}"

# The addresses of the user, and of all servers outside the VPC. They are reserved for documentation.
OPERATOR = "198.51.100.30"
GATEWAY = "198.51.100.10"

needs: dict[str, Json] = {
    "machines": [],
    "downloads": [],
    "replaced": [],
    "routes": [],
    "sites": [],
    "softwareHosts": [],
    "secrets": {},
}


class Refusal(Exception):
    """A request cannot be carried out. The user sees the message."""
