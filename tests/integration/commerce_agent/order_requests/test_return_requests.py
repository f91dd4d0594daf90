"""A customer asks in the chat to return or exchange something."""

import pytest

from commerce_agent.domain.services.customer_texts.order_requests import return_terms
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.return_policy import ReturnPolicy
from tests.support.commerce.clothes_shop import DRESS
from tests.support.commerce.exchange_chat import SORRY, exchange_script
from tests.support.fakes.scripted_model import asks, says

M = "LRS-NAV-M"
WISH = "dressnya kekecilan, tukar navy L ya"
OK = says("Baik, Kak.")
STATUS = asks(("get_order_status", {}))
ITEM = {"product": "p1a", "quantity": 1, "reason": "defective"}


def exchange(**more):
    return exchange_script(DRESS, "Navy / L", **more)


def request(**args):
    return asks(("request_return", args))


async def returns(staff):
    async with staff.shop.orders.uow(staff.tenant) as uow:
        return await uow.returns.of_customer(staff.shop.customer_id)


@pytest.mark.quick
async def test_an_exchange_reaches_staff_once_with_its_photo_and_the_model_has_the_policy(
    shop_chat, staff
):
    await staff.returns.save_policy(staff.tenant, ReturnPolicy(text="Label masih utuh.", days=7))
    order = await staff.shipped({M: 2})
    await shop_chat.settle()
    stock = await staff.stock("LRS-NAV-L")

    answer = await shop_chat.send_photo(*exchange(), caption=WISH)
    revised = await shop_chat.say("jadi ya, tukar navy L", *exchange())

    assert answer.startswith(SORRY)
    for part in (order.number, "Navy / M → Dress Laras Navy / L", "belum disetujui"):
        assert part in answer
    assert [each for each in ("jangan", "foto", "7 hari") if each in answer] == []
    assert revised.endswith("kami ubah jadi:\n1 × Dress Laras Navy / M → Dress Laras Navy / L")
    [found] = await returns(staff)
    [line] = found.lines
    assert (found.status, len(found.photo_ids)) == ("requested", 1)
    assert (line.reason, line.note, line.wanted.sku) == ("too_small", "kekecilan", "LRS-NAV-L")
    assert await shop_chat.chat_env.count("tickets") == 1
    assert await staff.stock("LRS-NAV-L") == stock
    assert "Label masih utuh." in shop_chat.model.calls[-1][0].text


@pytest.mark.parametrize("text", ["", "Label utuh.", "Tukar dalam 7 hari.", "Maksimal 17 hari."])
def test_the_period_is_stated_once(text):
    terms = " ".join(return_terms(ReturnPolicy(text=text, days=7), "id"))

    assert terms.count(" 7 hari") == 1


async def test_photos_of_goods_join_the_return_although_staff_got_them_as_proofs(shop_chat, staff):
    await staff.shipped({M: 1})
    await shop_chat.settle()
    await shop_chat.say("pesananku", STATUS, OK)
    await staff.placed({"LRS-NAV-S": 1}, payment_method=PaymentMethod.BANK_TRANSFER)
    await shop_chat.settle()

    await shop_chat.send_photo(says("Mau diretur, Kak?"), after=["dressnya sobek"])
    await shop_chat.say("iya", request(items=[ITEM]), OK)
    added = await shop_chat.send_photo(request(), OK)

    [found] = await returns(staff)
    assert ("Fotonya sudah ditambahkan" in added, len(found.photo_ids)) == (True, 2)
    assert await shop_chat.chat_env.count("payment_proofs") == 2  # no model could look at them

    assert "sedang kami cek" in await shop_chat.send_photo(OK, after=["ini bukti transfer"])
    await shop_chat.chat_env.db.execute("UPDATE payment_proofs SET status = 'approved'")
    await shop_chat.say("tambahkan fotonya", request(), OK)
    assert shop_chat.error["code"] == "nothing_to_return"


async def test_a_request_that_cannot_be_right_is_not_stored(shop_chat, staff):
    first = await staff.shipped({M: 1})
    second = await staff.shipped({M: 1})
    unsent = await staff.placed({M: 1})
    await shop_chat.settle()
    await shop_chat.say("pesananku", STATUS, OK)
    refusals = [
        ({"items": [ITEM]}, "which_order"),
        ({"items": [ITEM], "order": "KB-2601-9999"}, "unknown_order"),
        ({"items": [ITEM], "order": unsent.number}, "not_returnable"),
        ({"items": [ITEM | {"quantity": 2}], "order": first.number}, "not_returnable"),
        ({"items": [ITEM | {"replace_with": "p1"}], "order": first.number}, "which_variant"),
        ({"items": [ITEM | {"reason": "jelek"}], "order": first.number}, "bad_arguments"),
    ]
    for args, code in refusals:
        assert await shop_chat.say("mau retur", request(**args), OK) == OK.text
        assert shop_chat.error["code"] == code
    assert await returns(staff) == []

    answer = await shop_chat.say("yang kedua", request(items=[ITEM], order=second.number), OK)

    assert "belum disetujui" in answer
    assert [each.order_id for each in await returns(staff)] == [second.id]


async def test_a_list_names_the_items_and_a_return_gives_its_value(shop_chat, staff):
    await staff.shipped({M: 1})
    await shop_chat.settle()
    await shop_chat.say("pesananku", asks(("get_customer_orders", {})), OK)
    assert "1 x Dress Laras Navy / M" in shop_chat.model.calls[-1][-1].text

    await shop_chat.say("mau retur", STATUS, request(items=[ITEM]), OK)

    assert '"if_approved":{"costs_less":"Rp189.000"}' in shop_chat.model.checks[-1][1].text


async def test_the_agent_and_the_checks_know_how_a_return_stands(shop_chat, staff):
    await staff.shop.orders.deliver(staff.tenant, (await staff.shipped({M: 1})).id)
    await shop_chat.settle()
    model = shop_chat.model
    model.verdicts('{"unsupported": ["Sudah disetujui"]}')
    answer = await shop_chat.say(WISH, *exchange(reply="Sudah disetujui, Kak!"), OK)
    assert "Sudah disetujui" not in answer
    assert "belum disetujui" in model.checks[-2][1].text

    await shop_chat.say("gimana returnya?", OK)
    assert "staff have not decided" in model.checks[-1][1].text

    [found] = await returns(staff)
    refund = {"wanted": {found.lines[0].line_id: None}, "answer": "Hubungi 081234567890."}
    await staff.do("approve", found, **refund)
    await shop_chat.settle()
    true = says("Disetujui, senilai Rp189.000. Hubungi 081234567890 ya.")
    answer = await shop_chat.say("uangnya?", says("Dananya sudah kami kembalikan."), true)

    assert answer == true.text
    [shown] = shop_chat.shop_data["their_orders"][0]["returns"]
    assert (shown["state"].split(";")[0], shown["to_refund"]) == ("approved", "Rp189.000")
