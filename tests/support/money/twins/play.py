"""Two owners who take the same true steps. One of them also makes mistakes, and undoes them."""

import asyncio
import random
from collections import Counter

from ai_platform.audit import bank_lines
from tests.support.gateway.corrections import audit_books
from tests.support.money.twins.choices import Choices
from tests.support.money.twins.shop import Event

_WEIGHTS = {
    "decline_change": 0,
    "answer_unpaid": 0,
    "ignore_proof": 0,
    "set_on_hand": 0,
    "chat_shows_old_sale": 0,
    "counter_sale": 3,
    "typed_order": 4,
    "chat_shows_sale": 3,
    "chat_shows_purchases": 2,
    "record_card": 4,
    "pay": 2,
    "instalment": 2,
    "answer_difference": 2,
    "pay_debts": 3,
    "ship": 2,
}
"""How much likelier than others these true steps are.

The first three book nothing. REST's ``on_hand`` depends on the books, so it is no fact to share.
An old sale is only for a shop that has no history yet.
"""
_DELAYS = (0, 0, 1, 3, 6, 12, 25)
"""After how many true steps she may notice a mistake."""
_MAX_ATTEMPTS = 30


class Twins:
    """``counts`` says what happened, and ``erred`` which kinds of step the mistakes had."""

    def __init__(self, careful, erring, seed, delays=_DELAYS):
        self.careful = careful
        self.erring = erring
        self.delays = delays
        self.weights = dict(_WEIGHTS)
        self.rng = random.Random(seed)
        self.counts = Counter()
        self.erred = Counter()
        self.log = []
        self._tried = Counter()
        self._mistakes = {}
        """Each standing mistake's outcome, with the true step after which she notices it."""
        self._true = {}
        """Each true tap's outcome in the erring shop, by its activity."""

    async def play(self, steps, *, every=5, until=lambda: False):
        """Make a mistake at ``every`` step, undo all of them, and compare and audit the shops."""
        try:
            for step in range(1, steps + 1):
                if step % every == 0:
                    await self._err()
                await self.true_step()
                if until():
                    break
            await self._correct(list(self._mistakes))
            await self._compare()
            assert await self.erring.shown_balances() == await self.careful.shown_balances()
            for twin in (self.careful, self.erring):
                assert await audit_books(twin.db, twin.shop, bank_lines) == []
        except Exception as error:
            error.add_note("\n".join(self.log))
            raise

    async def undo(self, activity_id):
        """Tap Undo in the erring shop, and return the later activity that is in the way."""
        return await self.erring.undo(activity_id)

    async def meanwhile(self, tap, due):
        """Undo the mistakes that are ``due``, and take a true tap in the erring shop."""
        await self._correct(due)
        return await self.erring.take(tap)

    async def true_step(self, name=None):
        """Let both owners take the step of this name if they can, or else a random one."""
        choices = Choices(self.careful, self.rng).all()
        weights = [self.weights.get(name, 1) for name in choices]
        taps = name and await choices[name]()
        while not taps:
            [name] = self.rng.choices(list(choices), weights)
            taps = await choices[name]()

        for tap in taps:
            if isinstance(tap, Event):
                self.log.append(f"event {tap}")
                await tap.happen(self.careful)
                await tap.happen(self.erring)
                continue
            expected = await self.careful.take(tap)
            if expected.refusal:
                self.counts[f"refused {name}: {expected.refusal[:110]}"] += 1
                return
            now = self.counts["true taps"]
            due = [mistake for mistake, at in self._mistakes.items() if at <= now]
            await self._follow(expected, await self.meanwhile(tap, due))
            await self._correct([mistake for mistake in due if mistake in self._mistakes])
            self.counts["true taps"] += 1
            if due and not self._mistakes:
                await self._compare()

    async def _follow(self, expected, outcome):
        """Get a true tap's outcome in the erring shop.

        She notices a refusal, or a confirmation with other steps or amounts than the true ones.
        Money pays the debts that she saw, so during an undo she also checks which those were.
        She then takes that tap back, undoes her mistakes, and taps again.
        """
        self.log.append(f"true  {expected.tap} -> {outcome.steps or outcome.refusal}")
        is_misdirected = outcome.has_raced and outcome.paid_orders != expected.paid_orders
        if (outcome.steps != expected.steps or is_misdirected) and self._mistakes:
            self.counts["noticed"] += 1
            if outcome.activity_id:
                self._mistakes[outcome] = 0
            await self._correct(list(reversed(self._mistakes)))
            return await self._follow(expected, await self.erring.take(expected.tap))
        assert outcome.steps == expected.steps, f"the twins differ at {expected.tap}"
        self._true[outcome.activity_id] = outcome
        return None

    async def _err(self):
        """Make one of the mistakes that the shop offers now, the rarest so far first."""
        choices = Choices(self.erring, self.rng).all()
        names = self.rng.sample(list(choices), len(choices))
        for name in sorted(names, key=self._tried.__getitem__):
            taps = await choices[name]() or []
            if any(isinstance(tap, Event) for tap in taps):
                continue
            for tap in taps:
                outcome = await self.erring.take(tap)
                if outcome.refusal:
                    self.counts[f"refused {name}: {outcome.refusal[:110]}"] += 1
                    break
                self.log.append(f"WRONG {tap} -> {outcome.steps}")
                self.counts["mistakes"] += 1
                self.erred.update(kind for kind, *_ in outcome.steps)
                self._mistakes[outcome] = self.counts["true taps"] + self.rng.choice(self.delays)
            if any(mistake.tap in taps for mistake in self._mistakes):
                self._tried[name] += 1
                return

    async def _correct(self, mistakes):
        """Undo mistakes, and take the true taps again that had to be undone for that."""
        again = []
        for mistake in mistakes:
            await self._take_back(mistake, again)
        for outcome in sorted(again, key=lambda each: each.activity_id):
            self.counts["true taps repeated"] += 1
            await self._follow(outcome, await self.erring.take(outcome.tap))

    async def _take_back(self, outcome, again, waiting=()):
        """Undo a tap, after each later one that the console leads to."""
        assert outcome not in waiting, "two steps are in each other's way"
        is_true = outcome.activity_id in self._true
        for _ in range(_MAX_ATTEMPTS):
            self.log.append(f"undo  #{outcome.tap.number}")
            before = await self.erring.standing_activities() if is_true else set()
            later_id = await self.undo(outcome.activity_id)
            if later_id is None:
                break
            known = self._true | {mistake.activity_id: mistake for mistake in self._mistakes}
            assert later_id in known, "the step in the way does not stand"
            self.counts[f"later_step: {'true' if later_id in self._true else 'mistake'}"] += 1
            await self._take_back(known[later_id], again, (*waiting, outcome))
        else:
            raise AssertionError("a later step stays in the way")

        self._mistakes.pop(outcome, None)
        if is_true:  # a voided sale takes its payments along
            undone = before - await self.erring.standing_activities() | {outcome.activity_id}
            again += [self._true.pop(key) for key in undone if key in self._true]

    async def _compare(self):
        self.counts["comparisons"] += 1
        careful, erring = await asyncio.gather(self.careful.books(), self.erring.books())
        differences = {
            name: (careful.get(name), erring.get(name))
            for name in careful | erring
            if careful.get(name) != erring.get(name)
            # Such a card closes only while she owes nothing, and a mistake may have been a debt.
            and (name in careful or not name.startswith("open for a paid order"))
        }
        assert not differences, f"the books differ: {differences}"


class RacingTwins(Twins):
    """Both members tap Undo for each mistake that is due, while one of them takes a true step."""

    async def meanwhile(self, tap, due):
        if not due:
            return await self.erring.take(tap)
        self.log.append(f"race  {[mistake.tap.number for mistake in due]}")
        self.counts["races"] += 1
        undos = [
            self._soon(self.erring.undo(mistake.activity_id, member))
            for mistake in due
            for member in (0, 1)
        ]
        outcome, *_ = await asyncio.gather(self._soon(self.erring.send(tap)), *undos)
        outcome.has_raced = True
        await self.erring.follow_orders()
        return outcome

    def _soon(self, request):
        async def after(seconds):
            await asyncio.sleep(seconds)
            return await request

        return after(self.rng.uniform(0, 0.02))
