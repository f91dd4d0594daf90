"""Tables for the activity of staff and programs."""

from sqlalchemy import Column, Index, Text, Uuid
from sqlalchemy.dialects.postgresql import JSONB

from shared.persistence.metadata import (
    belongs_to,
    lookup_index,
    tenant_table,
    timestamp_column,
)

activities = tenant_table(
    "activities",
    Column("id", Uuid, primary_key=True),
    Column("actor", Text, nullable=False),
    Column("actor_id", Uuid),
    Column("batch_id", Uuid),
    timestamp_column("created_at", now=True),
    belongs_to("tenants", ondelete="CASCADE"),
    Index("ix_activities_created", "tenant_id", "created_at", "id"),
    lookup_index("ix_activities_batch", "batch_id"),
)
"""The append-only record of the requests that took a step or undid one."""

activity_steps = tenant_table(
    "activity_steps",
    Column("id", Uuid, primary_key=True),
    Column("activity_id", Uuid),
    Column("kind", Text, nullable=False),
    Column("data", JSONB, nullable=False),
    Column("undone_by", Uuid),
    timestamp_column("created_at", now=True),
    belongs_to("tenants", ondelete="CASCADE"),
    belongs_to("activities", "activity_id", name="fk_activity_steps_activity"),
    belongs_to("activities", "undone_by", name="fk_activity_steps_undone_by"),
    lookup_index("ix_activity_steps_activity", "activity_id"),
    lookup_index("ix_activity_steps_undone_by", "undone_by"),
)
"""Only ``undone_by`` of a step ever changes."""

activity_subjects = tenant_table(
    "activity_subjects",
    Column("subject_id", Uuid, primary_key=True),
    Column("step_id", Uuid, primary_key=True),
    belongs_to("tenants", ondelete="CASCADE"),
)
"""Each step's `Step.subject_ids`. Under row-level security, an array would use no index."""
