"""A failing outside service is a health problem of its shop, until a call succeeds."""

from contextlib import aclosing
from functools import partial

import pytest
import pytest_asyncio

from commerce_agent.application.ports.delivery import Parcel
from commerce_agent.application.services.delivery.settings import DeliverySettings
from commerce_agent.application.tasks import Email
from commerce_agent.domain.services.delivery.couriers import RateProvider
from commerce_agent.infrastructure.alerts.sender import Notification
from commerce_agent.infrastructure.delivery.gateways import HttpCourierGateways
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.smtp import SmtpMailer
from shared.config.settings import BucketSettings
from shared.health.service_calls import Cause, OutsideService, ServiceCall
from shared.health.service_failures import service_watch
from shared.health.service_texts import word_failure
from shared.kernel.errors import DomainError
from shared.kernel.ids import new_id
from shared.media.open import open_media
from tests.support.fakes.fake_biteship import KEY, FakeBiteship
from tests.support.fakes.fake_waha import Reset, Status
from tests.support.fakes.receiver import Receiver, Reply
from tests.support.gateway.app import KEYS, a_shop
from tests.support.gateway.team import a_browser

PARCEL = Parcel(origin_postal_code="40111", postal_code="60241", grams=1000, value=10_000)
NO_BALANCE = "Biteship has no balance left"


@pytest.fixture
def watch(platform):
    return service_watch(platform.health.database)


@pytest_asyncio.fixture(loop_scope="session")
async def biteship():
    async with FakeBiteship() as server:
        yield server


@pytest_asyncio.fixture(loop_scope="session")
async def couriers(platform, shop, watch, biteship):
    uow = partial(SqlUnitOfWork, platform.health.database)
    async with aclosing(HttpCourierGateways(ProviderHttp([biteship.host]), biteship.url)) as http:
        settings = DeliverySettings(uow, KEYS, http, watch)
        await settings.connect(
            shop.id,
            provider=RateProvider.BITESHIP,
            origin_postal_code="40111",
            couriers=["jne"],
            key=KEY,
        )
        yield settings


async def ask_rates(couriers, shop):
    async with couriers.uow(shop.id) as uow:
        tenant = await uow.tenants.get(shop.id)
    await couriers.gateway(tenant, tenant.delivery.account).rates(PARCEL, ["jne"])


async def titles(platform, shop):
    await platform.health.check()
    problems = platform.health.latest.of_shop((), shop.id)
    return [
        problem.wording("en").title for problem in problems if problem.kind.startswith("service_")
    ]


async def test_an_empty_balance_is_told_by_name_and_lasts_until_disconnected(
    platform, shop, couriers, biteship
):
    owner = await a_browser(platform, shop, "owner")
    biteship.has_balance = False
    with pytest.raises(DomainError):
        await ask_rates(couriers, shop)

    await platform.check_health()
    assert owner.titles.count("Biteship kehabisan saldo") == 1
    assert await titles(platform, await a_shop(platform.db)) == []

    await platform.pass_time(minutes=40)
    assert await titles(platform, shop) == [NO_BALANCE]
    await couriers.disconnect(shop.id)
    assert await titles(platform, shop) == []


async def test_each_cause_is_named_and_a_rejected_parcel_is_none(
    platform, shop, couriers, biteship
):
    for fault, expected in (
        (Reset(), ["Biteship did not answer"]),
        (Status(503), ["Biteship answered with an error"]),
        (Status(429), ["Biteship reports that a usage limit is reached"]),
        (Status(401), ["Biteship refused the key or the account"]),
        (Status(400, {"success": False, "error": "Weight is over the limit"}), []),
    ):
        biteship.fault("/v1/rates/couriers", fault)
        with pytest.raises(DomainError):
            await ask_rates(couriers, shop)
        assert await titles(platform, shop) == expected

        await ask_rates(couriers, shop)
        assert await titles(platform, shop) == []


async def test_a_passing_failure_is_forgotten_half_an_hour_after_its_last_call(
    platform, shop, watch
):
    async def fail():
        await watch.record(ServiceCall(shop.id, OutsideService.COURIERS), Cause.NO_ANSWER)
        query = "SELECT failing_since FROM service_failures WHERE tenant_id = $1"
        return await platform.db.fetchval(query, shop.id)

    since = await fail()
    await platform.pass_time(minutes=20)
    assert await fail() == since
    await platform.pass_time(minutes=20)
    assert await titles(platform, shop) == ["Biteship did not answer"]

    await platform.pass_time(minutes=11)
    assert await titles(platform, shop) == []
    assert await fail() > since


async def test_a_failure_that_returns_is_told_again_after_a_quiet_period(platform, shop, watch):
    owner = await a_browser(platform, shop, "owner")
    call = ServiceCall(shop.id, OutsideService.COURIERS)

    for minutes, count in ((0, 1), (1, 1), (15, 2)):
        await platform.pass_time(minutes=minutes)
        await watch.record(call, Cause.NO_ANSWER)
        await platform.check_health()
        assert owner.titles.count("Biteship tidak menjawab") == count

        await watch.clear(call)
        await platform.health.check()


async def test_a_bucket_that_can_only_be_read_keeps_failing(platform, shop, watch):
    path = f"{shop.id}/a.jpg"
    async with Receiver() as server:
        settings = BucketSettings(
            media_s3_bucket="media",
            media_s3_endpoint=f"http://127.0.0.1:{server.port}",
            media_s3_access_key_id="id",
            media_s3_secret_access_key="secret",
        )
        media = open_media(None, settings, watch)
        stored = Reply(200, {"etag": '"1"'})
        server.script(stored, Reply(403), Reply(404), stored)

        await media.put(path, b"x")
        with pytest.raises(DomainError):
            await media.put(path, b"x")
        assert await media.find(path) is None
        assert await titles(platform, shop) == ["The file storage refused the key or the account"]

        await media.put(path, b"x")
        assert await titles(platform, shop) == []


async def test_a_number_that_is_switched_off_is_no_longer_failing(platform, shop, watch):
    call = ServiceCall(shop.id, OutsideService.WHATSAPP, subject_id=shop.channel_id, name="Meta")
    await watch.record(call, Cause.ERROR)
    assert await titles(platform, shop) == ["The WhatsApp server (Meta) answered with an error"]

    await platform.db.execute("UPDATE channels SET active = false WHERE id = $1", shop.channel_id)
    assert await titles(platform, shop) == []


async def test_a_mail_server_fails_until_it_takes_a_mail(platform, shop):
    mailer = SmtpMailer(platform.health.database, KEYS, platform.health.settings.email)
    email = Email(to="ani@example.com", subject="Halo", text="Halo")
    platform.mailbox.refusals.append("451 Try again later")
    with pytest.raises(DomainError):
        await mailer.send(shop.id, email, "1")
    assert await titles(platform, shop) == ["The mail server answered with an error"]

    await mailer.send(shop.id, email, "1")
    assert await titles(platform, shop) == []


async def test_a_push_service_fails_until_its_device_is_removed(platform, shop):
    await a_browser(platform, shop, "owner")
    own = "FROM push_subscriptions WHERE tenant_id = $1"
    device = await platform.db.fetchval(f"SELECT id {own}", shop.id)
    notification = Notification(title="Halo", body="", url="/", lang="id", tag="1")
    platform.push.script(Reply(503))
    with pytest.raises(DomainError):
        await platform.health.alerts.sender.push(shop.id, device, notification)
    assert await titles(platform, shop) == ["The notification service answered with an error"]

    await platform.db.execute(f"DELETE {own}", shop.id)
    assert await titles(platform, shop) == []


async def test_a_failure_that_cannot_be_stored_still_reaches_the_caller(watch):
    of_deleted_shop = ServiceCall(new_id(), OutsideService.PAYMENTS)
    with pytest.raises(TimeoutError, match="of the provider"):
        async with watch.calling(of_deleted_shop):
            raise TimeoutError("of the provider")


def test_every_service_and_cause_has_its_own_title_in_both_languages():
    wordings = [
        word_failure(service, cause, "Xendit", language)
        for service in OutsideService
        for cause in Cause
        for language in ("en", "id")
    ]
    assert all(map(all, wordings))
    assert len({wording.title for wording in wordings}) == len(wordings)
