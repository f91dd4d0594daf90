"""Handling of placed orders: confirmation, payment, status and cancellation."""

import re
from collections.abc import Set
from typing import Final

from offline_model.dialogue import Dialogue, Result
from offline_model.parsing.normalise import read
from offline_model.parsing.order_actions import OrderAction
from offline_model.parsing.order_numbers import read_order_numbers
from offline_model.parsing.phrases import is_yes
from offline_model.parsing.sentences import sentences
from offline_model.policy.basket import Basket, basket_of
from offline_model.policy.lookups import DETAILS, STATUS
from offline_model.policy.naming import variants_of
from offline_model.policy.tools import Call, Tools
from offline_model.replies.order_reply import OrderReply

CONFIRM: Final = "confirm_order"
CANCEL: Final = "cancel_order"
PAY: Final = "initiate_payment"
CHECK_PAYMENT: Final = "check_payment_status"
ORDERS: Final = "get_customer_orders"

_CAPTIONED: Final = re.compile(r"\[(?:picture|document)[^\]]*\][^?]+")
"""A file with a caption that asks nothing."""
_ORDER_DETAIL: Final = re.compile(
    r"\b(?:pesanan|order|ambil|pick|collect|atas nama|a\.n|name|link|bayar|pay|(?:jam|at) \d)",
    re.IGNORECASE,
)
"""Order details. Other remarks may be objections, so consent is not proposed with them."""


def named_orders(dialogue: Dialogue) -> list[str]:
    """Return the order numbers in the unanswered messages."""
    return read_order_numbers("\n".join(dialogue.texts), "\n".join(dialogue.replies))


class PlacedOrders:
    """Handler for placed orders; writes to ``order``. May raise `MissingCalls`."""

    def __init__(self, dialogue: Dialogue, tools: Tools, order: OrderReply) -> None:
        self._dialogue = dialogue
        self._tools = tools
        self._order = order

    @property
    def confirmed(self) -> Result | None:
        """The confirmation result. "Not agreed" counts only if it is all that the reply can say."""
        purchases = (each.purchase for each in self._dialogue.incoming)
        says_more = self._dialogue.payment or any(p.destination or p.notes for p in purchases)
        for each in self._tools.results:
            is_refusal = each.error == "not_agreed"
            if each.name == CONFIRM and not (is_refusal and (says_more or not each.block)):
                return each
        return None

    def propose_consent(self) -> None:
        """Submit a yes that comes with an order detail. The platform decides if it is consent.

        A yes to a change whose order was paid meanwhile needs no detail. It has no basket to show.
        """
        shop = self._dialogue.shop
        is_void = shop.has_orders and not shop.shows_basket
        if not (is_void or any(map(_ORDER_DETAIL.search, self._dialogue.texts))):
            return
        for sentence, _ in sentences("\n".join(self._dialogue.texts)):
            if is_yes(read(sentence).text):
                self._tools.ask(CONFIRM, consent=sentence.strip())
                return

    def report_confirmation(self, confirmed: Result) -> None:
        """Report the placed order and start its payment, or explain why it was not placed."""
        if confirmed.failed and not confirmed.block:
            self._not_placed(confirmed)
        elif confirmed.data.get("confirmed"):
            self._order.block(confirmed)
            self._pay()
        else:
            is_request = not self._dialogue.shop.shows_basket
            if not (confirmed.failed or is_request or "changed" in confirmed.data):
                self._order.say("price_changed" if confirmed.data.get("repriced") else "look_again")
            self._order.block(confirmed)
        self._order.closes = True

    def answer_questions(self, actions: Set[OrderAction], basket: Basket) -> None:
        number = self._number()
        is_proof = any(text.startswith("[payment proof") for text in self._dialogue.texts)
        if self._dialogue.shop.state == "payment":  # it cannot see whether a file is a receipt
            is_proof |= any(
                _CAPTIONED.fullmatch(text) and not (parsed.product or parsed.purchase.changes)
                for text, parsed in zip(self._dialogue.texts, self._dialogue.incoming, strict=True)
            )
        if OrderAction.PAID in actions or is_proof:
            self._report(self._tools.ask(CHECK_PAYMENT, **number), "checked")
        elif OrderAction.PAY in actions and not basket.lines:
            self._pay(**number)
        if OrderAction.OTHERS in actions:
            self._order.say("unknown_order")
        if OrderAction.STATUS in actions:
            self._report(self._tools.ask(STATUS, **number), "status")
        if {OrderAction.ARRIVAL, OrderAction.BASKET} & actions and not basket.lines:
            found = self._tools.ask(STATUS, **number)
            if found is not None and not found.failed:
                self._report(found, "status")
        if OrderAction.ORDERS in actions:
            self._report(self._tools.ask(ORDERS), "orders")

    def cancel(self) -> None:
        """Cancel the basket or the unpaid order. Offer a hand-over if that fails."""
        done = self._tools.ask(CANCEL, **self._number())
        if done is None or done.error == "no_order":
            self._order.say("nothing_to_cancel")
        elif done.error == "not_called_off":
            self._order.block(done)
        elif done.failed:
            self._order.say("cannot_cancel")
            self._order.ask("person")
        else:
            self._order.say("cancelled")
            self._order.block(done)
        self._order.closes = True

    def last_address(self) -> str:
        listed = self._tools.ask(ORDERS)
        orders = listed.data.get("orders") if listed is not None and not listed.failed else None
        if not isinstance(orders, list) or not orders:
            return ""
        last = self._tools.ask(STATUS, order=orders[0]["number"])
        order = last.data.get("order") if last is not None and not last.failed else None
        place = order.get("delivery") if isinstance(order, dict) else None
        return str(place.get("address") or "") if isinstance(place, dict) else ""

    def _not_placed(self, error: Result) -> None:
        """Explain a failed confirmation, with the remaining stock of each short line."""
        status = self._tools.ask(STATUS)
        basket = (basket_of(status) if status is not None else None) or Basket()
        calls = [Call(DETAILS, {"product": line.code}) for line in basket.lines]
        reported = False
        for line, result in zip(basket.lines, self._tools.ask_all(calls), strict=True):
            variants = variants_of(result.data.get("product", {})) if result else ()
            left = next((each.get("stock") for each in variants if each["code"] == line.code), None)
            if isinstance(left, int) and left < line.quantity:
                self._order.short(line.name, left)
                reported = True
        if not reported:
            self._order.refused(error)

    def _number(self) -> dict[str, str]:
        """Return the order number in the messages as tool arguments."""
        return {"order": numbers[0]} if (numbers := named_orders(self._dialogue)) else {}

    def _report(self, result: Result | None, key: str) -> None:
        if result is None:
            self._order.ask("person")
        elif result.failed:
            self._order.refused(result)
        else:
            self._order.say(key)
            self._order.block(result)
            self._order.closes = True

    def _pay(self, **number: str) -> None:
        page = self._tools.ask(PAY, **number)
        if page is None or page.error == "no_order":
            self._order.reply.say("no_payment")
        elif page.failed:
            self._order.refused(page)
        else:
            self._order.block(page)
        self._order.closes = True
