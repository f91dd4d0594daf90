"""Rejection of files that a channel can neither deliver nor convert, before they are queued.

The formats are those of Meta's "Supported media types". The messenger converts images.
"""

import re
from typing import Final

from shared.channels.capabilities import Capabilities
from shared.kernel.errors import Invalid
from shared.media.kinds import UNDISPLAYABLE_IMAGES, file_type, is_opus, kind_of

_OTHER_VIDEO_CODEC: Final = re.compile(
    rb"stsd.{12}(?:hvc1|hev1|dvh1|dvhe|av01|vp09|mp4v|s263)", re.DOTALL
)
"""An MP4 or 3GP track's sample description that names a codec other than H.264."""


class FormatNotSupported(Invalid):
    code = "format_not_supported"
    message = "This number cannot send a file in this format."


def check_format(data: bytes, capabilities: Capabilities) -> None:
    """Raise `FormatNotSupported`, naming the formats to use instead."""
    mimetype = file_type(data) or ""
    if mimetype in UNDISPLAYABLE_IMAGES:
        raise FormatNotSupported("WhatsApp cannot show HEIC or AVIF images. Use JPEG or PNG.")
    if capabilities.converts_recordings:
        return
    if mimetype == "audio/wav" or (mimetype == "audio/ogg" and not is_opus(data)):
        raise FormatNotSupported("This number sends audio only as MP3, M4A, AAC, AMR or Ogg Opus.")
    if mimetype == "video/quicktime" or (
        kind_of(mimetype) == "video" and _OTHER_VIDEO_CODEC.search(data)
    ):
        raise FormatNotSupported("This number sends video only as MP4 or 3GP with the H.264 codec.")
