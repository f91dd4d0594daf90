"""Catalogue import: `ai-platform catalog import` of a large file into a durable database."""

import asyncio
import csv
from pathlib import Path

from bench.machine import resident_kib
from bench.platform import Process
from bench.report import Row, row
from bench.runner import Options
from tests.support import rows
from tests.support.rows import MASTER_KEY
from tests.support.servers.postgres import PostgresForTests
from tests.support.servers.up import COMMAND

ROWS = 50_000
VARIANTS = 4
"""Of each product."""
_LOOK = 0.1
"""Seconds between two readings of the memory."""


class Catalogue:
    name = "catalogue"
    title = "Catalogue: a price list taken in by the command"

    async def run(self, options: Options) -> list[Row]:
        count = options.count(ROWS)
        file = options.folder / "list.csv"
        _write(file, count)
        seconds: list[float] = []
        growth: list[float] = []
        async with PostgresForTests(private=True, embedded=True) as server:
            for number in range(options.rounds):
                db = await server.database()
                await rows.a_tenant(db)
                took, memory = await _import(file, options.folder / f"{number}.log", db.url)
                assert await db.fetchval("SELECT count(*) FROM variants") == count
                seconds.append(took)
                half = len(memory) // 2
                growth.append(max(memory[half:]) / max(memory[:half]))
                options.say(f"round {number + 1}: {took:.1f} s")
        options.notes[self.name] = (
            f"{count:,} rows of {VARIANTS} variants each product, the start of the command "
            "included; memory is the largest of the second half over that of the first"
        )
        return [
            row("catalogue.seconds", seconds, unit="s", goal=60, better="lower"),
            row("catalogue.memory", growth, goal=1.15, better="lower"),
        ]


def _write(file: Path, count: int) -> None:
    with file.open("w", newline="") as opened:
        lines = csv.writer(opened)
        lines.writerow(["sku", "name", "variant", "category", "price", "stock"])
        for number in range(count):
            product, variant = divmod(number, VARIANTS)
            lines.writerow(
                [f"SKU-{number}", f"Barang {product}", f"Ukuran {variant}", f"Rak {product % 50}",
                 1000 + number, number % 90]
            )  # fmt: skip


async def _import(file: Path, log: Path, database_url: str) -> tuple[float, list[float]]:
    """How long it took, and what the process held all along, in KiB."""
    loop = asyncio.get_running_loop()
    environment = {"DATABASE_URL": database_url, "MASTER_KEY": MASTER_KEY.get_secret_value()}
    argv = [str(COMMAND), "catalog", "import", str(file), "--data-dir", str(file.parent)]
    began = loop.time()
    memory: list[float] = []
    process = Process(argv, log, environment)
    try:
        while (ended := process.ended()) is None:
            memory.append(resident_kib(process.pid))
            await asyncio.sleep(_LOOK)
        if ended:
            raise RuntimeError(log.read_text())
        return loop.time() - began, memory
    finally:
        process.stop()
