"""The table of background imports."""

from sqlalchemy import Column, Integer, LargeBinary, PrimaryKeyConstraint, Table, Text, Uuid

from shared.persistence.metadata import metadata, tenant_id, timestamp_column

import_runs = Table(
    "import_runs",
    metadata,
    tenant_id(),
    Column("id", Uuid, nullable=False),
    Column("kind", Text, nullable=False),
    Column("attempt", Integer, nullable=False),
    Column("file", LargeBinary),
    Column("run", LargeBinary, nullable=False),
    timestamp_column("updated_at", now=True),
    PrimaryKeyConstraint("tenant_id", "id"),
)
"""Files in the import wizard, deleted after a day.

``run`` is JSON, stored as bytes because ``jsonb`` refuses the NUL characters that a file may hold.
"""
