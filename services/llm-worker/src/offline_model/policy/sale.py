"""The ordering flow: from the customer's requests to calls of the order tools.

The platform checks consent, computes every amount and renders every recap. This module only decides
what to call next and what to ask.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, dropwhile, takewhile
from typing import Any, Final

from offline_model.dialogue import Dialogue, Result
from offline_model.parsing.changes import Change, Kind, asks_to_buy
from offline_model.parsing.destinations import Destination
from offline_model.parsing.intents import Intent
from offline_model.parsing.items import Item, bare
from offline_model.parsing.lexicon import YES_WORDS
from offline_model.parsing.messages import ParsedMessage
from offline_model.parsing.normalise import read
from offline_model.parsing.notes import read_times
from offline_model.parsing.order_actions import OrderAction
from offline_model.parsing.sentences import is_question
from offline_model.pending_questions import Choice
from offline_model.policy import addresses as places
from offline_model.policy import basket as baskets
from offline_model.policy import delivery
from offline_model.policy.basket import BASKET, Basket, ItemArguments
from offline_model.policy.basket_sources import start_basket
from offline_model.policy.change_collector import ChangeCollector
from offline_model.policy.lookups import STATUS
from offline_model.policy.naming import contains_word, item_named, name_of, words_of
from offline_model.policy.options import Options, without_options
from offline_model.policy.placed_orders import PlacedOrders, named_orders
from offline_model.policy.planned_basket import MIN_SIZE, Plan
from offline_model.policy.planner import Planner
from offline_model.policy.resolver import Catalogue, ItemResolver
from offline_model.policy.selection import OpenQuestions
from offline_model.policy.tools import Call, MissingCalls, Tools
from offline_model.replies.order_reply import OrderReply

_MAX_NOTE_LENGTH: Final = 500
_HAS_BASKET: Final = frozenset({"ordering", "checkout"})


class Sale:
    """The ordering part of one turn. It writes its reply to ``order``."""

    def __init__(self, dialogue: Dialogue, tools: Tools, order: OrderReply) -> None:
        self._dialogue = dialogue
        self._tools = tools
        self._order = order
        catalogue = Catalogue(tools)
        self._resolver = ItemResolver(dialogue, catalogue)
        self._questions = OpenQuestions(dialogue.asked, catalogue)
        self._placed = PlacedOrders(dialogue, tools, order)
        has_basket = dialogue.shop.state in _HAS_BASKET
        self._collector = ChangeCollector(
            dialogue, self._resolver, self._questions, has_basket=has_basket
        )
        self._has_basket = has_basket or self._has_idle_basket()
        self.taken: set[int] = set()
        """The positions of the messages that the order flow answers."""

    def run(self) -> None:
        """Carry out the customer's order requests.

        Raises:
            MissingCalls: tools have to be called first.
        """
        if self._may_consent():
            self._placed.propose_consent()
        if self._has_agreed():
            return
        if self._is_about_shipping():
            self.taken.update(range(len(self._dialogue.incoming)))
            return
        if self._dialogue.changes and len(named_orders(self._dialogue)) > 1:
            self._order.ask("one_order")
            self.taken.update(range(len(self._dialogue.incoming)))
            return
        started = start_basket(self._dialogue, self._tools, self._order, self._resolver)
        if started is not None:
            self.taken.update(range(len(self._dialogue.incoming)))
            if started.failed:
                return
        self._resolver.look_up(self._named(), has_basket=self._has_basket or started is not None)
        before = (started and baskets.basket_of(started)) or self._before()
        known = str((before.delivery or {}).get("address") or "")
        addresses = places.bare_addresses(self._dialogue, known)
        corrected = places.corrected_address(self._dialogue, known)
        changes = [] if corrected else self._collector.changes(addresses)
        changes = [self._as_confirmation(each, before) for each in changes]
        if self._asks_which_line(changes, before):
            return
        self.taken |= self._collector.answers
        self.taken |= {at for at, text in enumerate(self._dialogue.texts) if not text}
        if self._collector.bargains and not self._dialogue.has(Intent.PROMO):
            self._order.say("no_bargain")
        actions = self._collector.actions
        if OrderAction.CANCEL in actions and not any(
            each.kind is not Kind.REMOVE or before.named(each.item) for each in changes
        ):
            self._placed.cancel()
            return
        if OrderAction.CANCEL in actions and any(
            "semua" in read(each).words for each in self._dialogue.texts
        ):
            changes.append(Change(Kind.CLEAR, Item()))  # "ga jadi semua, guppy 2 aja"
        plan = Planner(self._resolver, self._questions, before).plan(changes)
        self._keep_clear_requests(plan, has_order=bool(before.lines or plan.targets))
        basket = self._apply_plan(plan, before)
        names = [*plan.names.values(), *(each.item.query for each in plan.open)]
        names += [line.name for line in before.lines]
        note = order_note(self._dialogue, before.note, self._options(before), names)
        if self._dialogue.payment and not basket.lines:
            actions = {*actions, OrderAction.PAY}
        self._placed.answer_questions(actions, basket)
        lacking = basket.until_free_shipping
        if OrderAction.FREE_SHIPPING in actions and lacking is not None:
            self._order.say("until_free" if lacking else "ships_free", amount=lacking)
        self._order.problems(plan)
        still_open = self._still_open()
        for choice in filter(self._order.was_repeated, still_open):
            self._order.say("left_out", name=choice.subject)
        answered = " ".join((*names, *(name_of(each.product) for each in plan.unmeasured)))
        for name in (each for each in self._dialogue.asked.unmeasured if each not in answered):
            self._order.say("left_out", name=name)
        place = corrected or places.requested_destination(self._dialogue, addresses, known)
        if basket.lines:
            is_clear = not (plan.open or plan.unmeasured)
            is_settled = is_clear and all(map(self._order.was_repeated, still_open))
            self._check_out(basket, place, note, is_settled=is_settled, is_same=bool(plan.targets))
        elif not (changes or self._order.closes):
            self._without_basket(place)
        elif self._has_changed and not self._order.closes:
            self._show("basket")
            self._order.ask("what")
        if note and basket.lines:
            self.taken |= {
                at for at, text in enumerate(self._dialogue.texts) if not is_question(text)
            }
        self._order.questions(plan)
        self._order.repeat(still_open)

    def _is_about_shipping(self) -> bool:
        """Answer a message about the fee, the courier, the place or the time, and nothing else."""
        if self._placed.confirmed is None and (args := delivery.checkout_answer(self._dialogue)):
            self._quote(None, "", **args)
            return True
        return delivery.answer_rate_question(self._dialogue, self._tools, self._order)

    def _as_confirmation(self, change: Change, basket: Basket) -> Change:
        """Read "betul 3" as no change if a line has that quantity."""
        agrees = not YES_WORDS.isdisjoint(read(change.source).words[:2]) and not change.is_more
        same = [line for line in basket.lines if line.quantity == change.item.quantity]
        if agrees and same and change.item.is_bare_number and self._dialogue.asked.recap:
            return Change(Kind.KEEP, item_named(same[0].name))
        return change

    def _asks_which_line(self, changes: Sequence[Change], basket: Basket) -> bool:
        """Ask which line a bare number is for, unless the last exchange was about one product."""
        if len(changes) != 1 or len(basket.lines) < 2 or self._resolver.was_shown:
            return False
        asked = self._dialogue.asked
        last = self._resolver.last_answer
        [change] = changes
        number = change.item.quantity or 0
        purchases = (each.purchase for each in last.incoming) if last else ()
        named = sum(len(each.changes or each.choice) for each in purchases if last and last.lines)
        is_clear = named == 1 or change.applies_to_all or asked.which or asked.low_stock
        is_new_total = change.item.is_bare_number and not change.is_more and number < MIN_SIZE
        if is_clear or not is_new_total or change.kind is Kind.LESS:
            return False
        self._order.which_line(number, [line.name for line in basket.lines])
        self.taken.update(range(len(self._dialogue.incoming)))
        return True

    def _keep_clear_requests(self, plan: Plan, *, has_order: bool) -> None:
        """Keep only the unknown items that were clearly asked for.

        Beside an order, "lilinnya 7" and "minta sendok" are for the note.
        """
        wishes = [wish for each in self._dialogue.incoming for wish in each.purchase.wishes]
        plan.open = [
            each
            for each in plan.open
            if not (each.is_unknown and each.source)
            or (asks_to_buy(each.source, each.item) and not (has_order and each.source in wishes))
        ]

    def _may_consent(self) -> bool:
        """Check that a recap is open and the messages neither change nor answer anything else."""
        asked = self._dialogue.asked
        collector = self._collector
        return (
            self._dialogue.shop.state == "checkout"
            and self._placed.confirmed is None
            and not (asked.which or asked.low_stock or asked.cancel or collector.only_thanks)
            and not self._dialogue.changes
            and collector.actions <= {OrderAction.CHECK_OUT, OrderAction.PAY, OrderAction.STATUS}
        )

    def _has_agreed(self) -> bool:
        """Report a confirmation, if there is one. Return true if that completes the turn."""
        confirmed = self._placed.confirmed
        if confirmed is None or (confirmed.failed and self._dialogue.asked.low_stock):
            return False  # the yes accepted "only one is left", not the earlier recap
        self._placed.report_confirmation(confirmed)
        self._has_basket = confirmed.failed
        if self._dialogue.changes:
            return False  # more changes arrived while the order was placed
        self.taken.update(range(len(self._dialogue.incoming)))
        return True

    def _named(self) -> Iterator[Item]:
        for incoming in self._dialogue.incoming:
            yield from (change.by or change.item for change in incoming.purchase.changes)
            yield from incoming.purchase.choice

    def _still_open(self) -> list[Choice]:
        """Return the unanswered questions to repeat, unless the customer chose something else."""
        changes = self._dialogue.changes
        answered = self._questions.answered
        actions = self._collector.actions
        if OrderAction.CANCEL in actions or any(c.is_instead and c.item.words for c in changes):
            return []
        continues = self._collector.agrees or OrderAction.CHECK_OUT in actions
        has_place = any(each.purchase.destination for each in self._dialogue.incoming)
        if not (changes or answered or continues or has_place):
            return []
        return [each for each in self._dialogue.asked.which if each not in answered]

    def _without_basket(self, place: Destination | None) -> None:
        """Reply to a checkout or delivery request while the basket is empty."""
        asks_total = {OrderAction.CHECK_OUT, OrderAction.BASKET} & self._collector.actions
        if asks_total and not self._dialogue.asked.which:
            self._order.ask("basket_empty")
        elif place is not None and self._dialogue.asked.which:
            self._order.say("come_by" if place.method == "pick_up" else "will_deliver")
        elif place is not None and place.method == "pick_up":
            self._order.say("come_by")
        elif place is not None:
            self._order.say("will_deliver")
            self._order.ask("what")

    # -- the basket ------------------------------------------------------------------------------

    def _has_idle_basket(self) -> bool:
        """Check for a basket from before this turn, in a chat that has moved to another topic."""
        first = next((each for each in self._tools.results if baskets.basket_of(each)), None)
        is_earlier = self._tools.known(Call(STATUS, {})) or not (first or self._has_changed)
        return self._dialogue.shop.shows_basket and bool(is_earlier)

    def _before(self) -> Basket:
        """Return the basket as it was at the start of the turn."""
        status = self._tools.ask(STATUS) if self._has_basket else None
        return (baskets.basket_of(status) if status is not None else None) or Basket()

    def _apply_plan(self, plan: Plan, before: Basket) -> Basket:
        """Apply the plan in one call, and return the resulting basket."""
        options = Options(self._dialogue, self._tools, before)
        items = []
        if plan.targets:
            items = options.applied_to(self._changed_totals(plan, before))
        elif not plan.open:
            items = options.for_existing_lines()
        if items:
            self._set_items(items, before)
        results = self._tools.results
        return baskets.now(results[: baskets.last_change(results)]) if self._has_changed else before

    def _changed_totals(self, plan: Plan, before: Basket) -> dict[str, float]:
        """Return the totals to set. A newer message may take back what this turn has set."""
        calls = (result.args.get("items", ()) for result in self._tools.results)
        touched = {item["product"] for items in calls for item in items}
        totals = plan.targets.items()
        return {code: n for code, n in totals if n != before.quantity(code) or code in touched}

    def _set_items(self, items: Sequence[ItemArguments], before: Basket) -> None:
        calls = (each for each in reversed(self._tools.results) if each.name == BASKET)
        result = next((each for each in calls if each.args.get("items") == items), None)
        if result is None:
            # `start_basket` has already opened the order that the goods are meant to join.
            has_orders = self._dialogue.shop.has_orders or self._placed.confirmed
            apart = {"new_order": True} if has_orders and not before.lines else {}
            self._tools.ask(BASKET, items=items, **apart)
        elif not baskets.has_saved_items(result):
            self._order.refused(result)

    def _options(self, before: Basket) -> list[str]:
        """Return the options that the basket had, and those that this turn has set."""
        calls = (result.args for result in self._tools.results if not result.failed)
        given = (each.get("options", ()) for args in calls for each in args.get("items", ()))
        return [*chain(*(line.options for line in before.lines), *given)]

    @property
    def _has_changed(self) -> bool:
        return baskets.last_change(self._tools.results) > 0

    # -- delivery and the bill -------------------------------------------------------------------

    def _check_out(
        self,
        basket: Basket,
        place: Destination | None,
        note: str,
        *,
        is_settled: bool,
        is_same: bool,
    ) -> None:
        """Show the recap as soon as the destination is known.

        While items are unresolved (not ``is_settled``), only the basket is shown. ``is_same`` means
        that the customer restated its contents, which also shows it.
        """
        actions = self._collector.actions
        agrees = self._collector.agrees and not self._collector.only_thanks
        wants_checkout = (
            bool({OrderAction.CHECK_OUT, OrderAction.PAY} & actions)
            or agrees
            or bool(self._dialogue.payment and not self._has_changed)
            or read(self._dialogue.texts[-1]).text == "sudah"
        )
        wanted = place or (None if basket.delivery else places.earlier_destination(self._dialogue))
        if not is_settled or self._order.closes:
            if self._has_changed:
                self._show("basket")
        elif not (self._has_changed or place or wants_checkout or note or is_same):
            if OrderAction.BASKET in actions:
                self._show("so_far")
        elif wanted or basket.delivery or (note and not self._has_changed):
            self._quote(wanted, note)
        elif wants_checkout and self._dialogue.asked.delivery:
            self._order.say("assume_pick_up")
            self._quote(Destination("pick_up"), note)
        else:
            self._show("basket" if self._has_changed else "so_far")
            self._order.ask("delivery" if wants_checkout else "more_or_delivery")

    def _show(self, key: str) -> None:
        """Show the basket from the newest result that contains it."""
        self._order.say(key)
        results = self._tools.results
        shown = [
            each for each in results if baskets.basket_of(each) or baskets.has_saved_items(each)
        ]
        if shown and shown[-1].failed:  # its block is sent, though the error does not name it
            shown.append(baskets.expected(results, Call(BASKET, {})))
        self._order.block(shown[-1] if shown else None)

    def _quote(self, wanted: Destination | None, note: str, **args: Any) -> None:
        if wanted is not None:
            args["delivery"] = wanted.method
            if wanted.is_known and delivery.was_offered_last_address(self._dialogue):
                args["delivery"] = "last_address"
            if wanted.address:
                args["address"] = wanted.address
        if note:
            args["note"] = note
        if payment := self._dialogue.payment or self._dialogue.earlier_payment:
            args["payment"] = payment
        if wanted is not None and (courier := delivery.named_courier(self._dialogue)):
            args["courier"] = courier
        quote = baskets.find_recap(self._tools.results, args)
        if quote is None:
            raise MissingCalls([Call(BASKET, args)])
        if quote.error == "not_their_words" and note:
            self._order.say("note_refused")
            self._quote(wanted, "")
        elif quote.failed or "needs" in quote.data:
            self._not_quoted(quote, wanted)
        else:
            self._order.block(quote)
            self._order.closes = True

    def _not_quoted(self, quote: Result, wanted: Destination | None) -> None:
        if quote.block:  # the platform has worded the question
            self._order.block(quote)
            self._order.closes = True
            return
        if quote.error != "order_incomplete":
            self._order.refused(quote)
            return
        if wanted is not None and wanted.is_known and (address := self._placed.last_address()):
            self._quote(Destination("shipping", address), "")
            return
        if self._has_changed:
            self._show("basket")
        is_address = quote.details.get("missing") == "address" or wanted is not None
        self._order.ask("address" if is_address else "delivery")


def order_note(
    dialogue: Dialogue,
    saved: str,
    options: Sequence[str],
    names: Iterable[str],
) -> str:
    """Add the notes given since the order began to the saved one; empty if there is nothing new.

    A wish that was not understood is kept too, unless it is about a product in ``names``.
    """
    since = list(takewhile(lambda each: not each.ends_order, reversed(dialogue.past)))[::-1]
    messages = (*(message for each in since for message in each.incoming), *dialogue.incoming)
    given = [each.purchase for each in dropwhile(_is_before_order, messages)]
    shown = (name for each in since for name in (*each.names, *each.lines))
    known = {word for name in (*names, *shown, "kode voucher") for word in words_of(name)}
    wishes = (
        wish
        for each in given
        for wish in each.wishes
        if not any(contains_word(known, bare(word)) for word in words_of(wish))
    )
    notes = dict.fromkeys((*(note for each in given for note in each.notes), *wishes))
    new = [note for note in without_options(notes, options) if note.lower() not in saved.lower()]
    return "; ".join(filter(None, (saved, *new)))[-_MAX_NOTE_LENGTH:] if new else ""


def _is_before_order(message: ParsedMessage) -> bool:
    """Check that a message names no product, and notes at most a time."""
    return not message.purchase.mentions and all(map(read_times, message.purchase.notes))
