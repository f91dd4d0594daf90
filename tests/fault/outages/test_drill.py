"""Each outside service fails in turn in the middle of sales. The platform sees only its wire.

The seed decides when the outage begins and ends, and the order of the customers' steps.
"""

import re
import time

import pytest

from tests.support.outages.numbers import CloudNumber, WahaNumber
from tests.support.outages.sales import Sales
from tests.support.outages.shop import HOLD_MINUTES, Shop
from tests.support.outages.wire import Failure
from tests.support.outages.world import open_world

MINUTE = 60
ALERT_WITHIN = 6 * MINUTE
RECOVERY_MINUTES = 20
ALERT_TITLES = {
    "waha": "WhatsApp|WAHA|terputus|tidak memproses pesan",
    "own_waha": "WhatsApp|WAHA|terputus",
    "meta": "Meta|terputus",
    "model": "AI|[Mm]odel",
    "midtrans": "Midtrans",
    "xendit": "Xendit",
    "biteship": "Biteship",
    "moota": "Moota",
    "transcription": "suara|[Tt]ranskrip",
    "media_bucket": "[Pp]enyimpanan",
    "backup_bucket": "[Bb]ackup",
    "push": "[Nn]otifikasi|[Pp]ush",
    "smtp": "mail",
}
IN_CI = ("waha", Failure.LOGGED_OUT)
OUTAGES = [
    pytest.param(service, failure, marks=() if (service, failure) == IN_CI else pytest.mark.whole)
    for failure in Failure
    for service in ALERT_TITLES
    if failure is not Failure.LOGGED_OUT or service == "waha"
]


@pytest.mark.private_database
@pytest.mark.parametrize(("service", "failure"), OUTAGES)
async def test_an_outage_harms_no_customer_and_the_owner_hears_of_it(
    service, failure, test_database, fault_random, tmp_path
):
    async with open_world(test_database, runs_waha=service != "own_waha") as world:
        number = CloudNumber if service == "meta" else WahaNumber
        shop = Shop(world, number, "xendit" if service == "xendit" else "midtrans")
        await shop.open()
        if service == "backup_bucket":
            await world.start_backups(tmp_path)
        sales = Sales(shop)
        await sales.begin()

        wire = world.wires[service.removeprefix("own_")]
        await sell_through_outage(shop, sales, wire, failure, fault_random)
        await recover(shop, sales)

        first_failure = wire.failed_at[0]
        problems = [
            *alert_problems(shop, ALERT_TITLES[service], first_failure),
            *await sales.missing(),
            *sales.untruths(),
            *map(str, await world.auditor.violations(settled=False)),
        ]

    if problems:
        pytest.fail("\n".join([*problems, *transcript(shop, first_failure)]), pytrace=False)


async def sell_through_outage(shop, sales, wire, failure, dice):
    await shop.wait(dice.uniform(0, 30))
    await wire.fail(failure)
    if failure is Failure.LOGGED_OUT:
        await shop.number.log_out()

    # Every outage outlasts the orders' deadlines, and a logout also a queued message's hour.
    minutes = 65 if failure is Failure.LOGGED_OUT else HOLD_MINUTES
    end = time.time() + (minutes + dice.random()) * MINUTE
    steps = sales.next_steps()
    dice.shuffle(steps)
    for step in steps:
        await step()
        await shop.wait(dice.uniform(1, 15))
    await shop.call("POST", "/invitations", {"email": "eka@example.com", "name": "Eka"})

    await shop.wait(20 * MINUTE, until=lambda: wire.failed_at)
    assert wire.failed_at, "the platform never called the broken service"
    await shop.wait(max(end, wire.failed_at[0] + ALERT_WITHIN) - time.time())

    await wire.mend()
    if isinstance(shop.number, WahaNumber):
        await shop.number.reconnect(history_seconds=dice.uniform(10, 30))
    await shop.world.auditor.fault_ended()


async def recover(shop, sales):
    end = time.time() + RECOVERY_MINUTES * MINUTE
    while time.time() < end:
        await shop.wait(MINUTE)
        await sales.approve_proof()
        await shop.wait(20)
        if not await sales.missing():
            break

    await shop.wait(2 * MINUTE)  # for what is still queued, and may no longer be true


def alert_problems(shop, title, first_failure):
    delays = [at - first_failure for at, text in shop.alerts() if re.search(title, text)]
    if not delays:
        yield "owner: no alert names the service"
    elif not 0 <= delays[0] <= ALERT_WITHIN:
        yield f"owner: told {delays[0]:.0f} s after the first failed call"


def transcript(shop, first_failure):
    """Yield what everybody read from the first failed call on."""
    readers = {"owner": shop.alerts()} | {each.name: each.read for each in shop.customers}
    for name, texts in readers.items():
        for at, text in texts:
            if at >= first_failure:
                yield f"  {at - first_failure:4.0f} s, {name}: {text[-200:]!r}"
