"""A remitted COD order, as release 0.3.0 stored it."""

from datetime import datetime, timedelta

from shared.kernel.ids import new_id
from tests.support import rows

BOOKED = datetime.fromisoformat("2026-03-01T12:00+07:00")
REMITTED = BOOKED + timedelta(days=4)
TABLES = ("orders", "payments", "ledger_entries")


async def a_remitted_order(db, tenant, actor):
    """Write a COD order of Rp112.000, booked for Rp12.000, whose courier kept Rp15.360."""
    order = new_id()
    ours = {"tenant_id": tenant}
    values = {"id": order, "number": order.hex[-12:], "currency": "IDR", "status": "delivered"}
    values |= {"subtotal": 112_000, "total": 112_000, "confirmed_at": BOOKED}
    customer = await rows.a_customer(db, tenant, address=str(order))
    await rows.insert(db, "orders", ours | values | {"customer_id": customer})
    await db.execute(
        "UPDATE orders SET write_offs = jsonb_build_array(jsonb_build_object("
        " 'kind', 'collection_fee', 'amount', 15360, 'reason', '', 'actor', $2::text,"
        " 'at', $3::timestamptz)) WHERE id = $1",
        *(order, actor, REMITTED),
    )
    parcel = dict.fromkeys(("courier", "service", "collection"), "x") | {"grams": 1, "units": 1}
    parcel |= {"provider": "biteship", "status": "delivered", "price": 12_000, "cod_amount": 1}
    parcel |= {"id": new_id(), "order_id": order, "created_at": BOOKED}
    await rows.insert(db, "shipments", ours | parcel)
    payment = await rows.a_payment(db, tenant, order_id=order, account_id=new_id(), status="paid")
    entry = {"posting_id": new_id(), "payment_id": payment, "currency": "IDR", "actor": actor}
    for account, amount in (("captured", 96_640), ("allocated", -96_640)):
        side = {"id": new_id(), "account": account, "amount": amount, "created_at": REMITTED}
        await rows.insert(db, "ledger_entries", ours | entry | side)
