"""release-reporter SETTINGS: tells the updates of voters on other machines about this Marathon's unfinished releases."""

import json
import sys
import threading
import time

from programs.api.aliases import Json
from programs.api.releases.release_client import ReleaseClient
from programs.api.releases.release_mailbox import serve_mailbox
from programs.shared.daemon_settings import ZooKeeperUrl
from programs.shared.lock_znode import with_lock_znode

RECONNECT_SECONDS = 2


def serve_ensemble(url, settings):
    # type: (str, Json) -> None
    client, last_failure = ReleaseClient(settings["service"], [settings["url"]]), ""
    while True:
        try:
            with_lock_znode(ZooKeeperUrl(url), 0, lambda lock: serve_mailbox(lock, settings["key"], client))
        except Exception as error:
            failure = "connecting again after %r\n" % error
            if failure != last_failure:
                sys.stderr.write(failure)
                sys.stderr.flush()
            last_failure = failure
        time.sleep(RECONNECT_SECONDS)


def main():
    # type: () -> None
    with open(sys.argv[1]) as file:
        settings = json.load(file)
    for url in settings["ensembles"]:
        threading.Thread(target=serve_ensemble, args=(url, settings)).start()


if __name__ == "__main__":
    main()
