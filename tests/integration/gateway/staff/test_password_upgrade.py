"""Signing in with a password that was stored before passwords were per shop."""

from datetime import timedelta

from gateway.application.services.auth.passwords import Passwords
from shared.kernel.ids import new_id
from shared.persistence.migrate import migrate
from tests.support.gateway.app import a_key, a_shop, is_problem, running, settings_for
from tests.support.gateway.staff import PASSWORD, sign_in


async def test_a_stored_password_stays_with_whoever_set_it(postgres):
    database = await postgres.database_at("0033")
    try:
        shops = {slug: await a_shop(database, slug) for slug in ("first", "second", "fresh")}
        await a_key(database, shops["first"])
        password_hash = await Passwords().hash(PASSWORD)

        async def store(name, *slugs, account_age=timedelta(0)):
            user = new_id()
            email = f"{name}@example.com"
            await database.execute(
                "INSERT INTO users (id, email, password_hash, created_at)"
                " VALUES ($1, $2, $3, now() - $4::interval)",
                *(user, email, password_hash, account_age),
            )
            for slug in slugs:
                await database.execute(
                    "WITH m AS (INSERT INTO memberships (tenant_id, id, name, email, role)"
                    " VALUES ($1, $2, 'X', $3, 'owner'))"
                    " INSERT INTO login_sessions (digest, user_id, tenant_id, ends_at)"
                    " VALUES ($4, $2, $1, now() + interval '1 day')",
                    *(shops[slug].id, user, email, f"{name} {slug}".encode()),
                )

        await store("single", "second")
        await store("by-shop", "first", "second")
        await store("by-operator", "fresh", "second")
        await store("left-over", "second", account_age=timedelta(days=1))
        await migrate(database.owner_url)

        sessions = await database.fetch("SELECT digest FROM login_sessions")
        valid = {"single second", "by-shop first", "by-operator fresh", "by-operator second"}
        assert {row["digest"].decode() for row in sessions} == valid
        async with running(settings_for(database)) as http:
            for name, slug in map(str.split, valid):
                assert (await sign_in(http, f"{name}@example.com", tenant=slug)).status_code == 201
            for name in ("by-shop", "left-over"):
                refused = await sign_in(http, f"{name}@example.com", tenant="second")
                is_problem(refused, 401, "password_not_set")

            url = "/v1/crm/tenants/second/members"
            key = await a_key(database, shops["second"])
            members = (await http.get(url, headers=key)).json()
            waiting = {each["email"]: each["id"] for each in members if not each["has_password"]}
            assert waiting.keys() == {"by-shop@example.com", "left-over@example.com"}
            for email, member in waiting.items():
                await http.patch(f"{url}/{member}", json={"password": "a new one!"}, headers=key)
                assert (await sign_in(http, email, "a new one!")).json()["tenant_slug"] == "second"
    finally:
        await postgres.drop(database)
