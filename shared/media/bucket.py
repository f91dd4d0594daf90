"""File storage in an S3-compatible bucket."""

import atexit
import re
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from functools import cache
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from obstore.exceptions import BaseError
from obstore.store import S3Store

from shared.config.settings import BackupSettings, BucketSettings
from shared.kernel.errors import Unavailable
from shared.media.folder import MediaFolder
from shared.standby.gate import require_live

if TYPE_CHECKING:
    from obstore.store import S3Config

_CONNECT_TIMEOUT = timedelta(seconds=5)
_REQUEST_TIMEOUT = timedelta(seconds=30)
_EXIT_PAUSE_SECONDS = 0.1
_MAX_RETRIES = 2
"""For S3's documented transient errors. Every request here can safely be repeated."""
_MAX_KEY_BYTES = 1024
_MAX_NAME_BYTES = 255
"""Servers that keep objects as files refuse a longer part of a key, not all with a clear error."""
_BAD_KEY = r"<Code>\w*(KeyTooLong|InvalidObjectName|InvalidResourceName|InvalidURI)"
"""The error codes with which S3 and MinIO refuse a key."""
_VIRTUAL_HOSTED = (".myqcloud.com", ".aliyuncs.com")
"""Tencent and Alibaba refuse a request that names the bucket in its path, not in its host."""
_STATUS = re.compile(r"status code: (\d{3})")
_CAUSES = {
    "RequestTimeTooSkewed": "This server's clock is wrong, so the bucket refuses its requests",
    "AuthorizationHeaderMalformed|InvalidRegion|PermanentRedirect|redirect without LOCATION": (
        "The bucket is in another region: check {prefix}_REGION"
    ),
    "PathStyleDomainForbidden|SecondLevelDomainForbidden": (
        "The provider wants the bucket's name in the host: use its own domain in {prefix}_ENDPOINT"
    ),
    "NoSuchBucket": "The bucket in {prefix}_BUCKET does not exist",
    "401 Unauthorized|403 Forbidden": "The bucket refuses the {prefix} access key",
    "404 Not Found": "The bucket in {prefix}_BUCKET does not exist at {prefix}_ENDPOINT",
    "status code: ": "The bucket's server answers with an error",
}
"""The first pattern that an error's text matches gives its cause."""


class BucketUnavailable(Unavailable):
    code = "bucket_unavailable"
    message = "The file storage cannot be reached."


class MediaBucket:
    """A `MediaStore` in a bucket.

    New files go to the bucket. Files that have not been moved yet are still found in, and removed
    from, the ``previous`` folder, so that a running installation can switch.
    """

    def __init__(self, settings: BucketSettings, previous: MediaFolder | None = None) -> None:
        self._previous = previous
        self._store = open_bucket(settings, "media_s3")

    async def put(self, path: str, data: bytes) -> None:
        if not _is_key(path):
            raise ValueError("a media path must be relative")
        await require_live()
        with _bucket_errors():
            await self._store.put_async(path, data, use_multipart=False)

    async def find(self, path: str) -> bytes | None:
        if not _is_key(path):
            return None
        # the folder first: a file that is being moved leaves it only after it is in the bucket
        if self._previous and (data := await self._previous.find(path)) is not None:
            return data
        with _bucket_errors():
            try:
                response = await self._store.get_async(path)
                # some servers answer a folder's name with an empty object
                return bytes(await response.bytes_async()) or None
            except FileNotFoundError as error:
                if "NoSuchBucket" in str(error):
                    raise
                return None
            except BaseError as error:
                if re.search(_BAD_KEY, str(error)):
                    return None
                raise

    async def remove(self, path: str) -> None:
        if not _is_key(path):
            return
        await require_live()
        if self._previous:
            await self._previous.remove(path)
        with _bucket_errors():
            await self._store.delete_async(path)

    async def list_sizes(self, under: str = "") -> dict[str, int]:
        sizes = await self._previous.list_sizes(under) if self._previous else {}
        with _bucket_errors():
            async for batch in self._store.list(under or None):
                sizes.update({each["path"]: each["size"] for each in batch})
        return sizes


def open_bucket(settings: BucketSettings | BackupSettings, prefix: str) -> S3Store:
    """Open the bucket of the settings whose names start with ``prefix``."""
    _pause_at_exit()
    given = {name.removeprefix(f"{prefix}_"): value for name, value in settings}
    config: S3Config = {"region": given["region"]}
    if given["endpoint"]:
        config |= _addressing(given["endpoint"], given["bucket"])
    if given["access_key_id"] and given["secret_access_key"]:
        config["access_key_id"] = given["access_key_id"]
        config["secret_access_key"] = given["secret_access_key"].get_secret_value()
    return S3Store(
        given["bucket"],
        prefix=given["prefix"],
        config=config,
        client_options={
            "allow_http": (given["endpoint"] or "").startswith("http://"),
            "connect_timeout": _CONNECT_TIMEOUT,
            "timeout": _REQUEST_TIMEOUT,
        },
        retry_config={"max_retries": _MAX_RETRIES, "retry_timeout": _REQUEST_TIMEOUT},
    )


@cache
def _pause_at_exit() -> None:
    """Let obstore's threads leave Python before it shuts down.

    The thread that delivered the last result may still wait for the interpreter's lock. If it
    gets the lock during the shutdown, the process aborts. obstore cannot join its threads.
    """
    atexit.register(time.sleep, _EXIT_PAUSE_SECONDS)


def describe_failure(error: Exception, prefix: str) -> str:
    """Name the cause of a failed request to the bucket whose variables start with ``prefix``.

    The library gives the response only as text, which may quote the access key. So only the status
    and the provider's error code are passed on.
    """
    text = str(error)
    causes = (cause for pattern, cause in _CAUSES.items() if re.search(pattern, text))
    cause = next(causes, "The bucket cannot be reached: check {prefix}_ENDPOINT")
    status = _STATUS.findall(text)
    code = re.findall(r"<Code>([\w.]{1,64})</Code>", text)
    response = " ".join(status[:1] + code[:1])
    return cause.format(prefix=prefix) + (f" ({response})" if response else "")


def _addressing(endpoint: str, bucket: str) -> "S3Config":
    url = urlsplit(endpoint)
    # other hosts may start with the bucket's name by chance, such as media.example.com
    if not (url.hostname or "").endswith(_VIRTUAL_HOSTED):
        return {"endpoint": endpoint}
    host = f"{bucket}.{url.netloc.removeprefix(f'{bucket}.')}"
    return {"endpoint": f"{url.scheme}://{host}", "virtual_hosted_style_request": True}


def _is_key(path: str) -> bool:
    names = path.split("/")
    return (
        path.isprintable()
        and not {"", ".", ".."} & set(names)
        and len(path.encode()) <= _MAX_KEY_BYTES
        and all(len(name.encode()) <= _MAX_NAME_BYTES for name in names)
    )


@contextmanager
def _bucket_errors() -> Iterator[None]:
    try:
        yield
    except (BaseError, OSError) as error:
        status = _STATUS.search(str(error))
        data: dict[str, Any] = {"status": int(status[1])} if status else {}
        raise BucketUnavailable(describe_failure(error, "MEDIA_S3"), **data) from error
