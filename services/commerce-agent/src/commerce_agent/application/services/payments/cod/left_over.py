"""Compares a remittance, which is recorded on orders, with what payouts have left over.

That money has arrived but pays no parcel yet, so the courier owes less than its parcels hold.
"""

from collections import Counter
from collections.abc import Sequence

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.payments.courier_payout import PayoutTooHigh
from commerce_agent.domain.services.payments.near_amounts import Claim
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from shared.kernel.errors import Detail
from shared.kernel.money import Money


async def require_held(uow: UnitOfWork, claims: Sequence[Claim], paid: Money) -> None:
    """Lock the orders' couriers, and raise `PayoutTooHigh` if one has paid this money already.

    ``paid`` includes the fee. The caller holds the orders' locks.
    """
    for courier_id, remitted in sorted(_by_courier(claims, paid.amount).items()):
        courier = await uow.money_accounts.lock(courier_id)
        position = await uow.courier_payouts.position(courier_id)
        held = max(position.balance, 0)
        if remitted > held:
            message = Detail(
                "%(courier)s has already sent %(ahead)s that pays no parcel yet, and holds only"
                " %(held)s. Record new money as a courier's payout.",
                courier=courier.name,
                ahead=format_money(Money(position.paid_ahead, paid.currency), "en"),
                held=format_money(Money(held, paid.currency), "en"),
            )
            raise PayoutTooHigh(message, held=held)


def _by_courier(claims: Sequence[Claim], paid: int) -> Counter[MoneyAccountId]:
    left = paid
    remitted = Counter[MoneyAccountId]()
    for order, claim in claims:
        share = min((claim or order.outstanding).amount, left)
        left -= share
        if order.courier_account_id is not None:
            remitted[order.courier_account_id] += min(share, order.courier_holds)
    return +remitted
