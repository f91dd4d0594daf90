"""Stories that take turns on a moved clock."""

import heapq
from datetime import datetime, time, timedelta
from itertools import count

from shared.kernel import clock
from tests.support.bank import fake_moota


class Timeline:
    def __init__(self, store, rng, monkeypatch):
        self.store = store
        self.must = store.api.must
        self.rng = rng
        tomorrow = datetime.now(fake_moota.WIB) + timedelta(days=1)
        self.start = datetime.combine(tomorrow, time(), fake_moota.WIB)
        self.now = self.start
        self.steps = []
        self._due = []
        self._numbers = count(1)
        wall_clock = type("WallClock", (datetime,), {"now": lambda zone: self.now.astimezone(zone)})
        monkeypatch.setattr(clock, "datetime", wall_clock)
        monkeypatch.setattr(fake_moota, "datetime", wall_clock)

    async def open(self):
        stay_signed_in = "UPDATE login_sessions SET ends_at = $1, seen_at = $1"
        await self.store.db.execute(stay_signed_in, self.start + timedelta(days=60))
        await self._move_to(self.start)

    def log(self, text):
        self.steps.append(f"{self.now:%d %H:%M} {text}")

    def plan(self, at, story):
        """Begin a story at a time. It is an async generator of the pauses between its steps."""
        heapq.heappush(self._due, (at, next(self._numbers), story))

    async def play(self):
        """Take all steps in the order of their times."""
        while self._due:
            at, _, story = heapq.heappop(self._due)
            await self._pass_time(at)
            pause = await anext(story, None)
            if pause is not None:
                self.plan(at + pause, story)

    async def _pass_time(self, until):
        await self._move_to(until)

    async def _move_to(self, at):
        self.now = max(at, self.now)
        # The database's clock runs on: what is recorded at one moment counts as one receipt.
        await self.store.db.jump((self.now - datetime.now(fake_moota.WIB)).total_seconds())
