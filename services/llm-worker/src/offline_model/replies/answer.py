"""Reply composition: one part per customer request, then one closing question."""

import re
from collections.abc import Collection

from offline_model.dialogue import Dialogue
from offline_model.parsing.intents import Intent
from offline_model.parsing.items import may_name
from offline_model.parsing.messages import ParsedMessage, Request
from offline_model.parsing.normalise import read
from offline_model.parsing.order_actions import OrderAction
from offline_model.parsing.sentences import asks, is_question, is_remark, plain, sentences
from offline_model.parsing.words import YES_WORDS
from offline_model.policy.lookups import (
    CHANGE_PROFILE,
    HAND_OVER,
    PROFILE,
    search_result,
    wants_person,
)
from offline_model.policy.names import words_of
from offline_model.policy.products import name_of, products_of
from offline_model.replies.order_reply import OrderReply
from offline_model.replies.phrases import phrases
from offline_model.replies.policies import (
    STRONG_MATCH,
    description_score,
    find_policy,
    lead_time_policy,
)
from offline_model.replies.products import ProductAnswers
from offline_model.replies.reply import Reply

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
_AMOUNT = re.compile(r"(?:rp|\$) ?\d", re.IGNORECASE)
_TAKES_TIME = re.compile(
    r"\b(?:hari|jam (?!buka)|menit|besok|days?|hours?|minutes?|same day|tomorrow)\b", re.IGNORECASE
)
_ACKNOWLEDGEMENT = re.compile(r"\W*(?:o+w?h+|owalah|oalah)\b", re.IGNORECASE)
"""An opening "oh" that acknowledges the reply: "oh harus pakai resep ya"."""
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
_PART_OF_DAY = {
    "pagi": "morning",
    "siang": "noon",
    "sore": "afternoon",
    "malam": "evening",
    "morning": "morning",
    "afternoon": "afternoon",
    "evening": "evening",
}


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


def write_answer(dialogue: Dialogue, order: OrderReply, taken: Collection[int]) -> str:
    """Compose a non-empty reply from this turn's tool results.

    ``order`` is the order part of the reply; ``taken`` holds the positions of the messages that it
    answers.
    """
    return _Answer(dialogue, taken).text(order)


def write_hand_over(dialogue: Dialogue) -> str:
    reply = Reply(phrases(dialogue.language))
    if wants_person(dialogue) == "complaint":
        reply.say("complaint")
    handed_over = any(each.name == HAND_OVER and not each.failed for each in dialogue.results)
    reply.say("handed_over" if handed_over else "cannot_hand_over")
    return reply.text("")


class _Answer:
    def __init__(self, dialogue: Dialogue, taken: Collection[int]) -> None:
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
        return self._reply.text(greeting)

    def _fallback(self, greeting: str, order: OrderReply) -> None:
        """Write a fallback when nothing was understood or only staff can answer."""
        if greeting:
            self._reply.ask("how_can_i_help")
        elif any(map(is_question, self._dialogue.texts)):
            self._reply.say("not_known")
            self._reply.ask("offer_person")
        elif all(map(_ACKNOWLEDGEMENT.match, self._dialogue.texts)):
            self._reply.say("yes")
        elif self._dialogue.shop.state in ("ordering", "checkout") and self._is_small_talk():
            self._reply.say("noted")
            self._remind(order)
            self._reply.question = order.reply.question
        else:
            self._reply.ask("unknown")

    def _is_small_talk(self) -> bool:
        """Check that no word could be a product name: "tolong cepet ya"."""
        words = (word for text in self._dialogue.texts for word in read(text).words)
        return not any(map(may_name, words))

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
        incoming, text = self._dialogue.incoming[position], self._dialogue.texts[position]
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
        asked, state = self._dialogue.asked, self._dialogue.shop.state
        if asked.which:
            order.repeat(asked.which)
        elif state == "checkout":
            order.ask("agree", code=self._dialogue.recap_code or self._words["sale_yes"])
        elif state == "ordering":
            order.ask("more_or_delivery")

    def _greeting(self) -> str:
        for text, parsed in zip(self._dialogue.texts, self._dialogue.incoming, strict=True):
            if not parsed.has(Intent.GREETING):
                continue
            match = _HELLO.search(text.strip().lower())
            key = "hello" if match is None else _PART_OF_DAY.get(match[1] or "", "salam")
            customer = self._dialogue.shop.customer
            hello = self._words[key].format(name=f" {customer}" if customer else "")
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
                self._shop_fact(request.intent.value)
            case Intent.DELIVERY if self._has_total and _is_of_order(parsed):
                pass
            case Intent.RESTOCK:
                self._reply.say("restock")
                self._reply.ask("offer_person")
            case Intent.DELIVERY | Intent.PAYMENT | Intent.PROMO:
                self._policy(request.intent, position)
            case Intent.PROFILE_CHANGE:
                self._profile_change(request)
            case Intent.PROFILE_QUESTION:
                self._profile()
            case Intent.WHO | Intent.OFF_TOPIC:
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
        """Answer from the catalogue, or from a shop policy if that matches better."""
        results = {query: search_result(self._dialogue, query) for query in request.queries}
        found = [
            query
            for query, each in results.items()
            if each is not None and not each.is_near and products_of(each)
        ]
        sold = [name_of(each) for result in results.values() for each in products_of(result)]
        rule, policy_score = find_policy(self._dialogue.shop, self._dialogue.texts[position], sold)
        near = [each for result in results.values() for each in products_of(result)]
        product_score = max(
            (description_score(each, self._dialogue.texts[position]) for each in near), default=0
        )
        if policy_score and product_score >= policy_score:
            self._products.answer(request, position)
            return
        if (
            not found
            and request.intent is Intent.SEARCH
            and _is_agreeable(self._dialogue.texts[position])
        ):
            self._reply.say("yes")  # "siap pak Rudi, ditunggu" is not a search
            return
        in_order = self._dialogue.shop.state in ("ordering", "checkout")
        if not found and in_order and is_remark(self._dialogue.texts[position]):
            self._reply.say("noted")
            return
        asks_of_one = bool(sold) and request.intent in _OF_PRODUCTS
        may = request.intent is Intent.SEARCH and _POLICY_QUESTION.search(
            read(self._dialogue.texts[position]).text
        )
        is_rule = policy_score >= STRONG_MATCH or (
            policy_score and (may or len(found) < max(1, len(results)))
        )
        if asks_of_one or not is_rule:
            self._products.answer(request, position)
            return
        self._say_rule(rule)

    def _shop_fact(self, name: str) -> None:
        value = self._dialogue.shop.hours if name == "hours" else self._dialogue.shop.address
        if value:
            self._reply.say(name, **{name: value.rstrip(".")})
        else:
            self._reply.say(f"no_{name}")
            self._reply.ask("offer_person")

    def _policy(self, intent: Intent, position: int) -> None:
        if intent is Intent.PROMO and self._dialogue.incoming[position].has(Intent.DELIVERY):
            return  # "free ongkir" has been answered by what delivery costs
        if intent is Intent.PROMO and self._dialogue.shop.state in ("ordering", "checkout"):
            self._reply.say("sale_no_bargain")
            return
        pattern = _POLICY_WORDS[intent]
        shop = self._dialogue.shop
        if intent is Intent.DELIVERY and _HOW_LONG.search(
            read(self._dialogue.texts[position]).text
        ):
            self._how_long(self._dialogue.texts[position])
            return
        policies = [each for each in shop.policies if pattern.search(each)]
        if _HOW_MUCH.search(read(self._dialogue.texts[position]).text):
            policies = [each for each in policies if _AMOUNT.search(each)] or policies
        policy = next(iter(policies), None)
        closest, policy_score = find_policy(shop, self._dialogue.texts[position])
        is_other = policy is None and policy_score >= STRONG_MATCH and intent is not Intent.PROMO
        if closest in policies or is_other:
            policy = closest
        if policy is not None:
            self._say_rule(policy)
        else:
            self._reply.say(_NO_POLICY[intent])
            if intent is Intent.PAYMENT:
                self._reply.ask("offer_person")

    def _how_long(self, text: str) -> None:
        """Quote the shop's policy on delivery or production time, if it has one."""
        about = (
            _PRODUCTION if _PRODUCTION.search(read(text).text) else _POLICY_WORDS[Intent.DELIVERY]
        )
        rules = filter(about.search, self._dialogue.shop.policies)
        timed = next(filter(_TAKES_TIME.search, rules), None)
        if timed is not None:
            self._say_rule(timed)
        else:
            self._reply.say("not_known")
            self._reply.ask("offer_person")

    def _profile_change(self, request: Request) -> None:
        result = self._dialogue.result(CHANGE_PROFILE, request.profile)
        updated = result.data.get("updated") if result and not result.failed else None
        if not isinstance(updated, list):
            self._reply.say("not_saved")
            return
        if "name" in request.profile and "name" in updated:
            self._reply.say("name_saved", name=request.profile["name"])
        if "address" in request.profile and "address" in updated:
            self._reply.say("address_saved")
        if "language" in request.profile and "language" in updated:
            self._reply.say("language_saved")

    def _profile(self) -> None:
        result = self._dialogue.result(PROFILE, {})
        if result is None or result.failed:
            self._reply.say("tool_failed")
            return
        name, address = result.data.get("name"), result.data.get("address")
        self._reply.say("profile_name" if name else "profile_no_name", name=name)
        self._reply.say("profile_address" if address else "profile_no_address")
