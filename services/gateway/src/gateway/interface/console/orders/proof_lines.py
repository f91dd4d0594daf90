"""The bank lines that may match a payment proof."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final

from commerce_agent.application.queries.bank_line_queries import BankLineFilter
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import PaymentMethod
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.view import View
from shared.kernel.money import Money

_MAX_LINES: Final = 3


@dataclass(frozen=True, slots=True, kw_only=True)
class ProofLines:
    """The unexplained credits that may be a proof's money."""

    lines: Sequence[BankLine] = ()
    older: Sequence[BankLine] = ()
    """Those of the lines that came before the order."""
    chosen: BankLine | None = None
    """The line that fills the form in."""
    account_name: str = ""
    """The account of the chosen line."""
    newest: BankLine | None = None
    """If no line fits, the shop's newest, which shows how far the bank has been read."""


async def find_proof_lines(
    view: View, order: Order, *, read_amount: Money | None, shared_with: Sequence[OrderId]
) -> ProofLines:
    """Find nothing for a member who may not read the bank."""
    if not view.caller.may(Scope.BANK_READ) or order.is_test:
        return ProofLines()
    tenant_id = view.tenant_id
    if shared_with:
        sums = await view.services.bank_lines.lines_for_orders(tenant_id, [order.id, *shared_with])
        if sums:
            return ProofLines(lines=sums[:_MAX_LINES])

    claimed = read_amount or (order.due_now if order.due_now.amount else order.total)
    likely = await view.services.bank_lines.lines_for_orders(tenant_id, [order.id])
    found = {line.id: line for line in (*likely, *await _of_amount(view, order, claimed))}
    if not found:
        return ProofLines(newest=await _newest(view, order))

    lines = sorted(found.values(), key=lambda line: line.money != claimed)[:_MAX_LINES]
    older = [line for line in lines if _is_older(view, line, order)]
    newer = [line for line in lines if line not in older]
    fitting = [line for line in newer if line.money == claimed]
    if not fitting and read_amount is None and not shared_with:
        certain = await view.services.bank_lines.lines_for_orders(
            tenant_id, [order.id], if_certain=True
        )
        fitting = [line for line in newer if line.id in {each.id for each in certain}]
    if len(fitting) != 1:
        return ProofLines(lines=lines, older=older)

    chosen = fitting[0]
    accounts = await view.services.money_accounts.accounts(tenant_id)
    name = next(account.name for account in accounts if account.id == chosen.account_id)
    return ProofLines(lines=lines, older=older, chosen=chosen, account_name=name)


async def _of_amount(view: View, order: Order, amount: Money) -> list[BankLine]:
    """Find the claimed amount also if it does not settle the order, such as a part payment."""
    if order.confirmed_at is None:
        return []
    first_day = order.confirmed_at.date() - timedelta(days=1)
    which = BankLineFilter(amount=amount.amount, is_explained=False, first_day=first_day)
    page = await view.services.bank_line_queries.list(view.tenant_id, which, limit=_MAX_LINES)
    transfers = [line for line in page.data if line.origin is None]
    return await view.services.bank_lines.without_other_names(
        view.tenant_id, transfers, order.customer_id
    )


async def _newest(view: View, order: Order) -> BankLine | None:
    if order.payment_method is PaymentMethod.QRIS:  # it reaches the bank in a day's sum
        return None
    page = await view.services.bank_line_queries.list(view.tenant_id, BankLineFilter(), limit=1)
    return next(iter(page.data), None)


def _is_older(view: View, line: BankLine, order: Order) -> bool:
    if order.confirmed_at is None or line.day is None:
        return False
    if line.booked_at is not None:
        return line.booked_at < order.confirmed_at
    return line.day < order.confirmed_at.astimezone(view.zone).date()
