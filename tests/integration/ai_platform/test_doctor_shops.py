"""``doctor`` says a note once, with the shops that it concerns."""

from ai_platform.doctor.health import check_health
from ai_platform.doctor.report import name_some
from tests.support import rows

NAMES = ("Kopi Senja", "Kue Rina", "Toko Besi")


async def test_a_note_of_many_shops_is_said_once_and_names_them(test_database):
    for name in NAMES:
        await rows.a_channel(test_database, await rows.a_tenant(test_database, name=name))
    await test_database.execute(
        "UPDATE channels SET state = 'failed', name = 'HP', phone = NULL, first_linked_at = now(),"
        " unable_to_send_since = now() - interval '1 hour'"
        " WHERE tenant_id IN (SELECT id FROM tenants WHERE name <> 'Kue Rina')"
    )

    told = [each.message for each in await check_health(test_database.url, None)]

    [disconnected] = [each for each in told if "unable to send" in each]
    assert [name in disconnected for name in NAMES] == [True, False, True]


def test_a_long_list_of_shops_ends_with_a_count():
    assert name_some(list("abcdefghijkl")) == "a, b, c, d, e, f, g, h, i, j and 2 more shops"
