"""A shop's payment methods, and their part in an order's recap and confirmation."""

from dataclasses import dataclass, replace
from datetime import datetime

from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.channels.channel import was_made_by_setup
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import RecapOutdated
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.orders.price_terms import with_cash_terms, without_payment_terms
from commerce_agent.domain.services.payments.deposits import dues_of
from commerce_agent.domain.services.payments.rules import PaymentChoices, PaymentOffer, for_delivery
from commerce_agent.domain.services.payments.unique_codes import (
    MAY_STILL_BE_PAID,
    RECENTLY_PAID,
    Payable,
    UniqueCode,
    choose_code,
)
from commerce_agent.domain.services.pricing import (
    Bill,
    PriceTerms,
    deposit_of,
    price_on,
    total_before_payment,
)
from commerce_agent.domain.value_objects.payment_settings import BadPaymentSettings, PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod, PaymentProvider
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.media.shop import may_show


@dataclass(frozen=True, slots=True)
class PaymentSettingsService:
    """The settings that this service takes and returns have every method's reservation time."""

    uow: UnitOfWorkFactory

    async def get(self, tenant_id: TenantId) -> PaymentSettings:
        async with self.uow(tenant_id) as uow:
            return _with_all_holds(await uow.tenants.get(tenant_id))

    async def save(self, tenant_id: TenantId, settings: PaymentSettings) -> PaymentSettings:
        """Replace the settings, but for the deposit terms. They also apply to open baskets.

        Raises `UnknownPlace`, `AmbiguousPlace` for the COD area, and `BadPaymentSettings` for a
        QRIS image that is a chat's file or another shop's, and for rounding other than rupiah.
        """
        if settings.qris_image and not may_show(tenant_id, settings.qris_image):
            raise BadPaymentSettings("QRIS needs the image of your code.", field="qris_image")
        settings.cod.area.validate()
        holds = dict(settings.holds)
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            at = await uow.now()
            if settings.cash_rounding and tenant.currency != "IDR":
                raise BadPaymentSettings("Only rupiah totals are rounded.", field="cash_rounding")
            deposits = tenant.payment_settings.deposits
            link_hold = holds.pop(PaymentMethod.LINK, tenant.selling.hold)
            tenant.set_selling_rules(replace(tenant.selling, hold=link_hold), at=at)
            tenant.set_payment_settings(replace(settings, holds=holds, deposits=deposits), at=at)
            await uow.commit()
        return _with_all_holds(tenant)


def _with_all_holds(tenant: Tenant) -> PaymentSettings:
    return replace(tenant.payment_settings, holds={m: tenant.hold(m) for m in PaymentMethod})


async def with_payment_terms(
    uow: UnitOfWork, order: Order, terms: PriceTerms, *, at: datetime, by_staff: bool = False
) -> PriceTerms:
    """Settle the basket's payment method, and add its fee, rounding or unique amount to the terms.

    The basket keeps its method if that fits, and otherwise gets the shop's first that does.
    A deposit rules out cash and COD, unless staff choose them or the shop has nothing else; the
    order then has a deposit only if staff set one.

    Raises `PaymentMethodUnavailable` if none fits, and as `Order.bill` does.
    """
    tenant = await uow.tenants.get(order.tenant_id)
    if tenant.payment_settings.is_link_only:
        order.set_payment_method(None)
        return terms
    bill = order.bill(tenant.selling.shipping, terms)
    total = bill.total
    assert order.delivery is not None
    deposit = deposit_of(terms, order.lines, total.amount, order.adjustments)
    needs_deposit = deposit > 0 and not by_staff
    choices = await _choices(uow, order, total, needs_deposit=needs_deposit)
    method = choices.choose(for_delivery(order.payment_method, order.delivery))
    order.set_payment_method(method)
    if tenant.payment_settings.adds_unique_amount(method):
        code = await _free_code(uow, order, bill, at=at)
        return replace(terms, unique_amount=code.total, balance_code=code.on_balance)
    return with_cash_terms(terms, order, tenant.payment_settings)


async def with_corrected_payment(
    uow: UnitOfWork, order: Order, after: Order, *, at: datetime, by_staff: bool = False
) -> Order:
    """Do as `with_payment_terms` for the priced copy ``after``, which is then to be priced again.

    If the wanted method does not fit, the order's own comes first. That one keeps its terms.
    """
    assert order.delivery is not None
    assert after.delivery is not None
    settings = (await uow.tenants.get(order.tenant_id)).payment_settings
    if settings.is_link_only or after.payment_method is None:
        return replace(after, payment_method=order.payment_method)

    method = for_delivery(after.payment_method, after.delivery)
    total = _total_before_payment(after)
    has_grown = total.amount > _total_before_payment(order).amount
    has_moved = after.delivery.full_address != order.delivery.full_address
    rules = replace(after.terms.deposit, by_staff_only=after.adjustments.credit is not None)
    terms = replace(without_payment_terms(after.terms), deposit=rules)
    if method is not order.payment_method or has_grown or has_moved:
        deposit = deposit_of(terms, after.lines, total.amount, after.adjustments)
        needs_deposit = deposit > order.paid and not by_staff
        choices = await _choices(uow, after, total, needs_deposit=needs_deposit)
        own = for_delivery(order.payment_method, after.delivery)
        method = choices.choose(method if method in choices.available else own)
    assert method is not None
    after = replace(after, payment_method=method)
    needs_code = order.has_unique_amount and after.total != order.total
    if method is order.payment_method and not needs_code:
        return after

    if settings.adds_unique_amount(method):
        bill = price_on(terms, after.lines, after.adjustments)
        code = await _free_code(uow, after, bill, at=at)
        terms = replace(terms, unique_amount=code.total, balance_code=code.on_balance)
    return replace(after, terms=with_cash_terms(terms, after, settings))


async def with_free_amount(uow: UnitOfWork, after: Order, *, at: datetime) -> PriceTerms:
    """Return a corrected copy's terms, with another code if another order awaits its amount."""
    if not await is_amount_taken(uow, after):
        return after.terms
    terms = without_payment_terms(after.terms)
    code = await _free_code(uow, after, price_on(terms, after.lines, after.adjustments), at=at)
    return replace(terms, unique_amount=code.total, balance_code=code.on_balance)


async def _free_code(uow: UnitOfWork, order: Order, bill: Bill, *, at: datetime) -> UniqueCode:
    """Choose the code for a bill that has none yet. A change keeps its original's if it can."""
    seed = order.customer_id.int
    if not order.is_open and order.terms.unique_amount:
        seed = order.terms.unique_amount - 1
    elif order.replaces is not None:
        original = await uow.orders.get(order.replaces)
        if original.terms.unique_amount:
            seed = original.terms.unique_amount - 1

    payable = Payable.of(bill, order.paid)
    taken = await uow.orders.taken_amounts(
        payable.coded_ranges(),
        for_order=order,
        since=at - MAY_STILL_BE_PAID,
        paid_since=at - RECENTLY_PAID,
    )
    return choose_code(payable, taken, seed=seed, at=at)


async def is_amount_taken(uow: UnitOfWork, order: Order) -> bool:
    """Check whether another order may be paid with one of this order's unique amounts."""
    if not order.has_unique_amount or order.paid:
        return False

    dues = dues_of(order)
    amounts = {dues.now, dues.rest}
    if order.terms.balance_code and dues.now > 0:
        amounts.add(dues.rest - dues.now)
    span = range(min(amounts), max(amounts) + 1)
    awaited = await uow.orders.transfer_totals(span, for_order=order)
    return any(amount > 0 for amount in amounts & awaited)


async def payment_offer(
    uow: UnitOfWork, order: Order, wanted: PaymentMethod | None
) -> PaymentOffer | None:
    """Return the alternatives to a shown basket's method. ``wanted`` is the one it had before."""
    if order.payment_method is None or order.delivery is None:
        return None
    total = _total_before_payment(order)
    terms = replace(order.terms, deposit=replace(order.terms.deposit, by_staff_only=False))
    deposit = deposit_of(terms, order.lines, total.amount, order.adjustments)
    needs_deposit = deposit > 0
    choices = await _choices(uow, order, total, needs_deposit=needs_deposit)
    wanted = for_delivery(wanted, order.delivery)
    obstacle = choices.obstacle(wanted) if wanted and wanted is not order.payment_method else None
    if obstacle and order.has_rest_deal and wanted and wanted.is_paid_at_hand_over:
        obstacle = None  # the rest is paid that way
    settings = (await uow.tenants.get(order.tenant_id)).payment_settings
    return PaymentOffer(
        settings=settings.for_order(order.delivery, total),
        alternatives=tuple(each for each in choices.available if each is not order.payment_method),
        refused=(wanted, obstacle) if wanted and obstacle else None,
    )


async def direct_methods(uow: UnitOfWork, order: Order) -> list[PaymentMethod]:
    """Return the methods that fit a placed order and need no provider."""
    if order.delivery is None:
        return []
    choices = await _choices(
        uow, order, _total_before_payment(order), needs_deposit=order.missing_deposit.amount > 0
    )
    return [each for each in choices.available if not each.needs_provider]


async def prepaid_methods(uow: UnitOfWork, order: Order) -> list[PaymentMethod]:
    """Return the methods by which a shown basket could be paid in advance."""
    choices = await _choices(uow, order, _total_before_payment(order))
    return [each for each in choices.available if not each.is_paid_at_hand_over]


async def require_method(uow: UnitOfWork, order: Order, wanted: PaymentMethod) -> None:
    """Raise `PaymentMethodUnavailable` unless the shown basket has got the wanted method."""
    assert order.delivery is not None
    method = for_delivery(wanted, order.delivery) or wanted
    if (order.payment_method or PaymentMethod.LINK) is not method:
        raise (await _choices(uow, order, _total_before_payment(order))).unavailable_error(method)


async def require_current_payment_terms(uow: UnitOfWork, order: Order) -> None:
    """Check, before a confirmation, that the recap's way to pay still holds.

    Raises:
        RecapOutdated: the method was switched off, or another order has taken the unique total.
    """
    if order.payment_method is None or not order.is_open:
        return
    tenant = await uow.tenants.get(order.tenant_id)
    if order.payment_method not in tenant.payment_settings.methods:
        raise RecapOutdated
    if await is_amount_taken(uow, order):
        raise RecapOutdated


def _total_before_payment(order: Order) -> Money:
    return total_before_payment(order.subtotal, order.charges)


async def _choices(
    uow: UnitOfWork, order: Order, total: Money, *, needs_deposit: bool = False
) -> PaymentChoices:
    assert order.delivery is not None
    settings = (await uow.tenants.get(order.tenant_id)).payment_settings
    needs_provider = any(each.needs_provider for each in settings.methods)
    can_link = needs_provider and await has_provider(uow, order)
    if order.needs_prepayment and order.is_open and order.adjustments.credit is None:
        needs_deposit |= settings.deposits.needs_approval(total.amount)
    return PaymentChoices.of(
        settings, order.delivery, total, has_provider=can_link, needs_deposit=needs_deposit
    )


async def has_provider(uow: UnitOfWork, order: Order) -> bool:
    """Check that `PaymentService.start` will find an account for this order."""
    if order.is_test:
        return True
    account = next((each for each in await uow.payment_accounts.all() if each.is_default), None)
    if account is None or account.provider is not PaymentProvider.SANDBOX:
        return account is not None
    if was_made_by_setup(await uow.channels.all()):
        return False
    return not account.simulated_only or await uow.conversations.is_simulated(order.customer_id)
