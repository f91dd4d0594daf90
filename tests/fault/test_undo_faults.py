"""Twin shops whose gateway is killed in the middle of undos, which the owner then taps again."""

import asyncio

import httpx2
import pytest

from shared.persistence.database import open_database
from tests.support.gateway.app import MASTER_KEY, PEPPER
from tests.support.money.seeds import SEEDS
from tests.support.money.twins.play import Twins
from tests.support.money.twins.shop import TwinShop
from tests.support.servers.stack import Stack
from tests.support.waiting import until

SECRETS = {
    "API_KEY_PEPPER": PEPPER.get_secret_value(),
    "MASTER_KEY": MASTER_KEY.get_secret_value(),
}
TABLES = ("ledger_entries", "variants", "orders", "domain_events", "activity_steps")
"""The process dies once before its first write to each of these."""
WAITING = "SELECT EXISTS (SELECT FROM pg_locks WHERE relation = $1::text::regclass AND NOT granted)"


class KilledTwins(Twins):
    def __init__(self, stack, *arguments):
        super().__init__(*arguments)
        self.stack = stack
        self.tables = list(TABLES)

    async def undo(self, activity_id):
        if not self.tables:
            return await super().undo(activity_id)
        table = self.tables[0]
        before = await self._state()

        async with self.stack.database.admin() as connection, connection.transaction():
            await connection.execute(f"LOCK TABLE {table} IN SHARE MODE")
            request = asyncio.create_task(super().undo(activity_id))

            async def has_stopped():
                return request.done() or await connection.fetchval(WAITING, table)

            await until(has_stopped)
            if request.done():  # this undo does not write to that table
                return request.result()
            self.stack.kill("gateway")
            with pytest.raises(httpx2.TransportError):
                await request

        self.log.append(f"killed before writing {self.tables.pop(0)}")
        self.stack.start("gateway")
        await self.stack.ready()
        assert await self._state() == before
        return await self.undo(activity_id)

    async def _state(self):
        return await self.erring.books(), await self.erring.standing_activities()


@pytest.mark.whole
@pytest.mark.timeout(300)
@pytest.mark.parametrize("seed", SEEDS[:2])
async def test_a_killed_undo_changes_nothing_and_works_when_tapped_again(
    tmp_path, embedded_postgres, seed
):
    stack = Stack(tmp_path, services=("gateway",), settings=SECRETS, postgres=embedded_postgres)
    async with stack, open_database(stack.database.settings) as database:
        shops = [await TwinShop(stack.http, stack.database, database).open() for _ in range(2)]
        twins = KilledTwins(stack, *shops, seed)

        await twins.play(200, every=2, until=lambda: not twins.tables)
        await stack.auditor.fault_ended()  # no worker runs, so queued work has only aged

    assert twins.tables == []
