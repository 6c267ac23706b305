"""client.py URL LOG: sends five requests a second without retries, and logs the time and the result of each.

The log begins with the first success, because the machine boots before the application exists.
"""

import os
import sys
import threading
import time
import urllib.request

url, log = sys.argv[1:]


def send_request() -> None:
    try:
        with urllib.request.urlopen(url, timeout=10) as response:
            result = f"ok {response.read().decode()}"
    except Exception as error:
        if not os.path.exists(log):
            return
        result = f"failed {error}"
    with open(log, "a") as file:
        file.write(f"{time.strftime('%T')} {' '.join(result.split())}\n")


while True:
    threading.Thread(target=send_request).start()
    time.sleep(0.2)
