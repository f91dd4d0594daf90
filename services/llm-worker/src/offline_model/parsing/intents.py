"""The intents that the offline model recognises."""

from enum import StrEnum


class Intent(StrEnum):
    GREETING = "greeting"
    THANKS = "thanks"
    GOODBYE = "goodbye"
    YES = "yes"
    NO = "no"
    PERSON = "person"
    COMPLAINT = "complaint"
    BROWSE = "browse"
    """What is there at all?"""
    SEARCH = "search"
    RECOMMEND = "recommend"
    PHOTO = "photo"
    COMPARE = "compare"
    """Which of these is the better one?"""
    PRICE = "price"
    STOCK = "stock"
    DETAILS = "details"
    ORDER = "order"
    ORDER_STATUS = "order_status"
    RESTOCK = "restock"
    """When will there be more of it?"""
    HOURS = "hours"
    ADDRESS = "address"
    DELIVERY = "delivery"
    PAYMENT = "payment"
    PROMO = "promo"
    PROFILE_CHANGE = "profile_change"
    PROFILE_QUESTION = "profile_question"
    WHO = "who"
    MEDIA = "media"
    """A picture, a voice message, a file: something this model cannot see."""
    LOCATION = "location"
    STICKER = "sticker"
    OFF_TOPIC = "off_topic"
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
