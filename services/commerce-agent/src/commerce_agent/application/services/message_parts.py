"""Packs a text, its pictures and its buttons into the fewest messages, since each is charged."""

from collections.abc import Sequence
from dataclasses import replace

from commerce_agent.application.ports.conversations.send_store import MessagePart
from commerce_agent.domain.services.text.splitting import MAX_PART_LENGTH, split_message
from shared.channels.choices import MAX_BODY_LENGTH


def text_parts(text: str) -> list[MessagePart]:
    """Split a text only where it exceeds WhatsApp's limit."""
    return [MessagePart(body=body) for body in split_message(text, limit=MAX_PART_LENGTH)]


def with_images(parts: Sequence[MessagePart], paths: Sequence[str]) -> list[MessagePart]:
    """Add the images at these media store paths. The last carries the last text if it fits.

    A caption has the limit of a text with buttons, and WhatsApp shows no image above a list.
    """
    images = [MessagePart(media={"type": "image", "path": path}) for path in paths]
    if not parts or not images:
        return [*parts, *images]
    *texts, last = parts
    choices = last.choices
    caption = choices.as_text(last.body) if choices else last.body
    if len(caption) <= MAX_BODY_LENGTH and (choices is None or choices.fit_buttons):
        return [*texts, *images[:-1], replace(last, media=images[-1].media)]
    return [*texts, *images, last] if choices else [*parts, *images]
