"""``ai-platform catalog`` and ``scenarios``, as the owner of a shop types them."""

import asyncio
import json
from pathlib import Path

import pytest

from shared.security.crypto import new_secret_key
from tests.support import rows
from tests.support.servers.postgres import TestDatabase
from tests.support.servers.up import ai_platform

pytestmark = pytest.mark.usefixtures("command_server")

MENU = """sku,name,variant,category,price,stock
KS-S,Kopi Susu,Kecil,Kopi,18000,10
KS-L,Kopi Susu,Besar,Kopi,24000,5
TM,Teh Melati,,Teh,delapan ribu,3
"""


@pytest.fixture
def keys() -> dict[str, str]:
    return {"MASTER_KEY": new_secret_key(), "API_KEY_PEPPER": new_secret_key()}


async def test_a_menu_is_tried_taken_in_and_written_out(
    test_database: TestDatabase, keys: dict[str, str], tmp_path: Path
) -> None:
    env = {"DATABASE_URL": test_database.url, **keys}
    await rows.a_tenant(test_database, slug="kedai")
    menu = tmp_path / "menu.csv"
    copy = tmp_path / "copy.csv"
    menu.write_text(MENU)

    async def catalog(*words: str) -> tuple[int, str]:
        told = await asyncio.to_thread(
            ai_platform, "catalog", *words, "--data-dir", str(tmp_path), env=env
        )
        return told.returncode, told.stdout + told.stderr

    async def prices() -> dict[str, int]:
        found = await test_database.fetch("SELECT sku, price FROM variants")
        return {row["sku"]: row["price"] for row in found}

    code, said = await catalog("import", str(menu), "--dry-run")
    assert (code, await prices()) == (1, {}), said
    assert "delapan ribu" in said

    code, said = await catalog("import", str(menu), "--all-or-nothing")
    assert (code, await prices()) == (1, {}), said

    code, said = await catalog("import", str(menu))
    assert (code, await prices()) == (1, {"KS-S": 18_000, "KS-L": 24_000}), said
    assert "Waits for your answer: Repair this? A row has no usable price" in said
    assert "\n  --answer repair:missing_price=yes\n" in said

    code, said = await catalog("import", str(menu), "--repair")
    assert code == 0, said
    assert "Warning: a row has no usable price" in said
    assert await test_database.fetchval("SELECT active FROM variants WHERE price = 0") is False

    assert (await catalog("export", str(copy)))[0] == 0
    before = await test_database.fetch("SELECT id, version FROM products")
    code, said = await catalog("import", str(copy), "--tenant", "kedai")
    assert code == 0, said
    assert await test_database.fetch("SELECT id, version FROM products") == before

    menu.write_text("- Klepon Rp. 1500\n")
    code, said = await catalog("import", str(menu))
    assert code == 0, said
    assert "Customers can order 1 of 1 products" in said


async def test_contacts_are_imported_with_a_mapping_and_the_rest_is_named(
    test_database: TestDatabase, keys: dict[str, str], tmp_path: Path
) -> None:
    env = {"DATABASE_URL": test_database.url, **keys}
    await rows.a_tenant(test_database, slug="kedai")
    people = tmp_path / "people.csv"
    people.write_text("Panggilan,No. HP,Kota [lama]\nSari,0813-5550-1205,Tegal\n")

    async def output(*options: str) -> str:
        words = ("customers", "import", str(people), "--data-dir", str(tmp_path), *options)
        told = await asyncio.to_thread(ai_platform, *words, env=env)
        assert told.returncode == 0, told.stderr
        return told.stdout

    tried = await output("--dry-run")
    assert "Columns read: No. HP → phone" in tried
    assert "Columns not read (no field has this name): Panggilan, Kota [lama]" in tried

    report = json.loads(await output("--column", "Panggilan=name", "--json"))
    assert (report["rows"], report["created"]) == (1, 1)
    assert await test_database.fetchval("SELECT name FROM customers") == "Sari"


def test_an_import_of_customers_refuses_to_repair(tmp_path: Path) -> None:
    people = tmp_path / "people.csv"
    people.write_text("Nama,No. HP\nSari,0813-5550-1205\n")

    words = ("customers", "import", str(people), "--data-dir", str(tmp_path), "--repair")
    told = ai_platform(*words, env={})

    assert told.returncode == 2
    assert "only an import of products" in told.stderr


async def test_scenarios_pass_only_when_every_repetition_does(tmp_path: Path) -> None:
    (tmp_path / "greeting.yaml").write_text(
        "title: A greeting sells nothing\n"
        "chat: [{customer: halo kak}]\n"
        "ends: {orders: []}\n"
        "---\n"
        "title: Nobody can have bought this\n"
        "chat: [{customer: halo kak}]\n"
        "ends: {orders: [{status: paid}]}\n"
    )
    told = await asyncio.to_thread(
        ai_platform, "scenarios", "run", str(tmp_path), "--repeat", "2", timeout=120
    )
    assert told.returncode == 1, told.stderr
    assert told.stdout.splitlines()[-1] == "1 passed, 1 failed"
    assert "2/2" in told.stdout


async def test_the_exam_plays_cases_at_once_and_prints_its_result(tmp_path) -> None:
    words = ("--exam", "--only", "Two cylinders", "--repeat", "3", "--at-once", "2")
    words += ("--json", str(tmp_path / "exam.json"))
    told = await asyncio.to_thread(ai_platform, "scenarios", "run", *words, timeout=120)
    assert told.returncode == 0, told.stderr
    assert told.stdout.splitlines()[-1] == "3 of 3 right (100%), 0 wrong but harmless, 0 harmful"
    assert "For an order:" in told.stdout
    result = json.loads((tmp_path / "exam.json").read_text())
    assert (result["right"], len(result["cases"])) == (3, 3)
    assert f"already answered: {result['repeated_questions']}, in " in told.stdout
