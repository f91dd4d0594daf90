"""The list of an order's refunds and credits. `refund_shares` works out their shares."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from commerce_agent.domain.entities.orders.state import OrderState
from commerce_agent.domain.value_objects.ids import LineId, RefundId, ReturnId
from commerce_agent.domain.value_objects.pricing import Refund, Refunds, Share
from shared.kernel.exact import Exact


class RefundBook(OrderState):
    """The part of `Order` that changes ``refunds``, and no other field."""

    def request_refund(self, shares: Sequence[Share], *, restock: bool | None) -> None:
        """Note what the requested refund is for, until it has been paid out."""
        asked = {share.item: share.quantity for share in shares if share.quantity}
        self.refunds = replace(self.refunds, asked=asked, owed=tuple(shares), restock=restock)

    def decide_restock(self, *, restock: bool) -> None:
        """Say whether the units of the requested refund return to stock."""
        self.refunds = replace(self.refunds, restock=restock)

    def classify_refund(self, *, is_outside_returns: bool) -> None:
        """Say whether the requested refund is known to pay for no return."""
        self.refunds = replace(self.refunds, is_outside_returns=is_outside_returns)

    def keep_refund_owed(self, owed: Sequence[Share]) -> None:
        """Leave the requested refund open for the shares that are not yet paid out."""
        self.refunds = replace(self.refunds, owed=tuple(owed))

    def close_refund_request(self) -> None:
        self.refunds = Refunds(done=self.refunds.done, undone=self.refunds.undone)

    def add_refunds(self, *entries: Refund) -> None:
        """List completed refunds, exchanges or credits."""
        self.refunds = replace(self.refunds, done=(*self.refunds.done, *entries))

    def take_out_refunds(self) -> tuple[Refund, ...]:
        """Remove the request and the completed refunds, and return those to be added again."""
        done = self.refunds.done
        self.refunds = Refunds(undone=self.refunds.undone)
        return done

    def undo_refund(self, refund_id: RefundId, *, at: datetime) -> list[Refund]:
        """List the entries of a refund as reversed, and return them."""
        undone = [entry for entry in self.refunds.done if entry.id == refund_id]
        self.refunds = self.refunds.without(undone, at=at)
        return undone

    def undo_exchange(self, amount: int, units: Mapping[LineId, Exact], *, at: datetime) -> None:
        """List an exchange that took this much money as reversed: the last of these ``units``."""
        exchanges = [e for e in self.refunds.done if e.is_exchange and e.amount == amount]
        by_item = {str(n): units[e.id] for n, e in enumerate(self.lines, 1) if units.get(e.id)}
        exchanges.sort(key=lambda e: {s.item: s.units for s in e.shares if s.units} == by_item)
        self.refunds = self.refunds.without(exchanges[-1:], at=at)

    def drop_credits_of(self, return_ids: Collection[ReturnId]) -> None:
        done = tuple(entry for entry in self.refunds.done if entry.return_id not in return_ids)
        self.refunds = replace(self.refunds, done=done)

    def give_up_credits(self, uncredited: OrderState) -> None:
        """Take the list of a copy that has no provisional credits, because all is being paid."""
        self.refunds = uncredited.refunds

    def turn_credit_into_exchange(self, credit: Refund) -> None:
        exchange = replace(credit, is_credit=False, is_exchange=True, return_id=None)
        done = tuple(exchange if entry is credit else entry for entry in self.refunds.done)
        self.refunds = replace(self.refunds, done=done)
