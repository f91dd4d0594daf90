"""A stored event costs the database less, and nobody sorts what customers wrote.

Runs as the owner on PostgreSQL 15 to 18 with core features only.
"""

from alembic import op

revision = "0031"
down_revision = "0030"

NEVER_SEARCHED = {
    "inbox_events": ("body", "body_sha256", "headers"),
    "queue_messages": ("payload",),
}
"""ANALYZE sorts 30,000 values of each column, and keeps some of them in the catalogue."""


def upgrade() -> None:
    # the same names as before: a counted repetition is an automaton of as many states
    _check_source("source ~ '^[a-z][a-z0-9_]*$' and length(source) <= 63")
    _set_statistics(0)


def downgrade() -> None:
    _set_statistics(-1)
    _check_source("source ~ '^[a-z][a-z0-9_]{0,62}$'")


def _check_source(condition: str) -> None:
    op.execute(
        "ALTER TABLE inbox_events DROP CONSTRAINT ck_inbox_events_source,"
        f" ADD CONSTRAINT ck_inbox_events_source CHECK ({condition})"
    )


def _set_statistics(target: int) -> None:
    for table, columns in NEVER_SEARCHED.items():
        for column in columns:
            op.execute(f"ALTER TABLE {table} ALTER {column} SET STATISTICS {target}")
