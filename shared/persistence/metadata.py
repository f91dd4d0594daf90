"""The SQLAlchemy MetaData of all tables, and builders for tables, columns, keys and indexes."""

from collections.abc import Iterable
from decimal import Decimal
from typing import Any, Final

from sqlalchemy import (
    Column,
    DateTime,
    Dialect,
    ForeignKeyConstraint,
    Index,
    MetaData,
    Numeric,
    Table,
    TypeDecorator,
    text,
)
from sqlalchemy.dialects.postgresql import UUID
from sqlalchemy.schema import SchemaItem

from shared.kernel.exact import Exact, exact

metadata = MetaData(
    naming_convention={
        "ix": "ix_%(table_name)s_%(column_0_N_name)s",
        "uq": "uq_%(table_name)s_%(column_0_N_name)s",
        "ck": "ck_%(table_name)s_%(constraint_name)s",
        "fk": "fk_%(table_name)s_%(column_0_N_name)s_%(referred_table_name)s",
        "pk": "pk_%(table_name)s",
    }
)

NOW = text("platform_now()")
"""The database clock, used for all due times, leases and expiries."""


class ExactType(TypeDecorator[Exact]):
    """A ``numeric`` that is written without final zeros, and read as an ``int`` if it is whole."""

    impl = Numeric
    cache_ok = True

    def process_bind_param(self, value: Exact | None, dialect: Dialect) -> Exact | None:
        return None if value is None else exact(value)

    def process_result_value(self, value: Decimal | None, dialect: Dialect) -> Exact | None:
        return None if value is None else exact(value)


EXACT: Final = ExactType()


def sql_list(members: Iterable[str]) -> str:
    """Write constants as SQL literals. Unlike parameters, they can match a partial index."""
    return ", ".join(f"'{member}'" for member in members)


def tenant_id(**options: Any) -> Column[Any]:
    """Build the ``tenant_id`` column, which leads every key and drives row-level security."""
    return Column("tenant_id", UUID, nullable=False, **options)


def tenant_table(name: str, *items: SchemaItem) -> Table:
    """Build a table whose key is ``tenant_id`` and the given columns with ``primary_key``."""
    return Table(name, metadata, tenant_id(primary_key=True), *items)


def entity_table(name: str, *items: SchemaItem) -> Table:
    """Build a table whose key is ``tenant_id`` and a UUID ``id``."""
    return tenant_table(name, Column("id", UUID, primary_key=True), *items)


def timestamp_column(name: str, *, required: bool = False, now: bool = False) -> Column[Any]:
    """Build a ``timestamptz`` column. With ``now`` it defaults to the database clock."""
    return Column(
        name,
        DateTime(timezone=True),
        nullable=not (required or now),
        server_default=NOW if now else None,
    )


def belongs_to(table: str, column: str | None = None, **options: Any) -> ForeignKeyConstraint:
    """Build the foreign key to the row's tenant or, by ``column``, to a row of the same tenant."""
    if column is None:
        return ForeignKeyConstraint(["tenant_id"], [f"{table}.id"], **options)
    target = [f"{table}.tenant_id", f"{table}.id"]
    return ForeignKeyConstraint(["tenant_id", column], target, **options)


def full_text_index(name: str) -> Index:
    """Build the full-text index on ``body`` that ``conversations_found`` searches."""
    words = text("to_tsvector('simple', translate(body, '/._&+-', '      '))")
    return Index(
        name, words, postgresql_using="gin", postgresql_with={"gin_pending_list_limit": 256}
    )


def lookup_index(name: str, column: str) -> Index:
    """Build a partial index on a nullable id column.

    It deliberately omits ``tenant_id``. Every query filters by tenant, and on a small table the
    planner would pick any index that starts with it and scan all of that tenant's rows.
    """
    return Index(name, column, postgresql_where=text(f"{column} is not null"))


def retention_index(table: str, column: str, where: str) -> Index:
    """Build the partial index of the rows that retention has yet to handle, oldest first."""
    return Index(f"ix_{table}_retention", "tenant_id", column, postgresql_where=text(where))
