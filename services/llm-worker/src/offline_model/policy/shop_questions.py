"""A visitor's questions about the shop, which are recognised by their topic."""

import re
from dataclasses import replace
from typing import Final

from offline_model.dialogue import Dialogue, is_in_language
from offline_model.parsing.intents import Intent
from offline_model.parsing.items import may_name
from offline_model.parsing.messages import ParsedMessage, Request
from offline_model.parsing.normalise import read
from offline_model.parsing.sentences import is_own_order, is_question
from offline_model.policy.lookups import search_result
from offline_model.policy.naming import contains_word, name_of, products_of, words_of
from offline_model.policy.payments import OFFERS_CHOICE

_PAYMENT: Final = re.compile(
    r"\b(?:(?:di|pem)?bayar\w*|pay(?:ments?)?|qris|cod|cash|tunai|transfer|(?:credit|debit) cards?"
    r"|(?:take|accept) cards?|kartu (?:kredit|debit)|e-?wallets?|gopay|ovo|shopeepay|rekening"
    r"|bank account|visa|mastercard|paypal)\b"
)
_RETURNS: Final = re.compile(
    r"\b(?:di-?)?(?:retur|refund|tukar|exchange|kembali[ki]|damaged|send it back)"
)
_COURIER: Final = re.compile(
    r"\b(?:which|what) couriers?|(?:kurir|ekspedisi)(?:nya)? (?:pakai )?apa"
    r"|kirim\w* (?:pakai|lewat|via) apa"
)
_POLICY_STARTS: Final = {_PAYMENT: OFFERS_CHOICE, _COURIER: ("Kurir yang tersedia",)}
"""How the policies begin that the platform writes from a shop's settings."""
_TOPICS: Final = (
    _RETURNS,
    _PAYMENT,
    _COURIER,
    re.compile(r"\bminim(?:al|um) (?:order|pesan|beli|pembelian|belanja|purchase|spend)"),
    re.compile(
        r"\b(?:pick(?: \S+)? ?-?up|dine.in|take ?away|try(?: \S+)? on|ambil (?:sendiri|di))"
    ),
    re.compile(r"\b(?:abroad|overseas|international|luar negeri)"),
    re.compile(
        r"^(?=.*\b(?:how (?:long|fast|soon|many days)|when (?:will|would)"
        r"|berapa (?:lama|hari)|kapan))"
        r".*(?:deliver|ship|arriv|irim|antar|sampai)|\b(?:di)?(?:kirim|antar) hari ini|same.day"
    ),
)
"""Each fits both a customer's question and the title of the passage that answers it."""
_KEYWORDS: Final = {
    Intent.HOURS: re.compile(r"\b(?:open(?:ing)?|clos(?:e|ed|es|ing)|hours|buka|tutup|libur)\b"),
    Intent.ADDRESS: re.compile(r"\b(?:visit|come (?:by|over|in)|directions|based|mampir|daerah)\b"),
    Intent.PROMO: re.compile(r"\b(?:promo\w*|deals?|sales?|offers|specials|coupons|vouchers)\b"),
    Intent.DELIVERY: re.compile(r"\b(?:deliver\w+|ships?|\w*irim\w*)\b"),
    Intent.RECOMMEND: re.compile(
        r"\b(?:best(?: ?-?sell\w+)?|special(?:i?ty)?|famous|known for"
        r"|laku|laris|unggulan\w*|hits)\b"
    ),
    Intent.BROWSE: re.compile(
        r"\b(?:catalog\w*|collections?|range|koleksi\w*|dijual|terbaru|arrivals)\b"
    ),
    Intent.WHO: re.compile(r"\b(?:(?:talk|speak|chatt)ing (?:to|with)|your name|chatbot)\b"),
    Intent.HOW_TO_ORDER: re.compile(r"\b(?:ordering|get started|pemesanan\w*)\b"),
    Intent.GREETING: re.compile(r"\b(?:(?:mau|boleh) tanya|a question|ask (?:you )?something)\b"),
}
"""Words that decide a question which neither the parser nor the catalogue has explained."""
_TWO: Final = re.compile(r"\b(?:dan|sama|and|terus)\b|\w+ \w+ \w+ , ")
"""A sign of two questions in one sentence."""
_OF_GOODS: Final = frozenset({Intent.PRICE, Intent.STOCK, Intent.PHOTO, Intent.RECOMMEND})
_ASKS_FOR_TERMS: Final = re.compile(
    r"\b(?:bisa|boleh|cara|kebijakan|kalau|can|how do|do you|policy|if)"
)


def with_shop_questions(dialogue: Dialogue) -> Dialogue:
    """Read the questions of a customer who has ordered nothing by their topic."""
    if dialogue.shop.has_orders or dialogue.shop.state not in ("greeting", "browsing"):
        return dialogue
    incoming = []
    for text, parsed in zip(dialogue.texts, dialogue.incoming, strict=True):
        requests = _requests(dialogue, text, parsed) if _is_only_question(text, parsed) else []
        greetings = (each for each in parsed.requests if each.intent is Intent.GREETING)
        by_topic = ParsedMessage((*greetings, *requests), parsed.language)
        incoming.append(by_topic if requests else parsed)
    return replace(dialogue, incoming=tuple(incoming))


def _requests(dialogue: Dialogue, text: str, parsed: ParsedMessage) -> list[Request]:
    """Return what a question asks of the shop, or nothing if the parser's reading stands."""
    question = read(text).text
    if answer := _answer(dialogue, question):
        return [Request(Intent.SHOP_TEXT, text=answer)]

    asked = [each for each in parsed.requests if each.intent is not Intent.GREETING]
    understood = [each for each in asked if not _is_unread(dialogue, each, question)]
    purchase = parsed.purchase
    if understood == asked or purchase.actions or purchase.destination or _TWO.search(question):
        return []
    if understood:
        return understood  # the other words only belong to that question
    for intent, keywords in _KEYWORDS.items():
        if keywords.search(question) and not _has_passage(dialogue, keywords.sub("", question)):
            return [Request(intent)]
    return []


def _is_unread(dialogue: Dialogue, request: Request, question: str) -> bool:
    """Check for a request that the parser did not know, or took for goods that the shop lacks."""
    if request.intent is Intent.OFF_TOPIC:
        return question.startswith(("who", "when"))
    if request.intent in (Intent.SEARCH, Intent.DETAILS) and request.queries:
        return all(_names_no_goods(dialogue, query) for query in request.queries)
    return request.intent is Intent.UNKNOWN


def _names_no_goods(dialogue: Dialogue, query: str) -> bool:
    """Check that a query was searched for, and that no match has one of its words in its name."""
    result = search_result(dialogue, query)
    if result is None or (products_of(result) and not result.is_near):
        return False
    names = [word for each in products_of(result) for word in words_of(name_of(each))]
    return not any(contains_word(names, word) for word in query.split())


def _has_passage(dialogue: Dialogue, question: str) -> bool:
    """Check whether a title of the shop's knowledge has one of the question's nouns."""
    titles = {word for title, _ in dialogue.shop.passages or () for word in read(title).words}
    return any(may_name(word) for word in titles.intersection(question.split()))


def _is_only_question(text: str, parsed: ParsedMessage) -> bool:
    """Check for one question that asks for neither goods nor staff, and reports no fault."""
    words = read(text).text
    goods = parsed.product
    if goods is not None and goods.queries and goods.intent in _OF_GOODS:
        return False
    is_return = _RETURNS.search(words) is not None
    if parsed.has(Intent.COMPLAINT) and not (is_return and _ASKS_FOR_TERMS.search(words)):
        return False
    if is_return and is_own_order(words):
        return False
    wants_more = parsed.purchase.changes or parsed.has(Intent.PERSON) or text.count("?") > 1
    return is_question(text) and not wants_more


def _answer(dialogue: Dialogue, question: str) -> str:
    """Find the text on a question's topic in the reply's language. Empty if there is none."""
    topic = next((each for each in _TOPICS if each.search(question)), None)
    if topic is None:
        return ""
    shop = dialogue.shop
    texts = [each for each in shop.policies if each.startswith(_POLICY_STARTS.get(topic, ()))]
    texts += [text for title, text in shop.passages or () if topic.search(read(title).text)]
    return next((text for text in texts if is_in_language(text, dialogue.language)), "")
