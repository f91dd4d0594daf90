"""Laying out the demo shops on a real database."""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from uuid import UUID

import pytest
from pydantic import SecretStr

from ai_platform.demo.opening import close_demo_login, ensure_demo_shop
from ai_platform.demo.shop import demo_shops, kopi_braga
from ai_platform.embedded import credentials
from ai_platform.embedded.credentials import DemoCredentials
from ai_platform.embedded.data_dir import DataDir
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.application.services.payments.methods import PaymentSettingsService
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.application.services.auth.bearer import Authentication
from gateway.application.services.auth.login import StaffLogin
from gateway.application.services.auth.passwords import Passwords
from gateway.application.services.setup.opening import SetupLinks
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.staff import WrongLogin
from gateway.infrastructure.persistence.api_keys import SqlApiKeyStore
from gateway.infrastructure.persistence.setup import SqlSetup
from gateway.infrastructure.persistence.staff import SqlSessions
from shared.channels.capabilities import ChannelKind
from shared.kernel.clock import utc_now
from shared.kernel.demo import CLOTHES_SHOP, DEMO_SLUGS
from shared.kernel.errors import Unauthorized
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.security.crypto import KeyRing, new_secret_key
from tests.support import rows
from tests.support.servers.postgres import TestDatabase

MASTER_KEY = SecretStr(new_secret_key())
PEPPER = SecretStr(new_secret_key())
COUNTED = ("tenants", "channels", "products", "variants", "search_synonyms", "simulator_customers")


async def _open(database: Database, folder: Path, *, login: bool = True) -> DemoCredentials:
    return await ensure_demo_shop(
        DataDir(folder), database, KeyRing(MASTER_KEY), PEPPER, login=login
    )


async def _counts(test_database: TestDatabase) -> Sequence[object]:
    return [await test_database.fetchval(f"SELECT count(*) FROM {table}") for table in COUNTED]


async def _is_in_force(database: Database, api_key: str | None) -> bool:
    try:
        caller = await Authentication(SqlApiKeyStore(database), PEPPER).caller(f"Bearer {api_key}")
    except Unauthorized:
        return False
    return caller.may(Scope.PRODUCTS_WRITE) and not caller.is_operator


def _clothes(folder: Path) -> DemoCredentials | None:
    return credentials.load_demo(DataDir(folder), CLOTHES_SHOP)


async def test_the_shops_are_laid_out(
    database: Database, test_database: TestDatabase, tmp_path: Path
) -> None:
    demo = await _open(database, tmp_path)
    shops = demo_shops().values()
    products = [product for shop in shops for product in shop.products]
    assert await _counts(test_database) == [
        2,
        2,
        len(products),
        sum(len(product.variants) for product in products),
        sum(len(shop.synonyms) for shop in shops),
        sum(len(shop.customers) for shop in shops),
    ]
    both = credentials.load_demos(DataDir(tmp_path))
    assert both[0] == demo
    for shop, known in zip(shops, both, strict=True):
        [tenant] = await test_database.fetch("SELECT * FROM tenants WHERE slug = $1", shop.slug)
        assert (str(tenant["id"]), tenant["llm_config_name"]) == (known.tenant_id, "offline")
        assert shop.address in str(tenant["profile"])
        [channel] = await test_database.fetch(
            "SELECT id, kind FROM channels WHERE tenant_id = $1", tenant["id"]
        )
        assert (str(channel["id"]), channel["kind"]) == (known.channel_id, "simulator")
        assert await _is_in_force(database, known.api_key)
    images = await test_database.fetch("SELECT jsonb_array_elements_text(images) FROM products")
    assert await test_database.fetchval("SELECT count(*) FROM price_lists") == 1
    assert len(images) > len(products)
    assert all((tmp_path / "media" / path).is_file() for (path,) in images)
    links = SetupLinks(SqlSetup(database), "http://localhost")
    assert await links.issue_first(demo_slug=DEMO_SLUGS)
    assert await links.issue_first(demo_slug=demo.tenant_slug) is None


async def _open_as_earlier_release(database, folder, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr("ai_platform.demo.opening.demo_shops", lambda: {"kopi-braga": kopi_braga()})
        return await _open(database, folder)


async def test_an_upgrade_adds_the_clothes_shop_to_the_same_login(
    database, test_database, tmp_path, monkeypatch
):
    demo = await _open_as_earlier_release(database, tmp_path, monkeypatch)
    await test_database.execute("UPDATE tenants SET name = 'Warung Saya'")
    assert await _open(database, tmp_path) == demo
    login = StaffLogin(SqlSessions(database), Passwords(), PEPPER)
    for asked, opened in ((None, demo.tenant_slug), (CLOTHES_SHOP, CLOTHES_SHOP)):
        signed_in = await login.sign_in(demo.email, demo.password, tenant=asked)
        assert signed_in.session.tenant_slug == opened


async def test_a_real_shop_under_the_clothes_shops_slug_is_left_alone(
    database, test_database, tmp_path
):
    await rows.a_tenant(test_database, slug=CLOTHES_SHOP)
    demo = await _open(database, tmp_path)
    assert _clothes(tmp_path) is None
    for table in ("products", "memberships", "api_keys", "channels"):
        owners = await test_database.fetch(f"SELECT DISTINCT tenant_id::text FROM {table}")
        assert [each for (each,) in owners] == [demo.tenant_id]


async def test_doing_it_again_changes_nothing(
    database: Database, test_database: TestDatabase, tmp_path: Path
) -> None:
    first = await _open(database, tmp_path)
    before = await _counts(test_database)
    await test_database.execute("UPDATE variants SET on_hand = 7 WHERE sku = 'KP-ESP-S'")
    assert await _open(database, tmp_path) == first
    assert await _counts(test_database) == before
    # also when nobody remembers the first time: the stock that was counted stays
    (tmp_path / "demo.json").unlink()
    again = await _open(database, tmp_path)
    assert await _counts(test_database) == before
    assert (again.tenant_id, again.channel_id) == (first.tenant_id, first.channel_id)
    assert again.webhook_secret == first.webhook_secret
    assert _clothes(tmp_path).password == again.password != first.password
    assert await test_database.fetchval("SELECT on_hand FROM variants WHERE sku = 'KP-ESP-S'") == 7


async def test_a_server_that_others_reach_ends_the_demo_login(
    database: Database, test_database: TestDatabase, tmp_path: Path
) -> None:
    private = await _open(database, tmp_path)
    clothes = _clothes(tmp_path)
    public = await _open(database, tmp_path, login=False)
    assert (_clothes(tmp_path).api_key, _clothes(tmp_path).password) == (None, None)
    assert not await _is_in_force(database, clothes.api_key)
    assert public.api_key is None
    assert not await _is_in_force(database, private.api_key)
    again = await _open(database, tmp_path)
    assert again.api_key not in (None, private.api_key)
    assert await _is_in_force(database, again.api_key)
    assert not await _is_in_force(database, private.api_key)


async def test_a_new_database_gets_a_new_shop(
    database: Database, test_database: TestDatabase, tmp_path: Path
) -> None:
    """The credentials of a database that was dropped do not count."""
    stale = DemoCredentials(
        tenant_id="019ab000-0000-7000-8000-000000000000",
        tenant_slug="kopi-braga",
        channel_id="019ab000-0000-7000-8000-000000000001",
        webhook_secret="gone",
        api_key="aip_aaaaaaaaaaaa_" + "x" * 43,
        catalogue=kopi_braga().fingerprint,
    )
    (tmp_path / "media").mkdir()
    credentials.save_demo(DataDir(tmp_path), stale)
    made = await _open(database, tmp_path)
    assert made.tenant_id != stale.tenant_id
    assert await _is_in_force(database, made.api_key)


async def test_closing_the_demo_login_ends_its_key_password_and_sessions(database, tmp_path):
    demo = await _open(database, tmp_path)
    login = StaffLogin(SqlSessions(database), Passwords(), PEPPER)
    both = credentials.load_demos(DataDir(tmp_path))
    sessions = [await login.sign_in(demo.email, demo.password, tenant=each) for each in DEMO_SLUGS]

    assert await close_demo_login(DataDir(tmp_path), database)
    assert not await close_demo_login(DataDir(tmp_path), database)

    for known, signed_in in zip(both, sessions, strict=True):
        assert not await _is_in_force(database, known.api_key)
        assert await login.session(signed_in.token) is None
        with pytest.raises(WrongLogin):
            await login.sign_in(demo.email, demo.password, tenant=known.tenant_slug)
    local_again = await _open(database, tmp_path)
    await login.sign_in(local_again.email, local_again.password)


async def test_a_revoked_demo_key_is_replaced_at_the_next_start(database, test_database, tmp_path):
    revoked = (await _open(database, tmp_path)).api_key
    await test_database.execute("UPDATE api_keys SET revoked_at = now()")
    assert await _is_in_force(database, (await _open(database, tmp_path)).api_key)
    assert not await _is_in_force(database, revoked)


async def _remove_samples(database, test_database, folder):
    """Leave the shop as the first release made it, which had none of these."""
    demo = await _open(database, folder)
    tenant_id = TenantId(UUID(demo.tenant_id))
    uow = partial(SqlUnitOfWork, database)
    await PaymentSettingsService(uow).save(tenant_id, PaymentSettings())
    await test_database.execute("TRUNCATE vouchers, knowledge_entries CASCADE")
    credentials.save_demo(DataDir(folder), replace(demo, catalogue="older"))
    return tenant_id, uow


async def _has_samples(test_database, tenant_id, uow):
    return [
        not (await PaymentSettingsService(uow).get(tenant_id)).is_link_only,
        await test_database.fetchval("SELECT EXISTS (SELECT FROM vouchers)"),
        await test_database.fetchval("SELECT EXISTS (SELECT FROM knowledge_entries)"),
    ]


async def test_an_upgrade_adds_no_made_up_terms(database, test_database, tmp_path):
    shop = await _remove_samples(database, test_database, tmp_path)
    await _open(database, tmp_path)
    assert await _has_samples(test_database, *shop) == [False] * 3


@pytest.mark.parametrize("login", [True, False])
async def test_an_upgrade_adds_no_products(database, test_database, tmp_path, login):
    await _remove_samples(database, test_database, tmp_path)
    await test_database.execute("TRUNCATE products CASCADE")
    before = await _counts(test_database)

    await _open(database, tmp_path, login=login)

    assert await _counts(test_database) == before


async def test_an_interrupted_first_load_is_completed(database, test_database, tmp_path):
    shop = await _remove_samples(database, test_database, tmp_path)
    (tmp_path / "demo.json").unlink()
    await _open(database, tmp_path)
    assert await _has_samples(test_database, *shop) == [True] * 3


async def test_a_demo_shop_with_a_real_number_gets_no_samples(database, test_database, tmp_path):
    tenant_id, uow = await _remove_samples(database, test_database, tmp_path)
    await ChannelService(uow, KeyRing(MASTER_KEY), utc_now).create(
        tenant_id, kind=ChannelKind.WAHA, name="Shop", session="s", base_url="https://waha.example"
    )
    await test_database.execute("TRUNCATE products, search_synonyms, simulator_customers CASCADE")
    (tmp_path / "demo.json").unlink()  # as after a restore without keys
    demo = await _open(database, tmp_path)
    for table in ("products", "search_synonyms", "simulator_customers"):
        assert not await test_database.fetch(f"SELECT FROM {table} WHERE tenant_id = $1", tenant_id)
    assert await _has_samples(test_database, tenant_id, uow) == [False] * 3
    assert await _is_in_force(database, demo.api_key)
