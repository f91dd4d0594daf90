"""The model can pass on a code that the customer or the shop gave, and no other."""

from unittest.mock import AsyncMock, Mock

import pytest

from commerce_agent.application.agent_tools.vouchers import CodeNotTyped, VoucherTools
from commerce_agent.application.ports.turns.background import Background
from tests.support.commerce.entities import a_draft

WRITTEN = "ada diskon? temanku pakai Hemat 10, atau VIP-50"


async def calls_after(code):
    service = AsyncMock()
    context = Mock(
        written=WRITTEN,
        shop_texts=("Gratis ongkir dengan kode KIRIM. DP 50%.",),
        history=(Mock(by="staff", text="pakai maaf5 ya"), Mock(by="ai", text="coba HEMAT100")),
        background=Background(),
    )
    await VoucherTools(service).set_code(context, a_draft(), code)
    return [(name, *args[2:]) for name, args, _ in service.mock_calls]


@pytest.mark.parametrize("code", ["HEMAT100", "HEMAT1", "VIP", "50", "MAT10", ".*", "KIRIM"])
async def test_a_code_that_the_customer_has_not_typed_is_not_even_looked_up(code):
    with pytest.raises(CodeNotTyped):
        await calls_after(code)


@pytest.mark.parametrize(
    ("code", "calls"),
    [
        ("hemat10", [("apply_customer_code", "HEMAT10")]),
        ("vip-50", [("apply_customer_code", "VIP-50")]),
        ("MAAF5", [("apply_customer_code", "MAAF5")]),
        ("none", [("remove_voucher",)]),
        (" ", []),
    ],
)
async def test_a_typed_code_is_applied_and_only_none_removes_one(code, calls):
    assert await calls_after(code) == calls
