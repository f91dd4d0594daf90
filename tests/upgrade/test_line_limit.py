"""The limit of units per line that releases stored by default."""

from shared.persistence.migrate import migrate
from tests.support import rows


async def test_the_stored_default_is_raised_and_an_own_limit_stays(postgres):
    db = await postgres.database(migrated=False)
    try:
        await migrate(db.owner_url, "0099")
        for limit in (20, 100):
            await db.execute(
                "UPDATE tenants SET selling = jsonb_build_object('most_per_line', $2::int)"
                " WHERE id = $1",
                await rows.a_tenant(db),
                limit,
            )

        await migrate(db.owner_url)

        limits = await db.fetch("SELECT (selling ->> 'most_per_line')::int FROM tenants ORDER BY 1")
        assert [each[0] for each in limits] == [20, 10_000]
    finally:
        await postgres.drop(db)
