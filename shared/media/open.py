"""Choosing the media store from the settings."""

from pathlib import Path

from shared.config.settings import BucketSettings
from shared.health.service_calls import ServiceWatch
from shared.media.folder import ListedMediaStore, MediaFolder
from shared.media.watched import WatchedBucket


def open_media(
    folder: Path | None, bucket: BucketSettings, watch: ServiceWatch | None = None
) -> ListedMediaStore:
    """Return the bucket if one is set, or else the folder."""
    if bucket.media_s3_bucket is None:
        return MediaFolder(folder)
    from shared.media.bucket import MediaBucket  # only installations with a bucket load its library

    store = MediaBucket(bucket, previous=MediaFolder(folder) if folder else None)
    return WatchedBucket(store, watch) if watch else store
