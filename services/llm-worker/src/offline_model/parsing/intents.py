"""The intents that the parser recognises in customer messages."""

import re
from enum import StrEnum
from typing import TypeAlias


class Intent(StrEnum):
    GREETING = "greeting"
    THANKS = "thanks"
    GOODBYE = "goodbye"
    YES = "yes"
    NO = "no"
    PERSON = "person"
    COMPLAINT = "complaint"
    BROWSE = "browse"
    """A request for an overview of the catalogue."""
    SEARCH = "search"
    RECOMMEND = "recommend"
    PHOTO = "photo"
    COMPARE = "compare"
    PRICE = "price"
    STOCK = "stock"
    DETAILS = "details"
    ORDER = "order"
    ORDER_STATUS = "order_status"
    RESTOCK = "restock"
    HOURS = "hours"
    ADDRESS = "address"
    DELIVERY = "delivery"
    PAYMENT = "payment"
    PROMO = "promo"
    PROFILE_CHANGE = "profile_change"
    PROFILE_QUESTION = "profile_question"
    WHO = "who"
    HOW_TO_ORDER = "how_to_order"
    SHOP_TEXT = "shop_text"
    """A question for which a text of the shop has been found."""
    MEDIA = "media"
    """An image, voice message or file, which this model cannot read."""
    LOCATION = "location"
    STICKER = "sticker"
    OFF_TOPIC = "off_topic"
    UNCLEAR_QUANTITY = "unclear_quantity"
    UNKNOWN = "unknown"


PRODUCT_INTENTS = frozenset(
    {
        Intent.BROWSE,
        Intent.SEARCH,
        Intent.RECOMMEND,
        Intent.COMPARE,
        Intent.PHOTO,
        Intent.PRICE,
        Intent.STOCK,
        Intent.DETAILS,
        Intent.ORDER,
    }
)


Phrases: TypeAlias = tuple[tuple[Intent, re.Pattern[str]], ...]


def phrases(*alternatives: str) -> re.Pattern[str]:
    """Compile alternatives into one pattern that matches whole words only."""
    return re.compile("|".join(rf"(?<!\S)(?:{each})(?!\S)" for each in alternatives))
