"""The check of the media store."""

from uuid import uuid4

from ai_platform.doctor.report import Finding, failed, note, ok
from shared.config.settings import PlatformSettings
from shared.kernel.errors import Unavailable
from shared.media.open import open_media


async def check_media(settings: PlatformSettings) -> Finding:
    """Write, read and delete one small file."""
    bucket, folder = settings.bucket.media_s3_bucket, settings.http.media_dir
    if bucket is None and folder is None:
        return note("Media", "neither MEDIA_DIR nor MEDIA_S3_BUCKET is set: no files are stored")
    place = f"the bucket {bucket}" if bucket else str(folder)
    store, path = open_media(folder, settings.bucket), f"doctor-{uuid4().hex}"
    try:
        await store.put(path, b"check")
        found = await store.find(path)
        await store.remove(path)
    except Unavailable as error:
        return failed("Media", f"{place} cannot be used: {error.detail}")
    if found != b"check":
        return failed("Media", f"{place} does not return what was written to it")
    return ok("Media", f"files can be stored in {place}")
