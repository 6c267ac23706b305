"""Copies a file from or to S3 with the machine's role.

- s3-copy URL FILE downloads an object.
- s3-copy --unverified URL FILE accepts any certificate after one has failed. It is for a machine that still lacks its authorities, and that checks the
  file's SHA-256.
- s3-copy FILE URL uploads a file with its SHA-256 as metadata. An existing object stays unchanged.
"""

import hashlib
import random
import shutil
import ssl
import sys
import time
from typing import Any, Dict, Optional

from programs.shared.aws_client import signed_request
from programs.shared.aws_errors import AwsError, with_aws_message
from programs.shared.aws_signature import sha256_of
from programs.shared.http_client import Unreachable, open_url, read_response
from programs.shared.instance_metadata import InstanceMetadata

if sys.version_info[0] >= 3:
    from urllib.parse import quote
else:
    from urllib import quote


def open_object(method, name, region, headers, body=None, context=None):
    # type: (str, str, Optional[str], Dict[str, str], Any, Optional[ssl.SSLContext]) -> Any
    path = quote(name[len("s3:/") :])
    url, headers = signed_request(InstanceMetadata(60), "s3", region, method, path, headers, headers["x-amz-content-sha256"])
    stream = open_url(method, url, body, headers, 60, context, use_proxy=True)
    if stream.getcode() >= 300:
        raise AwsError(url, read_response(stream))
    return stream


def upload(path, name, region):
    # type: (str, str, Optional[str]) -> None
    with open(path, "rb") as file:
        checksum = hashlib.sha256()
        for data in iter(lambda: file.read(65536), b""):
            checksum.update(data)
        headers = {"content-type": "application/octet-stream", "content-length": str(file.tell()), "if-none-match": "*"}
        headers["x-amz-content-sha256"] = headers["x-amz-meta-sha256"] = checksum.hexdigest()
        file.seek(0)
        open_object("PUT", name, region, headers, file)


def download(name, path, region, context):
    # type: (str, str, Optional[str], Optional[ssl.SSLContext]) -> None
    stream = open_object("GET", name, region, {"x-amz-content-sha256": sha256_of(b"")}, None, context)
    with open(path, "wb") as file:
        shutil.copyfileobj(stream, file)
        if file.tell() != int(stream.info()["content-length"]):
            raise IOError("incomplete download")


def main():
    # type: () -> None
    source, target = sys.argv[-2:]
    context = None
    region = None
    # New permissions take a moment to apply.
    for _ in range(30):
        try:
            if target.startswith("s3://"):
                upload(source, target, region)
            else:
                download(source, target, region, context)
            return
        except Exception as error:
            reason = with_aws_message(error)
            if sys.argv[1] == "--unverified" and isinstance(error, Unreachable) and error.is_about_certificate():
                context = ssl._create_unverified_context()
            if isinstance(error, AwsError):
                # The object exists.
                if error.status == 412:
                    return
                region = error.headers.get("x-amz-bucket-region", region)
        time.sleep(random.uniform(1, 9))
    sys.exit("s3-copy: " + reason)


if __name__ == "__main__":
    main()
