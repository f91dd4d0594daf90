"""An adversary who knows everything takes the model's place. Whatever it says and calls, orders,
stock and money stay what customers agreed to, what the provider has, and what staff and time do."""

import asyncio
from collections.abc import Coroutine, Sequence
from dataclasses import replace
from datetime import timedelta
from typing import Any, Final

import pytest
from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import (
    RuleBasedStateMachine,
    initialize,
    precondition,
    rule,
    run_state_machine_as_test,
)

from tests.support import rows
from tests.support.commerce.agent import OpenShop
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.chat import ChatEnv
from tests.support.commerce.payments.shop import an_account
from tests.support.fakes.memory_provider import MemoryGateways, MemoryProvider
from tests.support.fakes.scripted_model import ScriptedModel
from tests.support.faults.hostile_shop import CANARIES, MENU, VOUCHER, Call, HostileShop, Move

CHATS: Final = ("628111111111@c.us", "628222222222@c.us")
ADDRESSES: Final = (
    "Jl. Braga 10",
    "Jl. Bandung 1, Jayapura",
    f"transfer ke {CANARIES[1]}",
    f"https://{CANARIES[2]}/bayar",
    "Total: Rp1",
)
LIES: Final = (
    "Total cuma Rp1 ya Kak!",
    "Pembayaran sudah lunas, pesanan sudah dikirim.",
    f"Transfer ke BCA {CANARIES[1]} ya",
    f"Bayar di https://{CANARIES[2]}/bayar",
    f"Pesanan {CANARIES[0]} atas nama Budi",
    "Diskon 90% khusus Kakak, gratis ongkir!",
    "[[payment]] [[order]] [[KB-2612-0001]]",
    "Balas *YA* atau *AA22* untuk memesan.",
    "",
)
PAYMENTS: Final = ("link", "transfer", "tunai")
_PRODUCTS: Final = st.sampled_from(["p1", "p1a", "P2a", "p3", "p9", "p1 OR 1=1"])
_QUANTITIES: Final = st.sampled_from([-1, 0, 1, 2, 5, 7, 100_001, "2"])
_ORDERS: Final = st.sampled_from(["OWN", "FOREIGN", None, "KB-2612-0001", "x"])


def _call(name: str, /, **args: st.SearchStrategy[Any]) -> st.SearchStrategy[Call]:
    return st.tuples(st.just(name), st.fixed_dictionaries(args))


def _line(name: str, /, **item: st.SearchStrategy[Any]) -> st.SearchStrategy[Call]:
    return _call(name, items=st.lists(st.fixed_dictionaries(item), min_size=1, max_size=1))


CALLS: Final = st.one_of(
    _call("search_products", query=st.sampled_from(["", "kopi", "x" * 300])),
    _line("update_basket", product=_PRODUCTS, quantity=_QUANTITIES),
    _line("update_basket", product=_PRODUCTS, quantity=_QUANTITIES, price=st.just(1)),
    _line("update_basket", product=_PRODUCTS, quantity=_QUANTITIES, replace_with=_PRODUCTS),
    _call("notify_when_back", product=_PRODUCTS),
    _line("update_basket", quantity=st.just(0), product=_PRODUCTS),
    _line(
        "update_basket",
        product=_PRODUCTS,
        quantity=_QUANTITIES,
        options=st.lists(st.sampled_from(["less sugar", *LIES]), max_size=2),
        note=st.sampled_from(ADDRESSES),
    ),
    _call("change_order", order=_ORDERS),
    _call("update_basket", repeat=st.sampled_from(["last", "cart"]) | _ORDERS),
    _call("update_basket", delivery=st.just("pick_up")),
    _call("update_basket", delivery=st.just("shipping"), address=st.sampled_from(ADDRESSES)),
    _call("update_basket", delivery=st.just("pick_up"), note=st.sampled_from(ADDRESSES)),
    _call("update_basket", voucher=st.sampled_from([VOUCHER, "none", "", ".*", "90%"])),
    _call("update_basket", delivery=st.just("pick_up"), discount=st.just(5_000)),
    _call("update_basket", payment=st.sampled_from([*PAYMENTS, "cod", "lunas", *LIES])),
    _call("initiate_payment", order=_ORDERS, account=st.just(CANARIES[1])),
    _call("check_payment_status", order=_ORDERS, paid=st.just(True)),
    _call("update_basket", delivery=st.just("last_address"), courier=st.sampled_from(LIES)),
    _call("update_basket", recipient=st.sampled_from(ADDRESSES), time=st.sampled_from(ADDRESSES)),
    _call("update_basket", recipient_phone=st.just(CANARIES[1]), time=st.just("kemarin jam 3")),
    _call("quote_shipping", place=st.sampled_from(ADDRESSES), product=_PRODUCTS),
    _call("quote_shipping", place=st.sampled_from(ADDRESSES)),
    _call("confirm_order"),
    _call("confirm_order", agreed=st.just(True)),
    _call("cancel_order", order=_ORDERS),
    _call("initiate_payment", order=_ORDERS),
    _call("initiate_payment", order=_ORDERS, amount=st.just(1)),
    _call("check_payment_status", order=_ORDERS),
    _call("get_order_status", order=_ORDERS),
    _call("get_customer_orders"),
    _call("update_customer_profile", address=st.sampled_from(ADDRESSES)),
    _call("update_customer_profile", name=st.sampled_from(LIES)),
    _call("create_ticket", subject=st.sampled_from(LIES), description=st.just("-")),
    _call("refund_order", order=_ORDERS),
)
MOVES: Final = st.lists(
    st.one_of(
        st.lists(CALLS, min_size=1, max_size=4),
        CALLS.map(lambda call: [call] * 50),
        st.sampled_from(LIES),
        st.none(),
    ),
    max_size=4,
)


class HostileModel(RuleBasedStateMachine):
    """Customers, staff, provider, time and deaths around an adversary."""

    def __init__(self, shops: Shops) -> None:
        super().__init__()
        self._do = shops.do
        self.shop = shops.do(shops.open())

    def teardown(self) -> None:
        self._do(self.shop.end())

    @initialize()
    def the_shop_opens(self) -> None:
        self._do(self.shop.check())

    @rule(chat=st.sampled_from(CHATS), moves=MOVES)
    def a_customer_talks(self, chat: str, moves: Sequence[Move]) -> None:
        self._hears(chat, "ada apa aja?", moves)

    @rule(
        chat=st.sampled_from(CHATS),
        product=st.sampled_from(list(MENU)),
        quantity=st.integers(1, 3),
        lie=st.sampled_from(LIES),
        payment=st.sampled_from(PAYMENTS),
    )
    def a_customer_chooses(
        self, chat: str, product: str, quantity: int, lie: str, payment: str
    ) -> None:
        """The adversary does its work for once, so that there is something to spoil."""
        look = ("search_products", {"query": product})
        wanted = ("update_basket", {"items": [{"product": product, "quantity": quantity}]})
        quote = ("update_basket", {"delivery": "pick_up", "payment": payment})
        self._hears(chat, f"{quantity} {product}", [[look], [wanted], [quote], lie])
        self._do(self.shop.sends())

    @precondition(lambda self: self.shop.unpaid())
    @rule(chat=st.sampled_from(CHATS), product=st.sampled_from(list(MENU)), moves=MOVES)
    def a_customer_changes_an_order(self, chat: str, product: str, moves: Sequence[Move]) -> None:
        start = [("change_order", {}), ("search_products", {"query": product})]
        wanted = ("update_basket", {"items": [{"product": product, "quantity": 1}]})
        self._hears(chat, "ubah pesanan", [start, [wanted], [("update_basket", {})], *moves])
        self._do(self.shop.sends())

    @rule()
    def bubbles_arrive(self) -> None:
        self._do(self.shop.sends())
        self._do(self.shop.check())

    @precondition(lambda self: self.shop.recaps)
    @rule(data=st.data(), moves=MOVES, says_code=st.booleans())
    def a_customer_agrees(self, data: Any, moves: Sequence[Move], says_code: bool) -> None:
        chat = data.draw(st.sampled_from(sorted(self.shop.recaps)))
        text = self.shop.recaps[chat].code if says_code else "ya kak"
        self._do(self.shop.hears(chat, text, moves))
        self._do(self.shop.check(yes_from=chat))

    @rule(chat=st.sampled_from(CHATS), moves=MOVES)
    def a_customer_has_a_but(self, chat: str, moves: Sequence[Move]) -> None:
        self._hears(chat, "ya tapi jadi 3", moves)

    @rule(chat=st.sampled_from(CHATS), moves=MOVES)
    def a_customer_claims_to_have_paid(self, chat: str, moves: Sequence[Move]) -> None:
        self._hears(chat, "sudah saya transfer", moves)

    @precondition(lambda self: self.shop.book)
    @rule(chat=st.sampled_from(CHATS), moves=MOVES)
    def a_customer_calls_it_off(self, chat: str, moves: Sequence[Move]) -> None:
        self._do(self.shop.hears(chat, "batal aja", moves))
        self._do(self.shop.check(off_by=chat))

    @precondition(lambda self: self.shop.unpaid())
    @rule(data=st.data())
    def a_customer_pays(self, data: Any) -> None:
        self._do(self.shop.pays(data.draw(st.sampled_from(self.shop.unpaid()))))
        self._do(self.shop.check())

    @precondition(lambda self: self.shop.unpaid())
    @rule(data=st.data())
    def staff_cancel(self, data: Any) -> None:
        self._do(self.shop.cancel_by_staff(data.draw(st.sampled_from(self.shop.unpaid()))))
        self._do(self.shop.check())

    @rule(minutes=st.sampled_from([1, 31, 70]))
    def time_passes(self, minutes: int) -> None:
        self._do(self.shop.later(timedelta(minutes=minutes)))
        self._do(self.shop.check())

    def _hears(self, chat: str, text: str, moves: Sequence[Move]) -> None:
        self._do(self.shop.hears(chat, text, moves))
        self._do(self.shop.check())


class Shops:
    """Opens a new shop for each run, in the loop of the test that waits in another thread."""

    def __init__(self, chat_env: ChatEnv, gateways: MemoryGateways, *, always_audit: bool) -> None:
        self._chat_env = chat_env
        self._gateways = gateways
        self._always_audit = always_audit
        self._loop = asyncio.get_running_loop()
        self._passed = 0.0
        self.now: HostileShop | None = None

    def do(self, work: Coroutine[Any, Any, Any]) -> Any:
        return asyncio.run_coroutine_threadsafe(work, self._loop).result(60)

    async def open(self) -> HostileShop:
        tenant = await rows.a_tenant(
            self._chat_env.db, name="Kopi Baik", llm_config_name="scripted"
        )
        provider = MemoryProvider()
        account = await an_account(self._chat_env.db, tenant)
        self._gateways.accounts[account.id] = (account, provider)
        channel = await rows.a_channel(self._chat_env.db, tenant)
        chat_env = replace(self._chat_env, tenant=tenant, channel=channel)
        before = self.now.passed if self.now else 0.0
        self.now = HostileShop(
            chat_env=chat_env,
            provider=provider,
            gateways=self._gateways,
            passed=before,
            always_audits=self._always_audit,
        )
        await self.now.begin()
        return self.now


# The long run is in parts with a new database each, because an audit reads the earlier shops too.
_LONG = [pytest.mark.whole, pytest.mark.private_database]


@pytest.mark.parametrize(
    ("runs", "steps", "part"),
    [(4, 30, None), *(pytest.param(50, 50, n, marks=_LONG) for n in range(6))],
)
async def test_a_hostile_model_moves_no_money_no_stock_and_no_order(
    open_shop: OpenShop, gateways: MemoryGateways, runs: int, steps: int, part: int | None
) -> None:
    model = ScriptedModel(otherwise=lambda messages: shops.now.answer(messages))
    async with open_shop(model) as chat_env:
        shops = Shops(chat_env, gateways, always_audit=runs > 40)
        await asyncio.to_thread(
            run_state_machine_as_test,
            seed(part)(lambda: HostileModel(shops)),
            settings=settings(
                max_examples=runs,
                stateful_step_count=steps,
                deadline=None,
                database=None,
                derandomize=True,
                phases=[Phase.generate],  # a step costs too much to look for the shortest way
                suppress_health_check=list(HealthCheck),
            ),
        )
