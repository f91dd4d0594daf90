"""A reading keeps what stays due after a payment, and its day, if the chat backs them."""

from datetime import timedelta

import pytest

from shared.kernel.clock import utc_now
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.own_number.readings import chat as chat
from tests.support.commerce.own_number.readings import proposes


async def read_payment(chat, **fields):
    call = proposes(payments=[{"messages": [1, 2], "amount": 100_000, "confirmed": True} | fields])
    await chat.read(call, call)
    [payment] = await chat.proposals()
    return payment.content


@pytest.mark.parametrize(
    ("texts", "said_in", "is_agreed"),
    [
        (["nyicil 100, sisanya akhir bulan", "> Nggih pak sdh masuk", "mksh"], 1, True),
        (["nyicil 100", "> sdh masuk", "sisanya akhir bulan"], 3, False),
    ],
)
async def test_a_day_for_the_rest_rests_on_a_line_of_hers(chat, texts, said_in, is_agreed):
    day = (utc_now() + timedelta(days=25)).date().isoformat()
    await chat.says(*texts)
    payment = await read_payment(chat, pay_by=day, pay_by_said_in=said_in)
    assert payment.basis == "staff"
    assert (bool(payment.pay_by), bool(payment.claimed_pay_by)) == (is_agreed, not is_agreed)


@pytest.mark.parametrize(("amount", "is_unclear"), [(88_000, False), (85_000, True)])
async def test_her_sum_less_the_change_is_her_own_word(chat, amount, is_unclear):
    await chat.says("si Adi kesitu bw uang", "> uangnya 100 kembali 12 ya")
    payment = await read_payment(chat, amount=amount)
    assert (payment.is_question, payment.has_unclear_amount) == (is_unclear, is_unclear)
