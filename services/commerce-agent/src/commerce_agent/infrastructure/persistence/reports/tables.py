"""Tables behind the reports. Everything in them can be derived from other tables."""

from sqlalchemy import (
    BigInteger,
    CheckConstraint,
    Column,
    Date,
    Index,
    PrimaryKeyConstraint,
    Table,
    Text,
    text,
)
from sqlalchemy.dialects.postgresql import JSONB, UUID

from shared.persistence.metadata import metadata, tenant_id, timestamp_column

report_changes = Table(
    "report_changes",
    metadata,
    tenant_id(),
    Column("subject_id", UUID, nullable=False),
    Column("id", UUID, nullable=False, server_default=text("gen_random_uuid()")),
    timestamp_column("since", required=True),
    PrimaryKeyConstraint("tenant_id", "subject_id", "id"),
)
"""Orders and conversations whose facts are out of date from ``since`` on.

Triggers only ever add rows, so writers never wait for each other or for a refresh.
"""

report_facts = Table(
    "report_facts",
    metadata,
    tenant_id(),
    Column("subject_id", UUID, nullable=False),
    Column("day", Date, nullable=False),
    Column("figures", JSONB, nullable=False),
    PrimaryKeyConstraint("tenant_id", "subject_id", "day"),
)
"""What one order or conversation adds to a day's totals, as ``[metric, key, value]`` triples."""

report_totals = Table(
    "report_totals",
    metadata,
    tenant_id(),
    Column("metric", Text, nullable=False),
    Column("span", Text, nullable=False),
    Column("day", Date, nullable=False),
    Column("key", Text, nullable=False),
    Column("value", BigInteger, nullable=False),
    PrimaryKeyConstraint("tenant_id", "metric", "span", "day", "key"),
    CheckConstraint("span in ('day', 'month')", name="span"),
    Index("ix_report_totals_empty", "tenant_id", postgresql_where=text("value = 0")),
)
"""The sums of `report_facts` by day and by month. A month's ``day`` is its first."""
