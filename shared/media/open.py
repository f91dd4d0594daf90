"""Choosing the media store from the settings."""

from pathlib import Path

from shared.config.settings import BucketSettings
from shared.media.folder import ListedMediaStore, MediaFolder


def open_media(folder: Path | None, bucket: BucketSettings) -> ListedMediaStore:
    """Return the bucket if one is set, or else the folder."""
    if bucket.media_s3_bucket is None:
        return MediaFolder(folder)
    from shared.media.bucket import MediaBucket  # only installations with a bucket load its library

    return MediaBucket(bucket, previous=MediaFolder(folder) if folder else None)
