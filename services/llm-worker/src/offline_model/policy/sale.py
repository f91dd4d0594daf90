"""The ordering flow: from the customer's requests to calls of the order tools.

The platform checks consent, computes every amount and renders every recap. This module only decides
what to call next and what to ask.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Final

from offline_model.asked import Which
from offline_model.dialogue import Dialogue, Result
from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.intents import Intent
from offline_model.parsing.items import Item
from offline_model.parsing.normalise import read
from offline_model.parsing.places import Destination
from offline_model.parsing.steps import Step
from offline_model.policy import basket as baskets
from offline_model.policy.basket import ADD, REMOVE, UPDATE, Basket
from offline_model.policy.catalogue import Catalogue
from offline_model.policy.lookups import STATUS
from offline_model.policy.meaning import Meaning
from offline_model.policy.open_questions import OpenQuestions
from offline_model.policy.placed import Placed
from offline_model.policy.places import (
    bare_addresses,
    told_before,
    wanted_place,
)
from offline_model.policy.plan import Planner
from offline_model.policy.planned import Plan
from offline_model.policy.tools import Call, Missing, Tools
from offline_model.policy.wishes import Wishes
from offline_model.replies.bill import Bill

QUOTE: Final = "quote_total"
_OF_OLD: Final = frozenset({Kind.KEEP, Kind.SET, Kind.LESS, Kind.HALF, Kind.DOUBLE})
"""Changes to existing lines, which do not decline a pending question."""
_HAS_BASKET: Final = frozenset({"ordering", "checkout"})


class Sale:
    """The ordering part of one turn. It writes its reply to ``bill``."""

    def __init__(self, dialogue: Dialogue, tools: Tools, bill: Bill) -> None:
        self._dialogue = dialogue
        self._tools = tools
        self._bill = bill
        catalogue = Catalogue(tools)
        self._meaning = Meaning(dialogue, catalogue)
        self._questions = OpenQuestions(dialogue.asked, catalogue)
        self._placed = Placed(dialogue, tools, bill)
        has_basket = dialogue.shop.state in _HAS_BASKET
        self._wishes = Wishes(dialogue, self._meaning, self._questions, has_basket=has_basket)
        self._has_basket = has_basket
        self.taken: set[int] = set()
        """The positions of the messages that the order flow answers."""

    def go_on(self) -> None:
        """Carry out the customer's order requests.

        Raises:
            Missing: tools have to be called first.
        """
        if self._may_consent():
            self._placed.propose_consent()
        if self._has_agreed():
            return
        self._meaning.look_up(self._named(), has_basket=self._has_basket)
        before = self._before()
        known = str((before.delivery or {}).get("address") or "")
        addresses = bare_addresses(self._dialogue, known)
        changes = self._wishes.changes(addresses)
        self.taken |= self._wishes.answers
        if self._wishes.bargains and not any(
            each.has(Intent.PROMO) for each in self._dialogue.heard
        ):
            self._bill.say("no_bargain")
        steps = self._wishes.steps
        if Step.REORDER in steps:
            changes += self._placed.same_again()
            self.taken |= {
                at
                for at, heard in enumerate(self._dialogue.heard)
                if Step.REORDER in heard.purchase.steps
            }
        if Step.CANCEL in steps and not any(
            each.kind is not Kind.REMOVE or before.named(each.item) for each in changes
        ):
            self._placed.cancel()
            return
        if Step.CANCEL in steps and any(
            "semua" in read(each).words for each in self._dialogue.texts
        ):
            changes.append(Change(Kind.CLEAR, Item()))  # "ga jadi semua, guppy 2 aja"
        if not before.lines and self._alters_placed(changes):
            self._bill.say("placed_already")
            return
        plan = Planner(self._meaning, self._questions, before).plan(changes)
        basket = self._apply_plan(plan, before)
        self._placed.look(steps, basket)
        lacking = basket.until_free_shipping
        if Step.FREE_SHIPPING in steps and lacking is not None:
            self._bill.say("until_free" if lacking else "ships_free", amount=lacking)
        self._bill.problems(plan)
        if basket.lines and not changes:
            self._left_out()
        still_open = self._still_open()
        place = wanted_place(self._dialogue, addresses, known)
        if basket.lines:
            is_settled = not (plan.open or still_open)
            self._check_out(basket, place, is_settled=is_settled, is_same=bool(plan.targets))
        elif not (changes or self._bill.closes):
            self._without_basket(place)
        elif self._has_changed and not self._bill.closes:
            self._show("basket")
            self._bill.ask("what")
        self._bill.questions(plan)
        self._bill.again(still_open)

    def _alters_placed(self, changes: Sequence[Change]) -> bool:
        """Check whether the customer tries to change a placed order: "jadi 2 ya"."""
        return self._dialogue.shop.state == "payment" and any(
            each.kind is not Kind.ADD and not each.item.words for each in changes
        )

    def _may_consent(self) -> bool:
        """Check that a recap is open and the messages neither change nor answer anything else."""
        asked, wishes = self._dialogue.asked, self._wishes
        return (
            self._dialogue.shop.state == "checkout"
            and self._placed.confirmed is None
            and not (asked.which or asked.fewer or asked.cancel or wishes.only_thanks)
            and not any(heard.purchase.changes for heard in self._dialogue.heard)
            and wishes.steps <= {Step.CHECK_OUT, Step.PAY, Step.STATUS}
        )

    def _has_agreed(self) -> bool:
        """Report a confirmation, if there is one. Return true if that completes the turn."""
        confirmed = self._placed.confirmed
        if confirmed is None or (confirmed.failed and self._dialogue.asked.fewer):
            return False  # the yes accepted "only one is left", not the earlier recap
        self._placed.tell_confirmed(confirmed)
        self._has_basket = confirmed.failed
        if any(heard.purchase.changes for heard in self._dialogue.heard):
            return False  # more changes arrived while the order was placed
        self.taken.update(range(len(self._dialogue.heard)))
        return True

    def _named(self) -> Iterator[Item]:
        for heard in self._dialogue.heard:
            yield from (change.by or change.item for change in heard.purchase.changes)
            yield from heard.purchase.choice

    def _still_open(self) -> list[Which]:
        """Return the unanswered questions to repeat, unless the customer chose something else."""
        changes = [change for heard in self._dialogue.heard for change in heard.purchase.changes]
        answered = self._questions.answered
        takes_instead = any(each.is_instead and each.item.words for each in changes)
        if not (changes or answered) or takes_instead or Step.CANCEL in self._wishes.steps:
            return []
        return [each for each in self._dialogue.asked.which if each not in answered]

    def _left_out(self) -> None:
        """Report items left out because the customer went on without choosing a product."""
        for which in self._dialogue.asked.which:
            if which.are_products and len(which.options) > 1:
                self._bill.say("left_out", name=which.subject)

    def _without_basket(self, place: Destination | None) -> None:
        """Reply to a checkout or delivery request while the basket is empty."""
        if {Step.CHECK_OUT, Step.BASKET} & self._wishes.steps:
            self._bill.ask("basket_empty")
        elif place is not None and place.address and self._dialogue.shop.state == "payment":
            self._bill.say("placed_already")
        elif place is not None and self._dialogue.asked.which:
            self._bill.say("come_by" if place.method == "pick_up" else "will_deliver")
            self._bill.again(self._dialogue.asked.which)  # the product must be chosen first
        elif place is not None and place.method == "pick_up":
            self._bill.say("come_by")
        elif place is not None:
            self._bill.say("will_deliver")
            self._bill.ask("what")

    # -- the basket ------------------------------------------------------------------------------

    def _before(self) -> Basket:
        """Return the basket as it was at the start of the turn."""
        status = self._tools.ask(STATUS) if self._has_basket else None
        return (baskets.basket_of(status) if status is not None else None) or Basket()

    def _apply_plan(self, plan: Plan, before: Basket) -> Basket:
        """Apply the plan through the basket tools and return the resulting basket."""
        calls = [call for code in plan.targets if (call := self._call_for_target(plan, before, code))]
        known = [(call, self._tools.known(call)) for call in calls]
        missing = [
            call for call, result in known if result is None and self._tools.offers(call.name)
        ]
        if missing:
            raise Missing(sorted(missing, key=lambda call: call.name == REMOVE))
        for _, result in known:
            if result is not None and result.failed:
                self._bill.refused(result)
        results = self._tools.results
        return baskets.now(results[: baskets.last_change(results)]) if self._has_changed else before

    @property
    def _has_changed(self) -> bool:
        return baskets.last_change(self._tools.results) > 0

    def _call_for_target(self, plan: Plan, before: Basket, code: str) -> Call | None:
        """Return the call that brings a line to its target quantity; ``None`` if it has it."""
        results = self._tools.results
        left_over = baskets.quantity_before(results, code) - before.quantity(code)
        target = plan.targets[code] + max(left_over, 0)
        current = baskets.now(results).quantity(code) if results else before.quantity(code)
        if current == target:
            return None
        if current == 0:
            return Call(ADD, {"product": code, "quantity": target})
        if target == 0:
            return Call(REMOVE, {"product": code})
        return Call(UPDATE, {"product": code, "quantity": target})

    # -- delivery and the bill -------------------------------------------------------------------

    def _check_out(
        self, basket: Basket, place: Destination | None, *, is_settled: bool, is_same: bool
    ) -> None:
        """Show the recap as soon as the destination is known.

        While items are unresolved (not ``is_settled``), only the basket is shown. ``is_same`` means
        that the customer restated its contents, which also shows it.
        """
        steps, agrees = self._wishes.steps, self._wishes.agrees and not self._wishes.only_thanks
        note = "; ".join(
            heard.purchase.note for heard in self._dialogue.heard if heard.purchase.note
        )
        wants_checkout = bool({Step.CHECK_OUT, Step.PAY} & steps) or agrees or self._wishes.gives_in
        wanted = place or (None if basket.delivery else told_before(self._dialogue))
        if not is_settled or self._bill.closes:
            if self._has_changed:
                self._show("basket")
        elif not (self._has_changed or place or wants_checkout or note or is_same):
            if Step.BASKET in steps:
                self._show("so_far")
        elif wanted or basket.delivery or note:
            self._quote(wanted, note)
        elif wants_checkout and self._dialogue.asked.delivery:
            self._bill.say("assume_pick_up")
            self._quote(Destination("pick_up"), note)
        else:
            self._show("basket" if self._has_changed else "so_far")
            self._bill.ask("delivery" if wants_checkout else "more_or_delivery")

    def _show(self, key: str) -> None:
        """Show the basket from the newest result that contains it."""
        self._bill.say(key)
        shown = [each for each in self._tools.results if baskets.basket_of(each) is not None]
        self._bill.block(shown[-1] if shown else None)

    def _quote(self, wanted: Destination | None, note: str) -> None:
        args: dict[str, Any] = {}
        if wanted is not None:
            args["delivery"] = wanted.method
            if wanted.address:
                args["address"] = wanted.address
        if note:
            args["note"] = note
        call = Call(QUOTE, args)
        bill = self._tools.known(call, since=baskets.last_change(self._tools.results))
        if bill is None and self._tools.offers(QUOTE):
            raise Missing([call])
        if bill is None:
            self._bill.ask("delivery")
        elif bill.failed:
            self._not_quoted(bill, wanted)
        else:
            self._bill.say("bill")
            self._bill.block(bill)
            self._bill.closes = True

    def _not_quoted(self, bill: Result, wanted: Destination | None) -> None:
        error = bill.data.get("error")
        details: Mapping[str, Any] = error if isinstance(error, dict) else {}
        if details.get("code") != "order_incomplete":
            self._bill.refused(bill)
            return
        if wanted is not None and wanted.is_known and (address := self._placed.last_address()):
            self._quote(Destination("shipping", address), "")
            return
        if self._has_changed:
            self._show("basket")
        is_address = details.get("missing") == "address" or wanted is not None
        self._bill.ask("address" if is_address else "delivery")
