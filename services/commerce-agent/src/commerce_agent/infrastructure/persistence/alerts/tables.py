"""The tables of alerts."""

from sqlalchemy import (
    Column,
    DateTime,
    LargeBinary,
    Text,
    UniqueConstraint,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, UUID

from shared.persistence.metadata import (
    NOW,
    belongs_to,
    entity_table,
    tenant_table,
    timestamp_column,
)
from shared.persistence.tables import Xid8

alert_senders = tenant_table(
    "alert_senders",
    Column("vapid_public_key", Text, nullable=False),
    Column("vapid_key_ciphertext", LargeBinary, nullable=False),
    Column("seen_tx", Xid8, nullable=False),
    Column("seen_id", UUID, nullable=False),
    Column("health_alerts", JSONB, nullable=False, server_default=text("'{}'")),
    Column("work_alerts", JSONB, nullable=False, server_default=text("'{}'")),
    timestamp_column("work_since", now=True),
    Column("work_check_at", DateTime(timezone=True), server_default=NOW),
    Column("outages", JSONB, nullable=False, server_default=text("'{}'")),
    belongs_to("tenants"),
)
"""One row per shop that uses alerts.

``seen_tx`` and ``seen_id`` are the cursor of the last dispatched event. ``health_alerts`` and
``outages`` hold its `HealthLog`.

``work_alerts`` holds the last alert of each item of open work, and ``work_check_at`` the time at
which the next becomes overdue. What opened or was due before ``work_since`` causes no alert.
"""

alert_preferences = tenant_table(
    "alert_preferences",
    Column("member_id", UUID, primary_key=True),
    Column("muted", ARRAY(Text), nullable=False, server_default=text("'{}'")),
    Column("phone", Text),
    Column("language", Text),
    belongs_to("memberships", "member_id"),
)
"""``muted`` lists the kinds that are off, so a kind added by an upgrade starts on."""

push_subscriptions = entity_table(
    "push_subscriptions",
    Column("member_id", UUID, nullable=False),
    Column("endpoint", Text, nullable=False),
    Column("p256dh", Text, nullable=False),
    Column("auth_ciphertext", LargeBinary, nullable=False),
    Column("name", Text, nullable=False),
    timestamp_column("created_at", now=True),
    timestamp_column("sent_at"),
    Column("error", Text),
    Column("session_digest", LargeBinary),
    UniqueConstraint("tenant_id", "endpoint"),
    belongs_to("memberships", "member_id"),
)
