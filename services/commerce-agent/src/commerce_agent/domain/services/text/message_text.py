"""Plain-text rendering of WhatsApp messages, for prompts, lists and staff."""

import re
from collections.abc import Mapping
from typing import Any, Final

from shared.kernel.cart import Cart

TRANSCRIPT: Final = "transcript"
"""The content key that holds the result of transcribing a voice note."""
RATING: Final = "rating"
"""The content key that holds the score and comment of an answer to a rating question."""
PAYMENT_PROOF: Final = "payment_proof"
"""The key that marks a stored file as a payment proof, and the type of its message in a turn."""
EDIT: Final = "edit"
"""The key that marks a quote as the text which a message replaces, and its type in a turn."""
IS_PREVIEW: Final = "is_preview"
"""The key that marks a stored file as only the thumbnail of a quoted image."""
FILE_TYPES: Final = ("image", "document", "view_once")
"""The types of message that may carry a receipt."""

_NAMES: Final = {
    "image": "picture",
    "voice": "voice message",
    PAYMENT_PROOF: "payment proof",
    "video": "video",
    "document": "document",
    "sticker": "sticker",
    "location": "location",
    "contact": "contact card",
    "order": "catalogue cart",
    "product": "catalogue product",
    "view_once": "view once media",
    "unsupported": "unsupported message",
    "unknown": "unreadable message",
}
_NOTES: Final = {
    "order": "the items show only on the shop's phone",
    PAYMENT_PROOF: "staff will check it",
    "view_once": "it opens only on the shop's phone",
    "unknown": "it could not be decrypted, see the shop's phone",
}
_EDIT_LABEL: Final = (
    "the customer's own earlier message, edited: the text below replaces it, and answers nothing"
    " that was asked since"
)
_MAX_DETAIL_LENGTH: Final = 200
_MAX_CAPTION_LENGTH: Final = 600
_QUOTE: Final = re.compile(r"\A\[in reply to: ([^\]]*)\]\n")
_LABEL: Final = re.compile(r"\A\([^)]*\) ?")


def describe(content_type: str, body: str | None, content: Mapping[str, Any]) -> str:
    """Render a message as text, describing any attachment in brackets before it.

    Names in the description come from the sender, so they are truncated and their brackets replaced
    to keep them from closing it.
    """
    text = f"{body or ''} {transcript_of(content)}".strip()
    if content_type in ("text", "template") or (content_type == "unknown" and text):
        return text
    if content_type == "list_reply":
        return text or _clean(content.get("title") or content.get("row_id"))
    return f"[{describe_attachment(content_type, content)}] {text}".strip()


def describe_attachment(content_type: str, content: Mapping[str, Any]) -> str:
    """Describe the part of a message that is not text: ``document: receipt.pdf``."""
    note = None if Cart.find(content) else _NOTES.get(content_type)
    detail = "; ".join(filter(None, (_detail(content), note)))
    return ": ".join(filter(None, (_NAMES.get(content_type, content_type), detail)))


def transcript_of(content: Mapping[str, Any]) -> str:
    """Return the words of a transcribed voice note, or an empty string."""
    return str(content.get(TRANSCRIPT, {}).get("text", ""))


def as_typed(content_type: str, body: str | None, content: Mapping[str, Any]) -> str:
    """Render a message like `describe`, but a transcribed voice note as if it had been typed.

    A rating's score is left out, so that the agent cannot take it for a quantity.
    """
    if RATING in content:
        body = content[RATING]["comment"] or "[gave a rating]"
    return describe("text" if transcript_of(content) else content_type, body, content)


def is_payment_proof(content: Mapping[str, Any]) -> bool:
    return bool(content.get("file", {}).get(PAYMENT_PROOF))


def is_edit(content: Mapping[str, Any]) -> bool:
    """Check whether a message is the edit of an earlier one, which it quotes."""
    return EDIT in content.get("quoted", ())


def describes_file(text: str) -> bool:
    """Check whether a message, as rendered for the agent, has a file that may be a receipt."""
    marks = tuple(f"[{_NAMES[each]}" for each in (*FILE_TYPES, PAYMENT_PROOF))
    return without_quote(text).startswith(marks)


def quotes_image(text: str) -> bool:
    """Check whether a message, as rendered for the agent, quotes an image."""
    label = _LABEL.match(match[1]) if (match := _QUOTE.match(text)) else None
    return label is not None and _NAMES["image"] in label[0]


def text_for_agent(content_type: str, body: str | None, content: Mapping[str, Any]) -> str:
    """Render a message for the agent, preceded by what it points to, if anything."""
    return quote_line(content) + as_typed(content_type, body, content)


def quote_line(content: Mapping[str, Any], *, origin: str = "") -> str:
    """Describe the message, Status or ad that a message points to, in a line of its own."""
    quoted = content.get("quoted")
    if not isinstance(quoted, dict):
        return ""
    kinds = (
        _EDIT_LABEL if is_edit(content) else "",
        "the shop's ad" if "referral" in content else "",
        origin or ("the shop's Status" if quoted.get("status") else ""),
        _NAMES.get(quoted.get("type", ""), ""),
    )
    label = ", ".join(filter(None, kinds))
    words = _clean(quoted.get("text"), _MAX_CAPTION_LENGTH if label else _MAX_DETAIL_LENGTH)
    if not (label or words):
        label = "a Status or message that you cannot see; ask for a screenshot if you need it"
    return f"[in reply to: {f'({label}) {words}'.strip() if label else words}]\n"


def image_of_message(content_type: str, content: Mapping[str, Any]) -> str | None:
    """Return the path of the stored image that a message carries, or else points to."""
    own = content.get("file", {})
    # "document" covers a screenshot that was sent as a file
    is_image = own.get("type") == "image" and content_type != "sticker"
    path: str | None = (is_image and own.get("path")) or content.get("quoted", {}).get("path")
    return path


def without_quote(text: str) -> str:
    """Remove the quote prefix that `text_for_agent` added."""
    return _QUOTE.sub("", text, count=1)


def _detail(content: Mapping[str, Any]) -> str:
    if isinstance(contacts := content.get("contacts"), list):
        cards = (_contact(contact) for contact in contacts[:3] if isinstance(contact, dict))
        return ", ".join(filter(None, cards))
    if "latitude" in content and "longitude" in content:
        place = " ".join(_clean(content.get(key)) for key in ("name", "address")).strip()
        return f"{place} ({content['latitude']}, {content['longitude']})".strip()
    if cart := Cart.find(content):
        return ", ".join(
            (f"{item.quantity} × " if item.quantity else "") + _clean(item.name or item.sku)
            for item in cart.items
        )
    if isinstance(order := content.get("order"), dict):
        return _cart(order)
    if isinstance(media := content.get("media"), dict):
        return _clean(media.get("filename"))
    return ", ".join(filter(None, (_clean(content.get("kind")), _clean(content.get("title")))))


def _cart(order: Mapping[str, Any]) -> str:
    count = order.get("item_count")
    total = order.get("total")
    items = f"{count} item{'' if count == 1 else 's'}" if count else ""
    amount = _clean(f"{order.get('currency') or ''} {total}") if total else ""
    return ", ".join(filter(None, (items, amount)))


def _contact(contact: Mapping[str, Any]) -> str:
    phones = contact.get("phones")
    numbers = [_clean(phone) for phone in phones[:2]] if isinstance(phones, list) else []
    return " ".join([_clean(contact.get("name")), *numbers]).strip()


def _clean(value: object, max_length: int = _MAX_DETAIL_LENGTH) -> str:
    words = str(value or "").replace("[", "(").replace("]", ")").split()
    return " ".join(words)[:max_length]
