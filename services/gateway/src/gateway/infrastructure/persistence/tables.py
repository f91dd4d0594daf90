"""The gateway's tables: API keys, idempotency keys, audit log, users and login sessions."""

from sqlalchemy import (
    BigInteger,
    Boolean,
    CheckConstraint,
    Column,
    ForeignKeyConstraint,
    Index,
    Integer,
    LargeBinary,
    Table,
    Text,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, UUID

from shared.persistence.metadata import (
    entity_table,
    metadata,
    tenant_id,
    tenant_table,
    timestamp_column,
)

api_keys = Table(
    "api_keys",
    metadata,
    Column("id", UUID, primary_key=True),
    Column("tenant_id", UUID),
    Column("name", Text, nullable=False),
    Column("prefix", Text, nullable=False, unique=True),
    Column("digest", LargeBinary, nullable=False),
    Column("scopes", ARRAY(Text), nullable=False),
    timestamp_column("created_at", now=True),
    timestamp_column("expires_at"),
    timestamp_column("revoked_at"),
    timestamp_column("last_used_at"),
    Column("created_by", UUID),
    ForeignKeyConstraint(["tenant_id"], ["tenants.id"]),
    CheckConstraint(
        "tenant_id is not null or scopes = array['platform']", name="only_operators_span_tenants"
    ),
)
"""``tenant_id`` null is an operator's key, whose only scope is ``platform``.

``created_by`` is the member or API key that made the key. Triggers revoke the key when that key is
revoked, or that member no longer has its scopes.
"""

idempotency_keys = tenant_table(
    "idempotency_keys",
    Column("route", Text, primary_key=True),
    Column("key", Text, primary_key=True),
    Column("fingerprint", LargeBinary, nullable=False),
    Column("status", Integer),
    Column("body", LargeBinary),
    timestamp_column("created_at", now=True),
    Index("ix_idempotency_keys_created_at", "created_at"),
)
"""``status`` null: the first request with this key is still running."""

audit_log = entity_table(
    "audit_log",
    Column("actor", Text, nullable=False),
    Column("action", Text, nullable=False),
    Column("subject", Text, nullable=False),
    Column("data", JSONB, nullable=False, server_default="{}"),
    timestamp_column("created_at", now=True),
    Column("actor_kind", Text, nullable=False, server_default="system"),
    Column("actor_id", UUID),
    Column("via", Text),
    Column("address", Text),
    Column("subject_id", UUID),
    Index("ix_audit_log_tenant_id_created_at_id", "tenant_id", "created_at", "id"),
)
"""Append-only: the runtime role may insert and read. The triggers named ``audit_…`` write it."""

users = Table(
    "users",
    metadata,
    Column("id", UUID, primary_key=True),
    Column("email", Text, nullable=False, unique=True),
    Column("password_hash", Text, nullable=False),
    Column("active", Boolean, nullable=False, server_default="true"),
    Column("failures", Integer, nullable=False, server_default="0"),
    timestamp_column("locked_until"),
    timestamp_column("failures_expire_at"),
    timestamp_column("created_at", now=True),
    CheckConstraint("email = lower(email)", name="email"),
)
"""One row per e-mail address, across shops.

``password_hash`` grants access to no shop; each membership has its own.
"""

login_failures = Table(
    "login_failures",
    metadata,
    Column("key", LargeBinary, primary_key=True),
    Column("failures", Integer, nullable=False, server_default="0"),
    timestamp_column("locked_until"),
    timestamp_column("failures_expire_at"),
    Index("ix_login_failures_failures_expire_at", "failures_expire_at"),
)
"""``key``: HMAC of a client's address, or of an e-mail address that has no account."""

setup_links = Table(
    "setup_links",
    metadata,
    Column("digest", LargeBinary, primary_key=True),
    timestamp_column("expires_at", required=True),
    Column("is_replaceable", Boolean, nullable=False, server_default=text("true")),
)
"""The unused set-up links. ``digest``: SHA-256 of the token. At most one is replaceable."""


login_sessions = Table(
    "login_sessions",
    metadata,
    Column("digest", LargeBinary, primary_key=True),
    Column("user_id", UUID, nullable=False),
    tenant_id(),
    timestamp_column("created_at", now=True),
    timestamp_column("seen_at", now=True),
    timestamp_column("ends_at", required=True),
    timestamp_column("confirmed_until"),
    ForeignKeyConstraint(["tenant_id", "user_id"], ["memberships.tenant_id", "memberships.id"]),
    Index("ix_login_sessions_user_id", "user_id"),
)
"""``digest``: HMAC of the token that the browser keeps."""

second_factors = tenant_table(
    "second_factors",
    Column("member_id", UUID, primary_key=True),
    Column("secret_ciphertext", LargeBinary, nullable=False),
    Column("recovery_digests", ARRAY(LargeBinary), nullable=False, server_default="{}"),
    Column("last_step", BigInteger, nullable=False, server_default="0"),
    timestamp_column("created_at", now=True),
    timestamp_column("confirmed_at"),
    ForeignKeyConstraint(
        ["tenant_id", "member_id"], ["memberships.tenant_id", "memberships.id"], ondelete="CASCADE"
    ),
)
"""Members' TOTP secrets. ``last_step``: the time step of the last accepted code."""

password_links = tenant_table(
    "password_links",
    Column("digest", LargeBinary, primary_key=True),
    Column("member_id", UUID, nullable=False),
    Column("issued_by", UUID),
    timestamp_column("created_at", now=True),
    timestamp_column("expires_at", required=True),
    ForeignKeyConstraint(["tenant_id", "member_id"], ["memberships.tenant_id", "memberships.id"]),
)
"""One-time links that set a member's password. ``digest``: SHA-256 of the link's token.

``issued_by`` is the member or API key that made the link, and null for "forgot password". A trigger
on ``memberships`` deletes the links that a change of access makes unsafe.
"""
