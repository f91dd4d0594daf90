"""Reply composition: one part per customer request, then one closing question."""

import re
from collections.abc import Collection, Sequence
from itertools import takewhile

from offline_model.dialogue import Dialogue, is_in_language
from offline_model.parsing.intents import Intent
from offline_model.parsing.items import may_name
from offline_model.parsing.lexicon import YES_WORDS
from offline_model.parsing.messages import ParsedMessage, Request
from offline_model.parsing.normalise import MAX_MESSAGE_LENGTH, read
from offline_model.parsing.order_actions import OrderAction
from offline_model.parsing.sentences import asks, is_question, is_remark, plain, sentences
from offline_model.policy import lookups
from offline_model.policy.naming import Product, contains_word, name_of, products_of, words_of
from offline_model.policy.tools import Tools
from offline_model.replies.formatting import Reply
from offline_model.replies.order_reply import OrderReply
from offline_model.replies.phrases import UNKNOWN_MARKS, phrases
from offline_model.replies.policies import (
    STRONG_MATCH,
    description_score,
    find_policy,
    lead_time_policy,
)
from offline_model.replies.products import ProductAnswers

_POLICY_WORDS = {
    Intent.DELIVERY: re.compile(
        r"antar|kirim|pengirim|ongkir|deliver|shipping|kurir|courier", re.IGNORECASE
    ),
    Intent.PAYMENT: re.compile(
        r"bayar|pay|qris|transfer|tunai|cash|\bcod\b|rekening|kartu (?:kredit|debit)|\bcards?\b",
        re.IGNORECASE,
    ),
    Intent.PROMO: re.compile(r"promo|diskon|discount|voucher", re.IGNORECASE),
}
_HOW_LONG = re.compile(
    r"\b(?:(?<!garansi )(?<!garansinya )(?<!tahan )berapa (?:hari|lama|jam)"
    r"|kapan (?:sampai|tiba|datang|kirim|antar)|(?:sampai|tiba|datang)(?:nya)? (?:kapan|jam berapa)"
    r"|how long|when (?:will|does) it)\b"
)
_PRODUCTION = re.compile(
    r"\b(?:selesai|jadi|pengerjaan|dikerjakan|proses|siap|ready|done|made)\b", re.IGNORECASE
)
"""Words about production time: "berapa hari jadi?"."""
_HOW_MUCH = re.compile(r"\b(?:berapa(?! (?:lama|hari|jam))|how much)\b")
_FEE = re.compile(r"ongkir|ongkos|biaya (?:kirim|antar)|shipping|delivery", re.IGNORECASE)
_OWN_PRICE = re.compile(r"\A[^?]*\b\d{2,3}(?: ?(?:rb|ribu|k))?\b(?![^?]*\b(?:berapa|brp)\b)")
_AMOUNT = re.compile(r"(?:rp|\$) ?\d|\b(?:is free|ongkir gratis)\b", re.IGNORECASE)
_TAKES_TIME = re.compile(
    r"\b(?:hari|jam (?!buka)|menit|besok|days?|hours?|minutes?|same day|tomorrow)\b", re.IGNORECASE
)
_ACKNOWLEDGEMENT = re.compile(r"\W*(?:o+w?h+|owalah|oalah)\b", re.IGNORECASE)
"""An opening "oh" that acknowledges the reply: "oh harus pakai resep ya"."""
_MAX_NAME_WORDS = 3
_MAX_MISSES = 2
"""After this many replies in a row that understood nothing, the next message goes to a person."""
_SEEKS = re.compile(
    r"\b(?:ada|jual\w*|cari|punya|mau|ingin|butuh|have|sell|any|looking|need|want)\b"
)
_PRAISE = re.compile(
    r"\A(?!.*\b(?:tidak|kurang|lebih|yang|not)\b).*\b(?:enak|mantap|juara|delicious)"
)
_OF_PRODUCTS = frozenset({Intent.PRICE, Intent.STOCK, Intent.RECOMMEND})
_POLICY_QUESTION = re.compile(r"\b(?:bisa|boleh|can|may|how long|berapa (?:lama|hari|jam))\b")
"""Words that ask for a policy even when a product is named: "sepeda ini bisa dicicil?"."""
_NO_POLICY = {
    Intent.DELIVERY: "no_delivery",
    Intent.PAYMENT: "no_payment",
    Intent.PROMO: "no_promo",
}
_HELLO = re.compile(
    r"assalam|(?:\A|selamat |good )(pagi|siang|sore|malam|morning|afternoon|evening)\b"
)
_PART_OF_DAY = {"pagi": "morning", "siang": "noon", "sore": "afternoon", "malam": "evening"}


def _is_covered_by_order(parsed: ParsedMessage, request: Request) -> bool:
    """Check whether the order flow covers a request: a product, a location or an unknown one."""
    return parsed.product is request or request.intent in (Intent.UNKNOWN, Intent.LOCATION)


def _is_of_order(parsed: ParsedMessage) -> bool:
    """Check whether the message gives an address or asks when the order arrives."""
    place = parsed.purchase.destination
    has_address = place is not None and bool(place.address)
    return has_address or OrderAction.ARRIVAL in parsed.purchase.actions


def _is_agreeable(text: str) -> bool:
    """Check whether the text starts with a yes or an "oh" and asks nothing."""
    words = read(text).words
    agrees = bool(words) and words[0] in YES_WORDS
    return "?" not in text and (agrees or _ACKNOWLEDGEMENT.match(text) is not None)


def _is_small_talk(text: str) -> bool:
    """Check for a remark, or a text in which no word could name a product: "tolong cepet ya"."""
    return is_remark(text) or not any(map(may_name, read(text).words))


def _asks_for_product(request: Request, text: str, near: Sequence[Product]) -> bool:
    """Check whether a message clearly looks for a product: "ada martabak?", "basreng pedas?"."""
    words = read(text).words
    asked = " ".join(request.queries).split()
    is_named = any(contains_word(words_of(name_of(each)), word) for each in near for word in asked)
    if is_named and (is_question(text) or len(words) <= _MAX_NAME_WORDS + 1):
        return True
    is_short = all(len(query.split()) <= _MAX_NAME_WORDS for query in request.queries)
    is_short = is_short and len(words) <= 3 * _MAX_NAME_WORDS
    if request.intent is Intent.SEARCH:
        return is_short and not is_remark(text) and _SEEKS.search(" ".join(words)) is not None
    return is_short or request.intent is Intent.RECOMMEND


def write_answer(
    dialogue: Dialogue, tools: Tools, order: OrderReply, taken: Collection[int]
) -> str:
    """Compose a non-empty reply from this turn's tool results.

    ``order`` is the order part of the reply; ``taken`` holds the positions of the messages that it
    answers. Raises `MissingCalls` to search the shop's knowledge or to hand over.
    """
    return _Answer(dialogue, tools, taken).text(order)


def write_hand_over(dialogue: Dialogue) -> str:
    reply = Reply(phrases(dialogue.language))
    if lookups.wants_person(dialogue) == "complaint":
        reply.say("complaint")
    handed_over = any(
        each.name == lookups.HAND_OVER and not each.failed for each in dialogue.results
    )
    reply.say("handed_over" if handed_over else "cannot_hand_over")
    return reply.text("")


class _Answer:
    def __init__(self, dialogue: Dialogue, tools: Tools, taken: Collection[int]) -> None:
        self._tools = tools
        self._dialogue = dialogue
        self._taken = taken
        self._reply = Reply(phrases(dialogue.language))
        self._words = self._reply.words
        self._shop = dialogue.shop.name or self._words["shop"]
        self._products = ProductAnswers(dialogue, self._reply)
        self._rules: set[str] = set()
        """The shop policies already quoted in this reply."""
        self._has_total = False
        """The reply ends with a recap, which shows the delivery cost."""

    def text(self, order: OrderReply) -> str:
        self._has_total = order.closes
        for position, parsed in enumerate(self._dialogue.incoming):
            for request in parsed.requests:
                if not (position in self._taken and _is_covered_by_order(parsed, request)):
                    self._answer_request(
                        parsed, request, position, has_bill=not order.reply.is_empty
                    )
            self._say_lead_time(position)
            self._say_rules(position)
        greeting = self._greeting()
        self._close(order)
        if self._reply.is_empty:
            self._fallback(greeting, order)
        question = self._reply.question
        is_aside = self._reply.parts and not order.reply.parts
        if question and is_aside and self._dialogue.has_repeated(question):
            is_lost = self._words["not_found"] in self._reply.parts
            self._reply.question = self._words["offer_person"] if is_lost else None
        return self._reply.text(greeting)

    def _fallback(self, greeting: str, order: OrderReply) -> None:
        """Answer what was not understood: from knowledge, else say so, else call a person."""
        texts = self._dialogue.texts
        replies = reversed(self._dialogue.replies)
        misses = len(list(takewhile(lambda each: any(m in each for m in UNKNOWN_MARKS), replies)))
        in_order = self._dialogue.shop.state in ("ordering", "checkout", "payment")
        has_notes = any(each.purchase.notes for each in self._dialogue.incoming)
        only_greets = all(len(each.requests) == 1 for each in self._dialogue.incoming) and greeting
        if any(map(is_question, texts)) and not only_greets:
            self._not_known(len(texts) - 1)
        elif greeting:
            self._reply.ask("how_can_i_help")
        elif all(map(_ACKNOWLEDGEMENT.match, texts)):
            self._reply.say("yes")
        elif has_notes and self._dialogue.shop.state in ("payment", "completed"):
            self._reply.say("sale_note_refused")
            self._reply.ask("offer_person")
        elif has_notes or (in_order and all(map(_is_small_talk, texts))):
            self._reply.say("noted")
            self._close(order)
        elif self._say_knowledge(len(texts) - 1):
            self._close(order)
        elif misses >= _MAX_MISSES:
            call = lookups.hand_over(self._dialogue, "unknown")
            self._tools.ask(call.name, **call.args)
            self._reply.parts.append(write_hand_over(self._dialogue))
        elif misses:
            self._reply.say("still_unknown")
            self._reply.ask("offer_person")
        else:
            self._reply.say("unknown")
            if self._dialogue.asked.which:
                self._close(order)

    def _say_knowledge(self, position: int) -> bool:
        """Quote the shop's knowledge about a message. Return false if there is none."""
        words = read(self._dialogue.texts[position]).words
        if not words or words[0] == "kok":  # "kok lama ya?" grumbles
            return False
        found = self._tools.ask(lookups.KNOWLEDGE, query=" ".join(words)[:MAX_MESSAGE_LENGTH])
        passages = found.data.get("passages") if found and not self._dialogue.is_retry else None
        if passages:
            texts = [each["text"] for each in passages]
            own = (text for text in texts if is_in_language(text, self._dialogue.language))
            self._say_rule(next(own, texts[0]))
        return bool(passages)

    def _not_known(self, position: int, key: str = "not_known") -> None:
        if not self._say_knowledge(position):
            self._reply.say(key)
            self._reply.ask("offer_person")

    def _say_lead_time(self, position: int) -> None:
        """Quote the lead-time policy if the customer wants a product at short notice."""
        mentions = self._dialogue.incoming[position].purchase.mentions
        named = [word for item in mentions for word in item.words]
        if not named and self._dialogue.past:  # "bisa buat besok?"
            named = [word for name in self._dialogue.past[-1].names for word in words_of(name)]
        rule = lead_time_policy(self._dialogue.shop, self._dialogue.texts[position], named)
        if rule:
            self._say_rule(rule)

    def _say_rules(self, position: int) -> None:
        """Quote a policy for each of several questions, or for one asked alongside an order."""
        incoming = self._dialogue.incoming[position]
        text = self._dialogue.texts[position]
        questions = [each for each, mark in sentences(text) if asks(plain(each), mark)]
        mentions = [word for item in incoming.purchase.mentions for word in item.words]
        place = incoming.purchase.destination
        mentions += words_of(place.address) if place is not None else ()
        is_beside = bool(incoming.purchase.changes) and not incoming.requests
        for question in questions if len(questions) > 1 or is_beside else ():
            rule, _ = find_policy(self._dialogue.shop, f"{question}?", mentions)
            if rule:
                self._say_rule(rule)

    def _say_rule(self, rule: str) -> None:
        """Quote a policy once. Only the first gets an introduction."""
        if not self._rules:
            self._reply.say("policy", policy=rule)
        elif rule not in self._rules:
            self._reply.parts.append(rule)
        self._rules.add(rule)

    def _close(self, order: OrderReply) -> None:
        """Append the order part and its closing question."""
        if order.reply.is_empty and self._reply.parts:
            self._remind(order)
        self._reply.parts += order.reply.parts
        if order.closes or order.reply.question is not None:
            self._reply.question = order.reply.question

    def _remind(self, order: OrderReply) -> None:
        """Lead the customer back to the order in progress."""
        asked = self._dialogue.asked
        state = self._dialogue.shop.state
        if asked.which:
            order.repeat(asked.which)
        elif state == "checkout":
            order.ask("agree")
        elif state == "ordering":
            order.ask("more_or_delivery")

    def _greeting(self) -> str:
        for text, parsed in zip(self._dialogue.texts, self._dialogue.incoming, strict=True):
            if not parsed.has(Intent.GREETING):
                continue
            match = _HELLO.search(text.strip().lower())
            key = "hello" if match is None else _PART_OF_DAY.get(match[1], match[1] or "salam")
            hello = self._words[key]
            if self._dialogue.earlier or not self._dialogue.shop.name:
                return hello
            return f"{hello} {self._words['welcome'].format(shop=self._shop)}"
        return ""

    def _answer_request(
        self, parsed: ParsedMessage, request: Request, position: int, *, has_bill: bool
    ) -> None:
        if parsed.product is request:
            self._product_or_rule(request, position)
            return
        match request.intent:
            case Intent.THANKS if has_bill:
                pass  # a courtesy beside an order
            case Intent.THANKS | Intent.GOODBYE | Intent.NO:
                self._reply.say(request.intent.value)
            case Intent.YES if not (has_bill or parsed.has(Intent.THANKS)):
                self._reply.say("yes")
            case Intent.HOURS | Intent.ADDRESS:
                self._shop_fact(request.intent.value, position)
            case Intent.DELIVERY if self._has_total and _is_of_order(parsed):
                pass
            case Intent.UNCLEAR_QUANTITY:
                self._reply.ask("unclear_quantity")
            case Intent.RESTOCK:
                self._reply.say("restock")
                self._reply.ask("offer_person")
            case Intent.DELIVERY | Intent.PAYMENT | Intent.PROMO:
                self._policy(request.intent, position)
            case Intent.PROFILE_CHANGE:
                self._profile_change(request)
            case Intent.PROFILE_QUESTION:
                self._profile()
            case Intent.SHOP_TEXT:
                self._say_rule(request.text)
            case Intent.WHO | Intent.OFF_TOPIC | Intent.HOW_TO_ORDER:
                self._reply.say(request.intent.value, shop=self._shop)
            case Intent.MEDIA | Intent.STICKER if not has_bill:
                self._reply.say(request.intent.value)
            case Intent.LOCATION if not has_bill:
                self._reply.say("location")
                self._reply.ask("offer_person")
            case Intent.UNKNOWN if not has_bill:
                rule, _ = find_policy(self._dialogue.shop, self._dialogue.texts[position])
                if rule:
                    self._say_rule(rule)
            case _:
                pass  # the greeting is added separately, and "unknown" is only a fallback

    def _product_or_rule(self, request: Request, position: int) -> None:
        """Answer from the catalogue, a policy or the shop's knowledge, whichever fits best.

        A product is reported as missing only if one was clearly asked for.
        """
        text = self._dialogue.texts[position]
        queries = request.queries and lookups.resolve(self._dialogue, request, position)
        results = [lookups.search_result(self._dialogue, query) for query in queries]
        found = [each for each in results if products_of(each) and each and not each.is_near]
        near = [each for result in results for each in products_of(result)]
        rule, score = find_policy(self._dialogue.shop, text, map(name_of, near))
        is_described = any(description_score(each, text) >= max(score, 1) for each in near)
        is_found = len(found) == len(results)
        is_search = request.intent is Intent.SEARCH
        may = is_search and _POLICY_QUESTION.search(read(text).text)
        wants_fact = is_question(text) and (may or request.intent is Intent.DETAILS)
        is_of_shop = not is_found or wants_fact
        is_product = is_described and not may
        is_by_price = lookups.is_by_price(request) and is_found
        if is_search and _PRAISE.search(read(text).text) and not is_question(text):
            self._reply.say("praise")
        elif is_by_price or (near and (request.intent in _OF_PRODUCTS or (score and is_described))):
            self._products.answer(request, position)
        elif is_search and not found and _is_agreeable(text):
            self._reply.say("yes")  # "siap pak Rudi, ditunggu" is not a search
        elif score < STRONG_MATCH and is_of_shop and self._say_knowledge(position):
            return
        elif score >= STRONG_MATCH or (score and (may or not (found and is_found))):
            self._say_rule(rule)
        elif found or is_found or is_product or _asks_for_product(request, text, near):
            self._products.answer(request, position)

    def _shop_fact(self, name: str, position: int) -> None:
        value = self._dialogue.shop.hours if name == "hours" else self._dialogue.shop.address
        if value:
            self._reply.say(name, **{name: value.rstrip(".")})
        else:
            self._not_known(position, f"no_{name}")

    def _policy(self, intent: Intent, position: int) -> None:
        shop = self._dialogue.shop
        text = self._dialogue.texts[position]
        parsed = self._dialogue.incoming[position]
        pattern = _POLICY_WORDS[intent]
        names_price = parsed.has(Intent.PROMO) and _OWN_PRICE.search(text) is not None
        if intent is Intent.PROMO and parsed.has(Intent.DELIVERY) and not names_price:
            return  # "free ongkir" has been answered by what delivery costs
        if names_price or (intent is Intent.PROMO and shop.state in ("ordering", "checkout")):
            self._reply.say("sale_no_bargain")
            return
        if intent is Intent.DELIVERY and _FEE.search(read(text).text):
            pattern = _FEE
        if intent is Intent.DELIVERY and _HOW_LONG.search(read(text).text):
            self._how_long(position)
            return
        policies = [each for each in shop.policies if pattern.search(each)]
        language = self._dialogue.language
        policies = [each for each in policies if is_in_language(each, language)] or policies
        if _HOW_MUCH.search(read(text).text):
            policies = [each for each in policies if _AMOUNT.search(each)] or policies
        policy = next(iter(policies), None)
        closest, policy_score = find_policy(shop, text)
        is_other = policy is None and policy_score >= STRONG_MATCH and intent is not Intent.PROMO
        if closest in policies or is_other:
            policy = closest
        methods = pattern.findall(text.lower())
        is_unanswered = policy and any(each not in policy.lower() for each in methods)
        if intent is Intent.PAYMENT and is_unanswered and self._say_knowledge(position):
            return  # "bisa COD?" is not answered by a policy that does not mention it
        if policy is not None:
            self._say_rule(policy)
        elif (intent is Intent.PROMO and self._lacks(pattern)) or not self._say_knowledge(position):
            self._reply.say(_NO_POLICY[intent])
            if intent is Intent.PAYMENT:
                self._reply.ask("offer_person")

    def _lacks(self, pattern: re.Pattern[str]) -> bool:
        """Check that no passage has these words, since a search in vain would go to staff."""
        passages = self._dialogue.shop.passages
        return passages is not None and not any(pattern.search(" ".join(p)) for p in passages)

    def _how_long(self, position: int) -> None:
        """Quote the shop's policy on delivery or production time, if it has one."""
        text = self._dialogue.texts[position]
        about = (
            _PRODUCTION if _PRODUCTION.search(read(text).text) else _POLICY_WORDS[Intent.DELIVERY]
        )
        rules = filter(about.search, self._dialogue.shop.policies)
        timed = next(filter(_TAKES_TIME.search, rules), None)
        if timed is not None:
            self._say_rule(timed)
        else:
            self._not_known(position)

    def _profile_change(self, request: Request) -> None:
        result = self._dialogue.result(lookups.CHANGE_PROFILE, request.profile)
        updated = result.data.get("updated") if result and not result.failed else None
        if not isinstance(updated, list):
            self._reply.say("not_saved")
            return
        for field in (each for each in request.profile if each in updated):
            self._reply.say(f"{field}_saved", name=request.profile.get("name"))

    def _profile(self) -> None:
        result = self._dialogue.result(lookups.PROFILE, {})
        if result is None or result.failed:
            self._reply.say("tool_failed")
            return
        name = result.data.get("name")
        address = result.data.get("address")
        self._reply.say("profile_name" if name else "profile_no_name", name=name)
        self._reply.say("profile_address" if address else "profile_no_address")
