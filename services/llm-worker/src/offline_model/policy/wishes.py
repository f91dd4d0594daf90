"""A turn's basket changes, interpreted in the light of what the shop has asked and shown."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from offline_model.dialogue import Dialogue
from offline_model.parsing.changes import Change, Kind
from offline_model.parsing.intents import Intent
from offline_model.parsing.items import Item, read_items, tells_kind
from offline_model.parsing.messages import Understood
from offline_model.parsing.normalise import read
from offline_model.parsing.phrases import is_yes
from offline_model.parsing.sentences import (
    is_question,
    plain,
    sentences,
)
from offline_model.parsing.steps import Step
from offline_model.policy.kinds import kinds_of
from offline_model.policy.meaning import Meaning
from offline_model.policy.names import item_named
from offline_model.policy.open_questions import (
    OpenQuestions,
    chosen_option,
)
from offline_model.policy.products import lowest_price
from offline_model.policy.shelf import says_name
from offline_model.policy.topic import joined

_ANY = re.compile(r"\b(?:terserah|bebas|yang mana (?:aja|saja)|apa (?:aja|saja)|whichever|any)\b")
_TAKES = frozenset(["mau", "ambil", "pesan", "beli", "boleh", "want", "take", "have"])
"""A yes with one of these buys the one thing that was shown."""


_THAT_TOO: Final = Change(Kind.ADD, Item(), is_more=True)
_LEAST_OFFER: Final = 10
_MANY: Final = 100
"""Nobody takes so many of what is not cheap without a word of what they are."""
_CHEAP: Final = 20_000


class Wishes:
    """Reads a dialogue's unanswered messages. Raises `Missing` if a look-up is still needed."""

    def __init__(
        self, dialogue: Dialogue, meaning: Meaning, questions: OpenQuestions, *, has_basket: bool
    ) -> None:
        self._dialogue = dialogue
        self._meaning = meaning
        self._questions = questions
        self._has_basket = has_basket
        self._asked = dialogue.asked
        self.steps = {step for heard in dialogue.heard for step in heard.purchase.steps}
        self.agrees = any(heard.has(Intent.YES) for heard in dialogue.heard)
        self.only_thanks = not self._asked.recap and all(
            heard.has(Intent.THANKS) for heard in dialogue.heard
        )
        """ "Oke makasih" after anything but a recap ends the chat; it does not order."""
        if self.agrees and self._asked.cancel:
            self.steps.add(Step.CANCEL)
        self.bargains = False
        """They have named a price of their own."""
        self.answers: set[int] = set()
        """Messages that only name what was asked for: nothing else is to be said to them."""

    @property
    def gives_in(self) -> bool:
        """Whether they question the recap and then accept it: "kok mahal? ya udah, pesan"."""
        _, mark, rest = "\n".join(self._dialogue.texts).rpartition("?")
        first = next((sentence for sentence, _ in sentences(rest)), "")
        return self._asked.recap and bool(mark) and is_yes(read(first).text)

    def changes(self, addresses: dict[int, str]) -> list[Change]:
        """In the order they were said. ``addresses`` are messages that look like one; those that
        name what is sold are taken out of it."""
        found = [
            change
            for at, heard in enumerate(self._dialogue.heard)
            for change in self._of_message(at, heard, addresses)
            if not (self._is_offer(change) or self._points_nowhere(change))
        ]
        if found and all(change.is_more for change in found):
            return [*self._taken(), *found]  # "I'll take them, and the cleaner too"
        return found or [*self._agreed(), *self._taken()]

    def _points_nowhere(self, change: Change) -> bool:
        """Whether "tambahin deh" follows nothing that was shown or asked about."""
        return change == _THAT_TOO and not self._meaning.was_shown

    def _is_offer(self, change: Change) -> bool:
        """Whether "150 ya kak" is a price in thousands and no number of things."""
        item = change.item
        if not item.is_bare_number or item.counter or (item.quantity or 0) < _LEAST_OFFER:
            return False
        product = (
            self._meaning.catalogue.product(self._meaning.topics[0].name)
            if self._meaning.topics
            else None
        )
        price = lowest_price(product) if product is not None else 0
        offered = (item.quantity or 0) * 1_000
        begs = any(
            heard.has(Intent.PROMO)
            for heard in (*self._dialogue.earlier[-2:], *self._dialogue.heard)
        )
        is_many = (item.quantity or 0) >= _MANY and price > _CHEAP
        is_offer = price * 0.3 <= offered and (is_many or (begs and offered < price))
        self.bargains = self.bargains or is_offer
        return is_offer

    def _of_message(
        self, at: int, heard: Understood, addresses: dict[int, str]
    ) -> Iterator[Change]:
        bought = heard.purchase
        if at in addresses:
            named = [*(change.item for change in bought.changes), *bought.choice]
            if not any(item.words and self._meaning.is_sold(item) for item in named):
                self.answers.add(at)  # "merdeka 10" is no ten of anything
                return
            del addresses[at]
        counts = any(
            change.item.quantity or change.kind is Kind.REMOVE for change in bought.changes
        )
        option = (
            None
            if counts or len(bought.changes) > 1
            else self._questions.option_in(self._dialogue.texts[at])
        )
        if option is not None:
            self.answers.add(at)
            said = [*(change.item for change in bought.changes), *bought.choice][:1]
            yield Change(Kind.ADD, joined(said[0], option) if said else option)
            return
        if bought.changes:
            yield self._pointed(at, bought.changes[0])
            yield from (self._kind_of_asked(heard, change) for change in bought.changes[1:])
        elif self._is_answer(
            choice := self._sold_of(bought.choice),
            goes_on=self._is_listing(at) or Step.CHECK_OUT in bought.steps,
        ):
            self.answers.add(at)
            is_instead = "saja" in read(self._dialogue.texts[at]).words
            yield from (
                Change(
                    Kind.ADD,
                    item,
                    is_which=not bought.joins,
                    is_more=bought.joins or number > 0,
                    is_instead=is_instead,
                )
                for number, item in enumerate(choice)
            )

    def _sold_of(self, choice: Sequence[Item]) -> Sequence[Item]:
        """ "Suamiku kurusan, L aja": what comes last is meant, and talk before it names nothing."""
        is_told = len(choice) > 1 and self._meaning.is_sold(choice[-1])
        return [each for each in choice if self._meaning.is_sold(each)] if is_told else choice

    def _is_listing(self, at: int) -> bool:
        """Whether other bubbles of the burst want things: "tisu basah", "5", "popok", "2"."""
        others = (*self._dialogue.heard[:at], *self._dialogue.heard[at + 1 :])
        return any(heard.purchase.changes for heard in others)

    def _pointed(self, at: int, change: Change) -> Change:
        """ "Masker ada? 1 box aja" wants one of what was asked about just before."""
        if change.item.words:
            return self._kind_of_asked(self._dialogue.heard[at], change)
        if change.item.ordinal or any(
            heard.purchase.changes for heard in self._dialogue.heard[:at]
        ):
            return change
        for heard in reversed(self._dialogue.heard[: at + 1]):
            if (asked := heard.purchase.asked) is not None:
                if change.item.sizes:  # "yang 180 habis ya? 160 aja"
                    asked = replace(asked, sizes=())
                return replace(change, item=joined(asked, change.item))
        return change

    def _kind_of_asked(self, heard: Understood, change: Change) -> Change:
        """ "Caramel macchiato cocok ya? Yang regular aja" wants a regular one of that."""
        asked, item = heard.purchase.asked, change.item
        is_kind = bool(item.words) and all(map(tells_kind, item.words))
        is_kind = is_kind and (change.is_clear or len(heard.purchase.changes) == 1)
        if asked is None or not is_kind or not self._meaning.is_sold(asked):
            return change
        return replace(change, item=joined(asked, item))

    def _is_answer(self, choice: Sequence[Item], *, goes_on: bool) -> bool:
        """Whether things that are only named answer what the shop has asked, or go on with an
        order. Every one has to be something that is sold."""
        asked = self._asked
        if not choice:
            return False
        if any(chosen_option(which, item) for which in asked.which for item in choice):
            return True
        past = self._dialogue.past
        if self._meaning.was_shown and self._tell_kind(choice):
            return True  # "yang 30" of what comes in tens and thirties
        if past and past[-1].names and any(item.several for item in choice):
            return True  # "dua-duanya lah"
        wanted = bool(past and past[-1].names) and any(
            heard.has(Intent.ORDER) for heard in past[-1].heard
        )
        is_open = asked.delivery or asked.what or asked.gone or bool(asked.which) or wanted
        if not (is_open or goes_on or self._has_basket):
            return False
        return all(self._meaning.is_sold(item) for item in choice)

    def _tell_kind(self, choice: Sequence[Item]) -> bool:
        """Whether everything that is named is a kind of what was just shown."""
        product = self._meaning.shown
        return product is not None and all(
            kinds_of(product, item) and not says_name(product, item) for item in choice
        )

    def _agreed(self) -> Iterator[Change]:
        """What a yes, or going on, says to open questions: so few will do, the first size will."""
        is_same = any(_ANY.search(each) and not is_question(each) for each in self._dialogue.texts)
        places = [heard.purchase.destination for heard in self._dialogue.heard]
        goes_on = Step.CHECK_OUT in self.steps or (self._has_basket and any(places))
        if self.agrees or is_same or goes_on:
            for which in self._asked.which:
                if not which.are_products or len(which.options) == 1:
                    subject = "" if which.are_products else which.subject
                    item = item_named(f"{subject} {which.options[0]}")
                    yield Change(Kind.ADD, replace(item, quantity=which.quantity))
        takes = any(place is not None and place.is_guess for place in places)
        if self.agrees or takes:  # "ya udah, ambil semua"
            for name, left in (self._asked.fewer or {}).items():
                yield Change(Kind.SET, replace(item_named(name), quantity=left))

    def _taken(self) -> Iterator[Change]:
        """ "Saya ambil", "boleh, mau" and "ya itu pesan" buy what was shown."""
        if self._has_basket or self._asked.which or self._asked.fewer:
            return
        past = self._dialogue.past
        was_shown = bool(past) and len(past[-1].names) == 1
        messages = zip(self._dialogue.heard, self._dialogue.texts, strict=True)
        for at, (heard, text) in enumerate(messages):
            place, words = heard.purchase.destination, read(text).words
            agrees = heard.has(Intent.YES) or (heard.has(Intent.ORDER) and not is_question(text))
            takes = agrees and not _TAKES.isdisjoint(words)
            if not (takes or (place is not None and place.is_guess)):
                continue
            if was_shown:
                yield Change(Kind.ADD, Item(), is_of_all="semua" in words or "all" in words)
            elif past and len(asked := self._asked_about()) == len(past[-1].names) > 0:
                self.answers.add(at)
                yield from (Change(Kind.ADD, item) for item in asked)
            return

    def _asked_about(self) -> list[Item]:
        """What the customer named last, with how many of it."""
        count = len(self._dialogue.past[-1].heard) if self._dialogue.past else 0
        return [
            item
            for text in self._dialogue.earlier_texts[-count:]
            for sentence, _ in sentences(text)
            for item in read_items(plain(sentence).split())
            if item.words and self._meaning.is_sold(item)
        ]
