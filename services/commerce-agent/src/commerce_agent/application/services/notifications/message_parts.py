"""Packs a text, its pictures and its buttons into the fewest messages, since each is charged."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from commerce_agent.application.ports.conversations.send_store import MessagePart
from commerce_agent.domain.services.text.splitting import MAX_PART_LENGTH, split_message
from commerce_agent.domain.value_objects.catalogue.shown import ShownProduct, shows_content
from shared.channels.choices import MAX_BODY_LENGTH


def text_parts(text: str) -> list[MessagePart]:
    """Split a text only where it exceeds WhatsApp's limit."""
    return [MessagePart(body=body) for body in split_message(text, limit=MAX_PART_LENGTH)]


def with_images(
    parts: Sequence[MessagePart],
    paths: Sequence[str],
    shows: Mapping[str, ShownProduct] | None = None,
) -> list[MessagePart]:
    """Add the images at these media store paths. The last carries the last text if it fits.

    An image that ``shows`` a product has its name first, unless it is alone and the text has it. A
    caption has the limit of a text with buttons, and WhatsApp shows no image above a list.
    """
    images = [_image_part(path, (shows or {}).get(path)) for path in paths]
    if not parts or not images:
        return [*parts, *images]
    *texts, last = parts
    name = images[-1].body
    choices = last.choices
    is_named = not name or (len(images) == 1 and name.casefold() in last.body.casefold())
    body = last.body if is_named else f"{name}\n\n{last.body}"
    caption = choices.as_text(body) if choices else body
    if len(caption) <= MAX_BODY_LENGTH and (choices is None or choices.fit_buttons):
        return [*texts, *images[:-1], replace(last, body=body, media=images[-1].media)]
    return [*texts, *images, last] if choices else [*parts, *images]


def _image_part(path: str, product: ShownProduct | None) -> MessagePart:
    media = {"type": "image", "path": path} | (shows_content([product]) if product else {})
    return MessagePart(body=product.name if product else "", media=media)
