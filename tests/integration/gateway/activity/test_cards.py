"""A card opens again when its decision is undone, and can then be decided as before."""

from datetime import timedelta

import pytest

from commerce_agent.application.services.conversations.recorded_proposals import close_recorded
from shared.kernel.clock import utc_now


async def open_cards(shop):
    cards = await shop.stored("proposals", "kind, id, status")
    return {kind: card for kind, card, status in cards if status == "open"}


async def close_found(shop):
    """Close the cards that the books hold, as the worker does."""
    async with shop.work.uow(shop.work.shop.id) as uow:
        await close_recorded(uow, await uow.conversations.get(shop.chat.id))
        await uow.commit()


@pytest.mark.quick
@pytest.mark.parametrize("way", ["confirmation", "order page"])
async def test_a_voided_sale_takes_its_payment_with_it_and_both_cards_open(erring, way):
    order = await erring.order(is_handed_over=True)
    payment = await erring.payment(order)
    before = await erring.state()
    undo = await erring.did(f"/proposals/{order}/accept", payment=payment)
    recorded = await erring.state()

    response = await erring.post(
        undo if way == "confirmation" else f"/activity/orders/{order}/void"
    )

    assert "hx-redirect" not in response.headers
    assert await erring.state() == before
    cards = await open_cards(erring)
    await erring.did(f"/proposals/{cards['order']}/accept", payment=cards["payment"])
    again = await erring.state()
    assert [again[part] for part in ("stock", "money", "net_profit")] == [
        recorded[part] for part in ("stock", "money", "net_profit")
    ]
    assert (await erring.stored("domain_events", "name")).count("proposal.created") == 2


async def test_a_payment_alone_is_taken_back_and_its_card_opens(erring):
    order = await erring.order()
    payment = await erring.payment(order)
    await erring.did(f"/proposals/{order}/accept", payment=payment)
    [receipt] = await erring.stored("payments", "id")

    await erring.says(f"/activity/payments/{receipt}/undo")

    assert await erring.books() == [(200_000, 0)]
    assert await open_cards(erring) == {"payment": payment}
    assert "Partly undone by" in await erring.page("/console/activity")


async def test_a_dismissed_card_is_listed_and_opens_with_its_payment(erring):
    order = await erring.order()
    payment = await erring.payment(order, 50_000)
    undo = await erring.did(f"/proposals/{order}/dismiss")
    assert "Card dismissed" in await erring.page("/console/activity")

    assert await erring.says(undo) == "Undone."

    assert await open_cards(erring) == {"order": order, "payment": payment}
    await erring.did(f"/proposals/{order}/accept", payment=payment)
    assert await erring.books() == [(200_000, 50_000)]


async def test_a_card_that_was_taken_for_the_same_sale_opens(erring):
    similar = await erring.by_hand(1)
    order = await erring.order()
    undo = await erring.did(f"/proposals/{order}/dismiss?same_as={similar['id']}")

    await erring.says(undo)

    assert await open_cards(erring) == {"order": order}


async def test_undoing_a_change_puts_the_original_back_with_its_deposit(erring):
    original = await erring.order()
    await erring.did(f"/proposals/{original}/accept")
    await erring.receives(original, 50_000)
    change = await erring.order(
        quantity=3, replaces=original, agreed_at=utc_now(), is_handed_over=True
    )
    before = await erring.state()
    undo = await erring.did(f"/proposals/{change}/accept")

    assert await erring.says(undo) == "Undone."

    assert await erring.state() == before
    await erring.did(f"/proposals/{(await open_cards(erring))['order']}/accept")
    assert await erring.books() == [(300_000, 50_000)]


async def test_the_change_of_a_voided_sale_follows_its_card(erring):
    original = await erring.order()
    undo = await erring.did(f"/proposals/{original}/accept")
    change = await erring.order(quantity=3, replaces=original, agreed_at=utc_now())
    await erring.did(f"/proposals/{change}/accept")

    await erring.says(undo)

    cards = await erring.stored("proposals", "id, status")
    [again] = [key for key, status in cards if status == "open" and key != change]
    for card in (again, change):
        await erring.did(f"/proposals/{card}/accept")
    assert (await erring.books())[-1] == (300_000, 0)


async def test_a_payment_card_returns_with_the_sale_that_was_paid_otherwise(erring):
    order = await erring.order()
    await erring.payment(order)
    await erring.did(f"/proposals/{order}/accept")
    await erring.receives(order, 150_000)
    await erring.receives(order, 50_000)
    await erring.run_tasks()
    assert (await erring.stored("proposals", "status, recorded_as"))[1] == (
        "recorded_elsewhere",
        None,
    )

    await erring.says(f"/activity/orders/{order}/void")

    assert set(await open_cards(erring)) == {"order", "payment"}
    assert "It is recorded with the order." in await erring.page()


async def test_one_sale_of_an_evenings_hand_over_is_voided_and_the_others_are_undone(erring):
    sales = []
    for days in (2, 3, 4):
        sales.append(await erring.order(quantity=days, agreed_at=utc_now() - timedelta(days=days)))
        await erring.did(f"/proposals/{sales[-1]}/accept", distinct_from=sales[:-1])
    await erring.receives(sales[1], 300_000)
    before = await erring.state()
    undo = await erring.did("/proposals/batch", listed=sales, ticked=sales)
    assert (await erring.page("/console/activity")).count("Undo: Goods handed over") == 3

    assert await erring.says(undo) == "Undone."
    assert await erring.state() == before

    undo = await erring.did("/proposals/batch", listed=sales, ticked=sales)
    await erring.says(f"/activity/orders/{sales[0]}/void")
    assert await erring.says(undo) == "Undone."
    assert await erring.stored("orders", "status") == ["cancelled", "paid", "confirmed"]


@pytest.mark.parametrize("choice", ["kept", "old debt", "another customer"])
async def test_each_choice_for_money_without_an_order_is_undone(erring, choice):
    other = (await erring.work.must("POST", "/customers", {"name": "Bu Lastri"}))["id"]
    payment = await erring.payment(None, 120_000)
    forms = {"old debt": {"old_debt": "170.000"}, "another customer": {"customer": other}}
    undo = await erring.did(f"/proposals/{payment}/accept", **forms.get(choice, {}))

    assert await erring.says(undo) == "Undone."

    assert (await erring.state())["money"] == []
    assert await open_cards(erring) == {"payment": payment}
    assert "confirmed" not in await erring.stored("orders", "status")


async def test_a_card_that_a_wrong_payment_had_closed_opens_again(erring):
    order = await erring.tab(100_000)
    card = await erring.payment(order, method="bank_transfer")
    undo = await erring.receives(order, 60_000), await erring.receives(order, 40_000)
    await close_found(erring)
    assert ("recorded_elsewhere", None) in await erring.stored("proposals", "status, recorded_as")

    await erring.says(undo[1])

    assert await open_cards(erring) == {"payment": card}


async def test_a_card_that_only_a_wrong_correction_had_matched_opens_again(erring):
    card = await erring.order()
    order = await erring.by_hand(3)
    line = {"line_id": erring.work._items["GAMIS-M"]["variant_id"], "quantity": 2}
    undo = await erring.called(f"/orders/{order['id']}/corrections", items=[line])
    await close_found(erring)
    assert await open_cards(erring) == {}

    await erring.says(undo)

    assert await open_cards(erring) == {"order": card}


async def test_a_payments_card_opens_with_the_card_that_was_taken_for_another_sale(erring):
    card = await erring.order()
    payment = await erring.payment(card, None)
    order = await erring.by_hand(3)
    undo = await erring.did(f"/proposals/{card}/dismiss?same_as={order['id']}")
    await erring.receives(order["id"], 300_000)
    await close_found(erring)
    assert await open_cards(erring) == {}

    await erring.says(undo)

    assert await open_cards(erring) == {"order": card, "payment": payment}


async def test_a_card_that_closed_before_the_mistake_stays_closed(erring):
    order = (await erring.by_hand(1))["id"]
    await erring.payment(order, method="bank_transfer")
    await erring.receives(order, 60_000)
    await erring.receives(order, 40_000)
    await close_found(erring)
    line = {"line_id": erring.work._items["GAMIS-M"]["variant_id"], "quantity": 2}
    await erring.called(f"/orders/{order}/corrections", items=[line])

    await erring.says(await erring.receives(order, 100_000))

    assert await open_cards(erring) == {}
