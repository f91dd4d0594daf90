"""Handling of placed orders: confirmation, payment, status and cancellation."""

import re
from collections.abc import Iterator, Set
from dataclasses import replace
from typing import Final

from offline_model.dialogue import Dialogue, Result
from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.normalise import read
from offline_model.parsing.phrases import is_yes
from offline_model.parsing.sentences import sentences
from offline_model.parsing.steps import Step
from offline_model.policy.basket import Basket, basket_of
from offline_model.policy.lookups import STATUS, STOCK
from offline_model.policy.names import item_named
from offline_model.policy.tools import Call, Tools
from offline_model.replies.bill import Bill

CONFIRM: Final = "confirm_order"
CANCEL: Final = "cancel_order"
PAY: Final = "initiate_payment"
CHECK_PAYMENT: Final = "check_payment_status"
ORDERS: Final = "get_customer_orders"

_NUMBER: Final = re.compile(r"(?<![\w-])[A-Z0-9]{1,8}-\d{4}-\d{4,6}(?![\w-])", re.IGNORECASE)
"""An order number as customers see it."""
_ORDER_DETAIL: Final = re.compile(
    r"\b(?:pesanan|order|ambil|pick|collect|atas nama|a\.n|name|link|bayar|pay|(?:jam|at) \d)",
    re.IGNORECASE,
)
"""Order details. Other remarks may be objections, so consent is not proposed with them."""


class Placed:
    """Handler for placed orders; writes to ``bill``. Raises `Missing` if a tool call is needed."""

    def __init__(self, dialogue: Dialogue, tools: Tools, bill: Bill) -> None:
        self._dialogue = dialogue
        self._tools = tools
        self._bill = bill

    @property
    def confirmed(self) -> Result | None:
        """The confirmation result, ignoring a "not agreed" error that has no text block."""
        results = (each for each in self._tools.results if each.name == CONFIRM)
        return next((each for each in results if each.error != "not_agreed" or each.block), None)

    def propose_consent(self) -> None:
        """Submit a yes that comes with an order detail. The platform decides if it is consent."""
        if not any(map(_ORDER_DETAIL.search, self._dialogue.texts)):
            return
        for sentence, _ in sentences("\n".join(self._dialogue.texts)):
            if is_yes(read(sentence).text):
                self._tools.ask(CONFIRM, consent=sentence.strip())
                return

    def tell_confirmed(self, confirmed: Result) -> None:
        """Report the placed order and start its payment, or explain why it was not placed."""
        if confirmed.failed and not confirmed.block:
            self._not_placed(confirmed)
        elif confirmed.data.get("confirmed"):
            self._bill.say("placed")
            self._bill.block(confirmed)
            self._pay()
        else:
            self._bill.say("price_changed" if confirmed.data.get("repriced") else "look_again")
            self._bill.block(confirmed)
        self._bill.closes = True

    def look(self, steps: Set[Step], basket: Basket) -> None:
        """Answer questions about orders and payments."""
        number = self._number()
        if Step.PAID in steps:
            self._report(self._tools.ask(CHECK_PAYMENT, **number), "checked")
        elif Step.PAY in steps and not basket.lines:
            if self._dialogue.shop.state == "payment" or number:
                self._pay(**number)
            else:
                self._bill.reply.say("no_payment")
        if Step.OTHERS in steps:
            self._bill.say("unknown_order")
        if Step.STATUS in steps:
            self._report(self._tools.ask(STATUS, **number), "status")
        if {Step.ARRIVAL, Step.BASKET} & steps and not basket.lines:
            found = self._tools.ask(STATUS, **number)
            if found is not None and not found.failed:
                self._report(found, "status")
        if Step.ORDERS in steps:
            self._report(self._tools.ask(ORDERS), "orders")

    def cancel(self) -> None:
        """Cancel the basket or the unpaid order. Offer a hand-over if that fails."""
        done = self._tools.ask(CANCEL, **self._number())
        if done is None or done.error == "no_order":
            self._bill.say("nothing_to_cancel")
        elif done.error == "not_called_off":
            self._bill.ask("cancel")
        elif done.failed:
            self._bill.say("cannot_cancel")
            self._bill.ask("person")
        else:
            self._bill.say("cancelled")
            self._bill.block(done)
        self._bill.closes = True

    def same_again(self) -> Iterator[Change]:
        """Yield an addition for each line of the last order."""
        last = self._tools.ask(STATUS)
        order = last.data.get("order") if last is not None and not last.failed else None
        if not isinstance(order, dict) or not order.get("number"):
            self._bill.say("no_order")
            return
        for line in order["lines"]:
            yield Change(Kind.ADD, replace(item_named(line["name"]), quantity=line["quantity"]))

    def last_address(self) -> str:
        """Return the delivery address of the customer's last order."""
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
        calls = [Call(STOCK, {"product": line.code}) for line in basket.lines]
        reported = False
        for line, result in zip(basket.lines, self._tools.ask_all(calls), strict=True):
            left = result.data.get("stock") if result is not None and not result.failed else None
            if isinstance(left, int) and left < line.quantity:
                self._bill.short(line.name, left)
                reported = True
        if not reported:
            self._bill.refused(error)

    def _number(self) -> dict[str, str]:
        """Return the order number in the messages as tool arguments."""
        for text in self._dialogue.texts:
            if match := _NUMBER.search(text):
                return {"order": match[0].upper()}
        return {}

    def _report(self, result: Result | None, key: str) -> None:
        if result is None:
            self._bill.ask("person")
        elif result.failed:
            self._bill.refused(result)
        else:
            self._bill.say(key)
            self._bill.block(result)
            self._bill.closes = True

    def _pay(self, **number: str) -> None:
        page = self._tools.ask(PAY, **number)
        if page is None:
            return
        if page.failed:
            self._bill.refused(page)
        else:
            self._bill.say("pay")
            self._bill.block(page)
        self._bill.closes = True
