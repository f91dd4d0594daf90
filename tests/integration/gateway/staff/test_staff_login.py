"""Signing in to the console, against PostgreSQL."""

from collections.abc import AsyncIterator
from datetime import timedelta
from functools import partial
from uuid import UUID

import pytest
import pytest_asyncio

from commerce_agent.domain.entities.member import AlreadyMember, BadEmail, LastOwner, Member
from commerce_agent.domain.value_objects.tenants.role import Role
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.application.services.auth.login import StaffLogin, caller_of
from gateway.application.services.auth.passwords import Passwords
from gateway.application.services.auth.staff import StaffService
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.staff import (
    BadPassword,
    NoShop,
    OwnersOnly,
    TooManyLogins,
    WrongLogin,
)
from gateway.infrastructure.persistence.staff import SqlAccounts, SqlSessions
from shared.persistence.database import Database, open_database
from tests.support.gateway.app import PEPPER, Shop, a_shop
from tests.support.servers.postgres import TestDatabase

PASSWORD = "kopi susu gula aren"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def database(gateway_db: TestDatabase) -> AsyncIterator[Database]:
    async with open_database(gateway_db.settings) as opened:
        yield opened


@pytest.fixture
def staff(database: Database) -> StaffService:
    return StaffService(partial(SqlUnitOfWork, database), SqlAccounts(database), Passwords())


@pytest.fixture
def login(database: Database) -> StaffLogin:
    return StaffLogin(SqlSessions(database), Passwords(), PEPPER, now=_always_later())


def _always_later() -> _Later:
    return _Later()


class _Later:
    """A clock by which everything remembered is too old, so that each look is a new one."""

    def __init__(self) -> None:
        self.seconds = 0.0

    def __call__(self) -> float:
        self.seconds += 60
        return self.seconds


async def hire(
    staff: StaffService, shop: Shop, role: Role = Role.OWNER, *, email: str | None = None
) -> Member:
    return await staff.add(
        shop.id,
        email=email or f"Sari@{shop.slug}.example",
        name="Sari",
        password=PASSWORD,
        role=role,
    )


@pytest.mark.quick
async def test_session_is_valid_from_sign_in_to_sign_out(
    staff: StaffService, login: StaffLogin, shop: Shop
) -> None:
    sari = await hire(staff, shop, Role.AGENT)
    signed_in = await login.sign_in(f" SARI@{shop.slug}.example ", PASSWORD)

    session = await login.session(signed_in.token)
    assert session == signed_in.session
    assert session is not None
    assert (session.user_id, session.role, session.tenant_slug) == (sari.id, Role.AGENT, shop.slug)
    caller = caller_of(session)
    assert (caller.tenant_id, caller.name) == (shop.id, "Sari")
    assert caller.may(Scope.CONVERSATIONS_WRITE)
    assert not caller.may(Scope.PRODUCTS_WRITE)

    await login.sign_out(signed_in.token)
    assert await login.session(signed_in.token) is None
    assert await login.session("") is None


@pytest.mark.quick
async def test_a_wrong_password_and_an_unknown_address_are_told_the_same(
    staff: StaffService, login: StaffLogin, shop: Shop
) -> None:
    await hire(staff, shop)
    for email in (f"sari@{shop.slug}.example", "nobody@example.com", "no address", "\x00"):
        with pytest.raises(WrongLogin) as refused:
            await login.sign_in(email, "something else")
        assert refused.value.detail == WrongLogin().detail


@pytest.mark.parametrize("damage", ["left(password_hash, -42)", "'no hash'"])
async def test_a_damaged_hash_is_a_wrong_password(staff, login, shop, gateway_db, damage):
    sari = await hire(staff, shop)
    query = f"UPDATE memberships SET password_hash = {damage} WHERE id = $1"
    await gateway_db.execute(query, sari.id)

    with pytest.raises(WrongLogin):
        await login.sign_in(sari.email, PASSWORD)


async def test_the_fifth_wrong_password_closes_the_account_for_a_while(
    staff: StaffService, login: StaffLogin, shop: Shop, gateway_db: TestDatabase
) -> None:
    sari = await hire(staff, shop)
    for _ in range(5):
        with pytest.raises(WrongLogin):
            await login.sign_in(sari.email, "something else")
    with pytest.raises(TooManyLogins) as refused:
        await login.sign_in(sari.email, PASSWORD)
    assert refused.value.retry_after is not None
    assert timedelta(0) < refused.value.retry_after <= timedelta(seconds=15)

    await gateway_db.execute("UPDATE users SET locked_until = NULL WHERE id = $1", sari.id)
    await login.sign_in(sari.email, PASSWORD)
    assert await _failures(gateway_db, sari.id) == 0


async def test_a_password_opens_only_the_shop_that_set_it(
    staff: StaffService, login: StaffLogin, shop: Shop, gateway_db: TestDatabase
) -> None:
    other = await a_shop(gateway_db)
    foreign = await a_shop(gateway_db)
    sari = await hire(staff, shop)
    again = await staff.add(
        other.id, email=sari.email, name="Somebody", password="another password", role=Role.AGENT
    )
    assert (again.id, again.name, again.role) == (sari.id, "Somebody", Role.AGENT)
    for password, own in ((PASSWORD, shop), ("another password", other)):
        for tenant in (None, own.slug):
            entered = await login.sign_in(sari.email, password, tenant=tenant)
            assert entered.session.tenant_id == own.id
    for password, slug in (
        (PASSWORD, other.slug),
        ("another password", shop.slug),
        (PASSWORD, foreign.slug),
    ):
        with pytest.raises(WrongLogin):
            await login.sign_in(sari.email, password, tenant=slug)


async def test_deactivation_ends_the_session_and_the_member_list_is_per_shop(
    staff: StaffService, login: StaffLogin, shop: Shop, gateway_db: TestDatabase
) -> None:
    owner = await hire(staff, shop)
    budi = await hire(staff, shop, Role.AGENT, email=f"budi@{shop.slug}.example")
    await hire(staff, await a_shop(gateway_db))
    assert {member.id for member in await staff.list(shop.id)} == {owner.id, budi.id}

    signed_in = await login.sign_in(budi.email, PASSWORD)
    await staff.change(shop.id, budi.id, active=False)
    assert await login.session(signed_in.token) is None
    with pytest.raises(NoShop):
        await login.sign_in(budi.email, PASSWORD)


async def test_a_new_password_ends_every_session(
    staff: StaffService, login: StaffLogin, shop: Shop
) -> None:
    sari = await hire(staff, shop)
    signed_in = await login.sign_in(sari.email, PASSWORD)
    await staff.set_password(sari.email, "a completely new one")
    assert await login.session(signed_in.token) is None
    await login.sign_in(sari.email, "a completely new one")


async def test_a_shop_keeps_an_owner_and_only_owners_make_owners(
    staff: StaffService, login: StaffLogin, shop: Shop
) -> None:
    owner = await hire(staff, shop)
    admin = await hire(staff, shop, Role.ADMIN, email=f"admin@{shop.slug}.example")
    for attempt in (
        staff.change(shop.id, owner.id, active=False),
        staff.change(shop.id, owner.id, role=Role.AGENT),
    ):
        with pytest.raises(LastOwner):
            await attempt
    asking = caller_of((await login.sign_in(admin.email, PASSWORD)).session)
    for attempt in (
        staff.change(shop.id, admin.id, role=Role.OWNER, by=asking),
        staff.change(shop.id, owner.id, active=False, by=asking),
    ):
        with pytest.raises(OwnersOnly):
            await attempt
    assert {member.role: member.active for member in await staff.list(shop.id)} == {
        Role.OWNER: True,
        Role.ADMIN: True,
    }


async def test_bad_email_short_password_and_duplicate_member_are_refused(
    staff: StaffService, shop: Shop
) -> None:
    for email, password, kind in (
        ("sari", PASSWORD, BadEmail),
        ("sari@x.example, budi@x.example", PASSWORD, BadEmail),
        ("sari@x.example", "short", BadPassword),
    ):
        with pytest.raises(kind):
            await staff.add(shop.id, email=email, name="", password=password, role=Role.AGENT)
    await hire(staff, shop)
    with pytest.raises(AlreadyMember):
        await hire(staff, shop)
    assert len(await staff.list(shop.id)) == 1


def test_only_the_sessions_own_forms_are_believed(login: StaffLogin) -> None:
    token = login.form_token("mine")
    assert login.is_own_form("mine", token)
    for session, given in (("another", token), ("mine", None), ("mine", ""), ("mine", "é")):
        assert not login.is_own_form(session, given)


async def _failures(database: TestDatabase, user_id: UUID) -> object:
    return await database.fetchval("SELECT failures FROM users WHERE id = $1", user_id)
