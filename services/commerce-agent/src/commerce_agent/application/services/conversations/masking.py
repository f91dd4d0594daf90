"""Keeps one-time codes out of parsed events and raw webhooks."""

import json
import re
from contextlib import suppress
from dataclasses import replace
from typing import Final

from commerce_agent.domain.services.inbound.one_time_codes import mask_codes, mask_codes_in_json
from shared.channels.events import EditedEvent, MessageEvent

_JSON_STRING: Final = re.compile(rb'"((?:[^"\\]++|\\.)*+)"?', re.DOTALL)
_MAY_HOLD_CODE: Final = re.compile(rb"\d|[A-Z]{3}")


def mask_event[TextEvent: (MessageEvent, EditedEvent)](event: TextEvent) -> TextEvent:
    """Mask the codes in an event's text, caption and quote."""
    if isinstance(event, MessageEvent):
        text, content = mask_codes_in_json([event.text, event.content])
        return replace(event, text=text, content=content)
    return replace(event, text=event.text and mask_codes(event.text))


def mask_webhook(body: bytes) -> bytes:
    """Mask the codes in each string of a raw body, which need not be valid JSON."""
    texts = {}
    for literal in filter(_MAY_HOLD_CODE.search, _JSON_STRING.findall(body)):
        with suppress(ValueError):
            escaped = literal.decode(errors="replace")
            texts[literal] = json.loads(f'"{escaped}"', strict=False)
    changed = {
        literal: json.dumps(text).encode()
        for literal, text in mask_codes_in_json(texts).items()
        if text != texts[literal]
    }
    if not changed:
        return body
    return _JSON_STRING.sub(lambda found: changed.get(found[1], found[0]), body)
