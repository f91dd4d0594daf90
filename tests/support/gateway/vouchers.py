"""Placing orders with vouchers over REST."""


def rupiah(amount):
    return {"amount": amount, "currency": "IDR"}


async def place(orders_api, order):
    shown = await orders_api.must("POST", f"/orders/{order['id']}/show")
    return await orders_api.must(
        "POST", f"/orders/{order['id']}/confirm", {"recap": shown["recap"]}
    )
