"""Corrections and returns while money is under way, and of orders that move no stock."""

import pytest

from commerce_agent.application.ports.payments.gateway import ProviderUnavailable
from commerce_agent.application.services.orders.corrections import Correction, CorrectionService
from commerce_agent.application.services.payments.delayed_instructions import DelayedInstructions
from commerce_agent.application.services.payments.refunds import RefundRequest
from commerce_agent.application.tasks import INSTRUCTIONS_TASK
from commerce_agent.domain.entities.order_return import NotReturnable
from commerce_agent.domain.services.orders.corrections import OrderNotCorrectable
from commerce_agent.domain.value_objects.orders.corrections import CorrectionRequest, ItemChange
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import Discount, StaffDiscount
from commerce_agent.infrastructure.cache.announcements import CacheChangeNotifier
from shared.cache.memory import MemoryCache
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.commerce.payments.methods import prove
from tests.support.commerce.payments.receipts import fresh, transfer, unsolved
from tests.support.fakes.fake_biteship import sandbox_shipping


@pytest.fixture
async def chat(shop):
    """Give the customer a chat, in which the worker sends payment links."""
    channel = await rows.a_channel(shop.db, shop.tenant_id)
    links = DelayedInstructions(shop.orders.uow, shop.payments, CacheChangeNotifier(MemoryCache()))
    shop.handlers[INSTRUCTIONS_TASK] = links.handle
    return await rows.a_conversation(shop.db, shop.tenant_id, channel, shop.customer_id)


async def correct(boutique, order, *, becomes=None, quantity=None, **fields):
    """Correct the order's first line, or other fields."""
    shop = boutique.shop
    product_id, variant_id = boutique.ids.get(becomes, (None, None))
    change = ItemChange(
        line_id=order.lines[0].id, product_id=product_id, variant_id=variant_id, quantity=quantity
    )
    wanted = Correction(request=CorrectionRequest(items=(change,), **fields), actor="Dewi")
    shipping = sandbox_shipping(shop.database, KeyRing(rows.MASTER_KEY))
    service = CorrectionService(shop.orders.uow, shipping)
    return (await service.correct(shop.tenant_id, order.id, wanted)).order


async def refusal(boutique, order, **change):
    with pytest.raises(OrderNotCorrectable) as refused:
        await correct(boutique, order, **change)
    return refused.value.data["reason"]


async def pay(shop, reference):
    shop.provider.pay(reference, provider_id=reference)
    await shop.notify(reference)
    await shop.work()


async def paid_by_link(boutique, units):
    await boutique.db.execute("UPDATE payment_accounts SET is_default = true")
    shop = boutique.shop
    order = await boutique.placed(units, payment_method=PaymentMethod.LINK)
    await pay(shop, (await shop.payments.start(shop.tenant_id, order.id)).reference)
    return order


async def pay_last_link(shop):
    """Pay the newest link, which the customer must have been sent once. Returns its amount."""
    await shop.work()
    reference = list(shop.provider.pages)[-1]
    sent = [row["body"] for row in await shop.db.fetch("SELECT body FROM sends ORDER BY seq")]
    assert [each for each in sent if f"https://pay.test/{reference}" in each] == sent[-1:]
    await pay(shop, reference)
    return shop.provider.pages[reference].amount.amount


async def test_the_difference_of_each_dearer_correction_is_paid_by_link(boutique, shop, chat):
    order = await paid_by_link(boutique, {"M": 1})
    order = await correct(boutique, order, becomes="XXL")
    assert await pay_last_link(shop) == 10_000
    await correct(boutique, order, quantity=3)
    await shop.work()  # sends a link for two more
    await correct(boutique, order, quantity=2)

    assert await pay_last_link(shop) == 199_000

    after = await fresh(shop, order)
    assert (after.status, after.paid) == ("paid", 2 * 199_000 + 12_000)
    assert (await boutique.stock("M"), await boutique.stock("XXL")) == ((5, 0), (3, 0))
    assert await unsolved(shop) == []


async def test_the_rest_of_a_dearer_replacement_is_paid_by_link(boutique, shop, chat):
    order = await paid_by_link(boutique, {"M": 1})
    await shop.orders.ship(shop.tenant_id, order.id)
    await shop.work()
    _, replacement = await boutique.exchanged(order, boutique.item("M", "XXL"), shipping_fee=9_000)

    assert await pay_last_link(shop) == 10_000 + 9_000

    after = await fresh(shop, replacement)
    assert (after.status, after.paid) == ("paid", 199_000 + 9_000)
    assert (await boutique.stock("XXL"), await unsolved(shop)) == ((4, 0), [])


async def test_a_waiting_proof_holds_the_total_but_not_the_size(boutique, shop):
    order = await boutique.placed({"M": 1}, payment_method=PaymentMethod.BANK_TRANSFER)
    assert await prove(shop)

    assert await refusal(boutique, order, becomes="XXL") == "proof"
    order = await correct(boutique, order, becomes="L")
    await shop.proofs.reject(shop.tenant_id, order.id, reason="Buram", actor="Dewi")

    assert (await correct(boutique, order, becomes="XXL")).total.amount == 199_000 + 12_000


async def test_a_refund_under_way_holds_the_items_but_not_the_recipient(boutique, shop):
    order = await paid_by_link(boutique, {"M": 2})
    shop.provider.away = True
    with pytest.raises(ProviderUnavailable):
        await shop.payments.refund_order(
            shop.tenant_id, order.id, RefundRequest(actor="Dewi", amount=5_000)
        )

    assert await refusal(boutique, order, becomes="L") == "money_moving"
    assert (await correct(boutique, order, recipient_name="Budi")).delivery.recipient_name == "Budi"
    shop.provider.away = False
    await shop.later(minutes=10)
    await shop.work()

    swapped = await correct(boutique, order, becomes="L")
    assert (swapped.status, swapped.paid) == ("paid", 2 * 189_000 + 12_000 - 5_000)


async def test_a_corrected_replacement_keeps_its_discount_and_its_credit(boutique, shop):
    off = StaffDiscount(discount=Discount(amount_off=39_000), reason="promo", actor="Dewi")
    order = await boutique.shipped({"M": 1}, discount=off)
    _, replacement = await boutique.exchanged(order, boutique.item("M", "L"))

    even = await correct(boutique, replacement, becomes="S")
    assert (even.status, even.total.amount) == ("paid", 150_000)
    dearer = await correct(boutique, even, becomes="XXL")
    assert (dearer.status, dearer.amount_due.amount) == ("confirmed", 10_000)
    await transfer(shop, dearer, 10_000)

    assert [await boutique.stock(sku) for sku in ("L", "S", "XXL")] == [(5, 0), (5, 0), (4, 0)]
    assert await shop.spent() == (1, 160_000 + 12_000)


async def test_a_refund_that_the_provider_refuses_reaches_staff_and_is_sent_by_hand(boutique, shop):
    order = await paid_by_link(boutique, {"M": 1})
    await shop.orders.ship(shop.tenant_id, order.id)
    shop.provider.refuses_refunds = True

    await boutique.do("refund", await boutique.received(order, boutique.item("M")))
    await shop.work()

    assert (await unsolved(shop), "refunded" in await shop.money()) == (["refund_refused"], False)
    with pytest.raises(NotReturnable):
        await boutique.request(order, boutique.item("M"))
    by_hand = RefundRequest(actor="Dewi", amount=189_000, by_hand=True)
    await shop.payments.refund_order(shop.tenant_id, order.id, by_hand)

    after = await fresh(shop, order)
    assert (after.paid, after.refunds.remaining(after.lines)) == (12_000, ())
    assert (await boutique.stock("M"), await unsolved(shop)) == ((5, 0), [])


async def test_a_test_order_is_exchanged_and_refunded_without_stock(boutique, shop, chat):
    await shop.db.execute("UPDATE channels SET kind = 'simulator', is_test = true")
    await shop.db.execute("UPDATE customers SET is_from_test_chat = true")
    order = await boutique.shipped({"M": 2})

    _, replacement = await boutique.exchanged(order, boutique.item("M", "L"))
    await boutique.do("refund", await boutique.received(order, boutique.item("M")))

    assert (replacement.is_test, replacement.status) == (True, "paid")
    assert (await boutique.stock("M"), await boutique.stock("L")) == ((5, 0), (5, 0))
    assert ((await fresh(shop, order)).paid, await shop.spent()) == (12_000, (0, 0))


async def test_made_to_order_units_are_restocked_only_once_they_are_counted(boutique, shop):
    await shop.db.execute("UPDATE variants SET track_stock = false WHERE sku IN ('M', 'L')")
    order = await boutique.shipped({"M": 7})

    _, replacement = await boutique.exchanged(order, boutique.item("M", "L", 6))
    assert (replacement.status, replacement.paid) == ("paid", 6 * 189_000)
    assert (await boutique.stock("M"), await boutique.stock("L")) == ((5, 0), (5, 0))
    await shop.db.execute("UPDATE variants SET track_stock = true")
    await boutique.do("refund", await boutique.received(order, boutique.item("M")))

    assert await boutique.stock("M") == (6, 0)
