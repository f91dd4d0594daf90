"""The ``.sql`` files hold the current text of every function and trigger."""

import re
from pathlib import Path

import pytest

from commerce_agent.domain.value_objects import order_status
from commerce_agent.domain.value_objects.order_status import TO_FULFIL_STATUSES, OrderStatus

ROOT = Path(__file__).parents[4]
DEFINITIONS = """
    SELECT oid::regprocedure::text,
           pg_get_functiondef(oid) || coalesce(proacl::text, 'anyone may execute')
    FROM pg_proc WHERE pronamespace = 'public'::regnamespace
    UNION ALL
    SELECT tgname || ' on ' || tgrelid::regclass, pg_get_triggerdef(oid)
    FROM pg_trigger WHERE NOT tgisinternal
"""
FUNCTIONS = """
    SELECT string_agg(oid::regprocedure::text, ', ') FROM pg_proc
    WHERE pronamespace = 'public'::regnamespace
"""


def source_files(pattern):
    folders = ("shared", "services", "cli")
    return sorted(path for folder in folders for path in (ROOT / folder).rglob(pattern))


def without_layout(sql):
    """Reduce SQL to its tokens, without comments. String literals stay as they are."""
    tokens = re.findall(r"'[^']*'|--.*|\w+|\S", sql)
    return " ".join(token for token in tokens if not token.startswith("--"))


async def definitions(connection):
    return {name: without_layout(sql) for name, sql in await connection.fetch(DEFINITIONS)}


@pytest.fixture(params=["postgres", "embedded_postgres"])
def server(request):
    return request.getfixturevalue(request.param)


async def test_the_files_define_exactly_what_the_migrations_install(server):
    database = await server.database()
    async with database.admin() as connection:
        migrated = await definitions(connection)
        # A body may call a function of a later file. A plain CREATE refuses a second definition.
        await connection.execute("SET ROLE platform_owner; SET check_function_bodies = off")
        await connection.execute(f"DROP FUNCTION {await connection.fetchval(FUNCTIONS)} CASCADE")
        assert await definitions(connection) == {}
        for path in source_files("*.sql"):
            assert "OR REPLACE" not in path.read_text(), path
            await connection.execute(path.read_text())
        from_files = await definitions(connection)
    await server.drop(database)

    assert from_files == migrated


def test_a_new_migration_carries_its_own_text():
    borrows = re.compile(
        r"get_revision|import_module|read_text|open\(|^(from|import) (shared|\.)", re.MULTILINE
    )

    found = [
        path.name for path in source_files("versions/[0-9]*.py") if borrows.search(path.read_text())
    ]

    assert found == ["0068_broadcasts.py"]  # released


def order_status_lists(source):
    """Find the lists of literals after ``status IN`` or ``ARRAY`` that hold only order statuses."""
    found = re.findall(
        r"(?:\bstatus (?:NOT )?IN\s*\(|ARRAY\[)('[\w\s',\"]+')[)\]]", source, re.IGNORECASE
    )
    lists = [set(re.findall(r"\w+", each)) for each in found]
    return [each for each in lists if each <= set(OrderStatus)]


def functions_in_files():
    sql = "".join(path.read_text() for path in source_files("*.sql"))
    return dict(re.findall(r"CREATE FUNCTION (\w+)\(.*?\$\$(.*?)\$\$", sql, re.DOTALL))


def test_the_files_list_the_statuses_that_order_status_does():
    paid = set(order_status.PAID_STATUSES)

    found = {name: order_status_lists(body) for name, body in functions_in_files().items()}

    assert {name: lists for name, lists in found.items() if lists} == {
        "orders_follow_the_graph": [set(TO_FULFIL_STATUSES), paid],
        "record_sale": [paid],
        "follow_up_obstacle": [{status for status in OrderStatus if status.is_final}],
    }


def test_the_files_list_the_transitions_that_order_status_does():
    body = functions_in_files()["orders_follow_the_graph"]

    pairs = re.findall(r"(?<!IN )\('(\w+)', '(\w+)'\)", body)

    assert set(pairs) == {
        (start, target) for start, targets in order_status.TRANSITIONS.items() for target in targets
    }


def test_sql_in_python_takes_its_status_lists_from_order_status():
    modules = [path for path in source_files("*.py") if "migrations" not in path.parts]

    found = [path.name for path in modules if order_status_lists(path.read_text())]

    # `shared` cannot import the statuses; test_decisions.py compares this one with the domain
    assert found == ["waiting_sql.py"]
