"""Works out a variant's costs again from its history, after an entry was undone or came late."""

from collections import deque
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import Enum, auto
from typing import NamedTuple
from uuid import UUID

from commerce_agent.domain.services.catalogue.average_cost import (
    average_cost,
    average_with_found,
    costs_when_taken_again,
)
from shared.kernel.exact import Exact, nearest
from shared.kernel.money import divide_half_up


class EntryKind(Enum):
    DELIVERY = auto()
    COUNT = auto()
    ADJUSTMENT = auto()
    """Any other change of the stock that keeps its cost, such as a sale elsewhere."""
    LOSS = auto()
    """The count with this id is recorded as a stocktake. It moves no units itself."""
    COST_SET = auto()
    TAKEN = auto()
    GIVEN_BACK = auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    kind: EntryKind
    at: datetime
    id: UUID
    units: Exact = 0
    """The change of the available units."""
    cost: Exact | None = None
    holder: UUID | None = None
    """The order or the return that takes the units or gives them back."""
    kept: Exact | None = None
    """Of the units that an order takes, those that it had before; ``None`` the first time."""

    @property
    def moved(self) -> Exact:
        return 0 if self.kind is EntryKind.LOSS else self.units


class Loss(NamedTuple):
    """Lost units and their whole cost. Found ones are negative."""

    units: Exact = 0
    cost: int = 0

    def plus(self, other: Loss) -> Loss:
        return Loss(self.units + other.units, self.cost + other.cost)

    def minus(self, other: Loss) -> Loss:
        return Loss(self.units - other.units, self.cost - other.cost)


class CostChange(NamedTuple):
    entry: Entry
    before: Exact | None
    after: Exact | None


@dataclass(slots=True, kw_only=True)
class CostReplay:
    """A variant's stock at some moment, which `play` brings up to date. Costs are of one step."""

    steps: int
    available: Exact
    cost: Exact | None
    still_lost: Loss = field(default_factory=Loss)
    holder_costs: dict[UUID, Exact | None] = field(default_factory=dict)
    losses: dict[UUID, Loss] = field(default_factory=dict)
    """By the id of their count."""
    changes: list[CostChange] = field(default_factory=list)

    def play(self, entries: Iterable[Entry]) -> None:
        """Apply entries in the order of their time.

        Goods cannot be sold before they arrive. If an order takes more than there is, the next
        delivery was entered late and comes first, unless a count shows that the stock was wrong.
        """
        waiting = deque(sorted(entries, key=lambda entry: (entry.at, entry.id)))
        while waiting:
            entry = waiting.popleft()
            is_short = entry.kind is EntryKind.TAKEN and self.available < -entry.units
            if is_short and entry.units and (delivery := _next_delivery(waiting)):
                waiting.remove(delivery)
                waiting.extendleft([entry, replace(delivery, at=entry.at)])
                continue

            before = self.cost
            self._value(entry)
            self.available += entry.moved
            if self.cost != before or entry.kind is EntryKind.COST_SET:
                self.changes.append(CostChange(entry, before, self.cost))

    def _value(self, entry: Entry) -> None:
        match entry.kind:
            case EntryKind.COST_SET:
                self.cost = entry.cost
            case EntryKind.DELIVERY if entry.cost is not None:
                self._add(entry.units, entry.cost)
            case EntryKind.LOSS:
                self._record_loss(entry)
            case EntryKind.TAKEN:
                self._take(entry)
            case EntryKind.GIVEN_BACK:
                assert entry.holder is not None
                own = self.holder_costs.get(entry.holder, entry.cost)
                if own is not None and self.cost not in (None, own):
                    self._add(entry.units, own)

    def _add(self, units: Exact, cost: Exact) -> None:
        self.cost = average_cost(
            self.available, self.cost, added=units, added_cost=cost, steps=self.steps
        )

    def _take(self, entry: Entry) -> None:
        assert entry.holder is not None
        own = self.holder_costs.get(entry.holder)
        if own is None or entry.kept is None:
            own = self.cost
        elif entry.units and self.cost is not None and self.cost != own:
            self.cost, own = costs_when_taken_again(
                self.available,
                self.cost,
                own,
                units=-entry.units,
                kept=entry.kept,
                steps=self.steps,
            )
        self.holder_costs[entry.holder] = own

    def _record_loss(self, entry: Entry) -> None:
        loss = loss_of(-entry.units, self.cost, self.still_lost)
        self.losses[entry.id] = loss
        self.still_lost = self.still_lost.plus(loss)
        self.cost = average_with_found(
            self.available, self.cost, found=-loss.units, value=-loss.cost, steps=self.steps
        )


def loss_of(missing: Exact, cost: Exact | None, still_lost: Loss) -> Loss:
    """Value a stocktake. Only lost units can be found, at the cost of their loss."""
    if missing >= 0:
        return Loss(missing, nearest(missing * (cost or 0)))
    found = min(-missing, still_lost.units)
    if found <= 0:
        return Loss()
    return Loss(-found, -divide_half_up(still_lost.cost * found, still_lost.units))


def _next_delivery(entries: Iterable[Entry]) -> Entry | None:
    for entry in entries:
        if entry.kind is EntryKind.COUNT:
            return None
        if entry.kind is EntryKind.DELIVERY:
            return entry
    return None
