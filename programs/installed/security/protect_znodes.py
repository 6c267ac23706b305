"""protect-znodes FILE: lets only the user in the zk:// URL of FILE change the znodes below the URL's path.

Everybody can read them. Its machines get the package python3-kazoo.
"""

import re
import sys

from kazoo.client import KazooClient  # type: ignore[import-not-found]
from kazoo.security import READ_ACL_UNSAFE, make_digest_acl  # type: ignore[import-not-found]


def protect(client, path, acl):
    # type: (KazooClient, str, list) -> None
    client.set_acls(path, acl)
    for child in client.get_children(path):
        protect(client, path + "/" + child, acl)


def main():
    # type: () -> None
    with open(sys.argv[1]) as file:
        url = re.match("zk://([^:]+):(.*)@([^/]+)(.*)", file.read())
    if url is None:
        sys.exit("%s must contain a zk:// URL with a user and a password" % sys.argv[1])
    user, password, hosts, top = url.groups()
    acl = READ_ACL_UNSAFE + [make_digest_acl(user, password, all=True)]
    client = KazooClient(hosts, auth_data=[("digest", user + ":" + password)])
    client.start(900)
    client.ensure_path(top, acl)
    protect(client, top, acl)


if __name__ == "__main__":
    main()
