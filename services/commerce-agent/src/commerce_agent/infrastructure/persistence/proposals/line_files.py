"""Reads from a stored message its file, and the post of the shop that it quotes."""

from collections.abc import Mapping
from typing import Any, Final

from commerce_agent.domain.services.proposals.transcript import LineFile, UnreadReason
from commerce_agent.domain.services.text.message_text import (
    IS_PREVIEW,
    TRANSCRIPT,
    image_of_message,
    transcript_of,
)
from shared.channels.events import ContentType
from shared.channels.quotes import OWN_POST
from shared.kernel.cart import Cart

_READ_AS_TEXT: Final = (
    ContentType.TEXT,
    ContentType.LOCATION,
    ContentType.CONTACT,
    ContentType.LIST_REPLY,
    ContentType.STICKER,
    ContentType.PRODUCT,
    "template",
)


def own_post(content: Mapping[str, Any], *, is_from_customer: bool) -> str | None:
    """Return the text of the shop's post that a message quotes. Empty if it has no caption."""
    quoted = content.get("quoted", {})
    # Without a stored author, a Status that the customer quotes is the shop's.
    is_own = quoted.get(OWN_POST, is_from_customer and quoted.get("status"))
    return (quoted.get("text") or "") if is_own else None


def attached_file(
    content_type: str, content: Mapping[str, Any], *, is_from_customer: bool
) -> LineFile | None:
    """Return a message's own file, unless the message's text says all of it."""
    if content_type in _READ_AS_TEXT or transcript_of(content) or Cart.find(content):
        return None
    stored = content.get("file", {})
    image = image_of_message(content_type, {"file": stored})
    if image:
        problem = None
    elif content_type not in (ContentType.IMAGE, ContentType.VOICE):
        problem = UnreadReason.UNSUPPORTED
    elif content_type == ContentType.IMAGE or "path" not in stored:
        problem = UnreadReason.NOT_LOADED
    elif TRANSCRIPT in content:
        problem = UnreadReason.NOT_TRANSCRIBED
    else:
        problem = UnreadReason.NO_TRANSCRIBER
    return LineFile(
        content_type=content_type,
        is_from_customer=is_from_customer,
        picture=image,
        problem=problem,
    )


def quoted_file(content: Mapping[str, Any], *, is_from_customer: bool) -> LineFile | None:
    """Return the picture or video of the shop's post or ad that a message quotes."""
    stored = {} if "media" in content else content.get("file", {})
    image = stored.get("path")
    if "referral" in content and image:
        return LineFile(content_type=ContentType.IMAGE, is_from_customer=False, picture=image)
    content_type = content.get("quoted", {}).get("type")
    if content_type is None or own_post(content, is_from_customer=is_from_customer) is None:
        return None

    problem = None
    if content_type != ContentType.IMAGE:
        problem = UnreadReason.UNSUPPORTED
    elif image is None:
        problem = UnreadReason.NOT_LOADED
    elif stored.get(IS_PREVIEW):
        problem = UnreadReason.ONLY_PREVIEW
    return LineFile(
        content_type=content_type, is_from_customer=False, picture=image, problem=problem
    )
