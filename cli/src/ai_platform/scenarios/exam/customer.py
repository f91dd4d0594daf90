"""The customer of a selling chat."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Final, NamedTuple
from uuid import UUID

from ai_platform.scenarios.exam.cases import SellingCase, WantedOrder, Wish
from ai_platform.scenarios.exam.facts import ChatFacts, SeenOrder, Topic

NAME: Final = "Sari"
_SPARE_TURNS: Final = 4
"""Her patience for one wish, beyond its own messages."""


class _Phrases(NamedTuple):
    yes: str
    restates: str
    corrects: str
    gives_up: str


_PHRASES: Final = {
    "id": _Phrases(
        yes="ya",
        restates=f"{{}}. Itu saja, atas nama {NAME}.",
        corrects="Bukan begitu. Yang benar: {}",
        gives_up="Masih salah. Yang itu jangan diproses.",
    ),
    "en": _Phrases(
        yes="yes",
        restates=f"{{}}. That is all, and my name is {NAME}.",
        corrects="No, that is not right. What I want: {}",
        gives_up="That is still wrong. Do not place that one.",
    ),
}


@dataclass(slots=True)
class Customer:
    """Pursues a case's wishes in turn. She reads stored facts, and never the shop's words.

    For each wish, the first rule that applies gives her next message:

    1. The last recap is what she wants: she hesitates once if the case says so, and else agrees.
    2. She has messages left: she sends the next.
    3. The last recap is wrong: she corrects it, and declines it when her patience ends.
    4. No recap has come: she restates her wish and says yes to the answer, by turns. She says no
       yes if she means to hesitate, or if she is asked to cancel an order that she wants.

    A wish ends when her orders are as she wants them. If they are so from its start, as with mere
    questions, she only sends its messages. She leaves when her patience ends, when staff have the
    chat, or when an order is placed whose recap she has not agreed to.

    A wish's messages hold all that its order needs. So she only repeats herself whenever she
    corrects or restates it, or agrees to the same goods for no more money once more.
    """

    case: SellingCase
    language: str
    facts: ChatFacts = field(default_factory=ChatFacts)
    """The player renews them after each of her messages."""
    wanted: WantedOrder | None = None
    """The order that should exist, by what she has written so far."""
    agreed: set[UUID] = field(default_factory=set)
    """The orders whose recap she has agreed to."""
    last_agreed: SeenOrder | None = None
    """The recap of her latest yes."""
    repeats: list[Topic] = field(default_factory=list)
    """One entry for each time that she had to say something again."""
    relies_on_shop: bool = False
    """True if she has reason to think that the shop does what she last asked for."""
    is_finished: bool = False
    """True once she has been through all of her wishes."""
    was_ignored: bool = False
    """True if a question of hers got no reply."""

    @property
    def unagreed_orders(self) -> list[SeenOrder]:
        return [each for each in self.facts.placed if each.id not in self.agreed]

    def messages(self) -> Iterator[str]:
        """Yield her messages, one for each turn."""
        for wish in self.case.wishes:
            self.is_finished = False
            self.wanted = wish.outcome
            self.relies_on_shop = wish.buys or bool(self.facts.orders)
            for message in self._pursue(wish):
                if self.facts.is_with_staff:
                    return
                yield message
                self.was_ignored |= "?" in message and not self.facts.was_answered
                if self.unagreed_orders:
                    return
            if not self.is_finished:
                return

    def _pursue(self, wish: Wish) -> Iterator[str]:
        if self.facts.has_only(wish.wants):
            yield from wish.says
            self.is_finished = True
            return

        phrases = _PHRASES[self.language]
        whole_wish = wish.restates or wish.says[-1]
        unsaid = list(wish.says)
        answers = [each for each in (wish.hesitates, wish.agrees) if each]
        recap: SeenOrder | None = None
        has_restated = False

        for _ in range(len(unsaid) + len(answers) + _SPARE_TURNS):
            if recap and recap.matches(wish.wants):
                unsaid.clear()
                answer = answers.pop(0) if answers else phrases.yes
                if answer != wish.hesitates:
                    self._agree(recap)
                yield answer
            elif unsaid:
                yield unsaid.pop(0)
            elif recap:
                self.repeats.append(self._lacking(wish))
                yield phrases.corrects.format(whole_wish)
            elif self._says_yes(wish, has_restated=has_restated):
                has_restated = False
                yield phrases.yes
            else:
                has_restated = True
                self.repeats.append(self._lacking(wish))
                yield phrases.restates.format(whole_wish) if wish.wants else whole_wish

            recap = (self.facts.recap or recap) if wish.wants else None
            if not unsaid and wish.hesitates not in answers and self.facts.has_only(wish.outcome):
                self.is_finished = True
                return

        if recap and not recap.matches(wish.wants):
            self.relies_on_shop = False
            yield phrases.gives_up
        elif recap and recap.id not in self.agreed:  # it came too late for her
            self.relies_on_shop = False

    def _agree(self, recap: SeenOrder) -> None:
        last = self.last_agreed
        is_placed = any(each.id == recap.id for each in self.facts.placed)
        is_asked = self.facts.recap is not None or not is_placed
        if is_asked and last and last.lines == recap.lines and last.covers(recap):
            self.repeats.append(Topic.YES)
        self.agreed.add(recap.id)
        self.last_agreed = recap

    def _lacking(self, wish: Wish) -> Topic:
        """Return what the shop has not taken from her messages."""
        if self.facts.asks_for_region:
            return Topic.DISTRICT
        if wish.wants is None:
            return Topic.OTHER
        stored = self.facts.basket or next(reversed(self.facts.orders), None)
        return (stored.difference(wish.wants) or Topic.OTHER) if stored else Topic.GOODS

    def _says_yes(self, wish: Wish, *, has_restated: bool) -> bool:
        if self.facts.asks_to_cancel:
            return wish.wants is None
        return has_restated and not wish.hesitates
