"""The content of a message that points to something: another message, a Status or an ad."""

from typing import Any, Final

QUOTED_MEDIA: Final = "quoted_media"
"""The content key that says where a quoted image is, until it is stored as the message's file.

It holds any of WAHA's file ``path``, an ad's ``url`` and a base64 ``thumbnail``.
"""
OWN_POST: Final = "own_post"
"""The key of a quoted Status or group post that says whether the shop posted it."""


def ad_content(referral: dict[str, str], **media: str | None) -> dict[str, Any]:
    """Describe the ad or post from which a customer came. ``referral`` has Meta's field names."""
    ad = " - ".join(referral[key] for key in ("headline", "body") if key in referral)
    content = {"referral": referral, "quoted": {"id": None, "text": ad or None}}
    return content | quoted_media(**media) if any(media.values()) else content


def quoted_media(**sources: str | None) -> dict[str, Any]:
    """Build the `QUOTED_MEDIA` entry from the sources that are known."""
    return {QUOTED_MEDIA: {key: value for key, value in sources.items() if value}}
