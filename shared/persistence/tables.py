"""Tables that several services use. Each service declares its other tables itself.

Primary and foreign keys start with ``tenant_id``, so a row can only reference its own tenant's
rows.
"""

from sqlalchemy import (
    BigInteger,
    Boolean,
    CheckConstraint,
    Column,
    Computed,
    Date,
    Identity,
    Index,
    Integer,
    LargeBinary,
    SmallInteger,
    Table,
    Text,
    UniqueConstraint,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, UUID
from sqlalchemy.types import UserDefinedType

from shared.persistence.metadata import (
    belongs_to,
    entity_table,
    full_text_index,
    lookup_index,
    metadata,
    retention_index,
    tenant_id,
    tenant_table,
    timestamp_column,
)


class Xid8(UserDefinedType[int]):
    """PostgreSQL's 64-bit transaction id, the order in which streams read events."""

    cache_ok = True

    def get_col_spec(self, **_: object) -> str:
        return "xid8"


tenants = Table(
    "tenants",
    metadata,
    Column("id", UUID, primary_key=True),
    Column("slug", Text, nullable=False, unique=True),
    Column("name", Text, nullable=False),
    Column("status", Text, nullable=False, server_default="active"),
    Column("currency", Text, nullable=False, server_default="IDR"),
    Column("timezone", Text, nullable=False, server_default="Asia/Jakarta"),
    Column("language", Text, nullable=False, server_default="id"),
    Column("profile", JSONB, nullable=False, server_default=text("'{}'")),
    Column("llm_config_name", Text, nullable=False, server_default="offline"),
    Column("wrapped_key", LargeBinary, nullable=False),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    Column("selling", JSONB, nullable=False, server_default=text("'{}'")),
    Column("tax", JSONB, nullable=False, server_default=text("'{}'")),
    Column("payment_settings", JSONB, nullable=False, server_default=text("'{}'")),
    Column("service", JSONB, nullable=False, server_default=text("'{}'")),
    Column("agent_rights", ARRAY(Text), nullable=False, server_default=text("'{}'")),
    Column("follow_up_rules", JSONB, nullable=False, server_default=text("'{}'")),
    timestamp_column("ai_paused_at"),
    Column("ai_paused_by", Text),
    Column("checking_model", Text),
    Column("delivery", JSONB, nullable=False, server_default=text("'{}'")),
    Column("custom_tools", JSONB, nullable=False, server_default=text("'[]'")),
    timestamp_column("deleting_since"),
    Column("storefront_enabled", Boolean, nullable=False, server_default=text("false")),
    Column("storefront", JSONB, nullable=False, server_default=text("'{}'")),
    Column("return_policy", JSONB, nullable=False, server_default=text("'{}'")),
    Column("cost_rates", JSONB, nullable=False, server_default=text("'{}'")),
    Column("earlier_cost_rates", JSONB, nullable=False, server_default=text("'{}'")),
    Column("two_factor_required", Boolean, nullable=False, server_default=text("false")),
    Column("checking_off", Boolean, nullable=False, server_default=text("false")),
    Column("forgets_quiet_chats", Boolean),
    Column("proposals_off", Boolean, nullable=False, server_default=text("false")),
    timestamp_column("books_since"),  # when the shop was upgraded from 0.3; see order_facts.py
    timestamp_column("net_sales_since"),  # when it was upgraded from 0.4; see return_facts.py
    timestamp_column("restore_missing_since"),
    timestamp_column("restored_at"),
    timestamp_column("restore_reviewed_at"),
    Column("restore_reviewed_by", Text),
    CheckConstraint("deleting_since is null or status = 'suspended'", name="deleting_is_suspended"),
    CheckConstraint("status in ('active', 'suspended')", name="status"),
    CheckConstraint("slug ~ '^[a-z0-9][a-z0-9-]{0,62}$'", name="slug"),
)

channels = entity_table(
    "channels",
    Column("kind", Text, nullable=False),
    Column("name", Text, nullable=False),
    Column("session", Text, nullable=False),
    Column("base_url", Text),
    Column("api_key_ciphertext", LargeBinary),
    Column("webhook_secret_ciphertext", LargeBinary, nullable=False),
    Column("previous_webhook_secret_ciphertext", LargeBinary),
    Column("state", Text, nullable=False, server_default="unknown"),
    Column("phone", Text),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    timestamp_column("next_send_at", now=True),
    timestamp_column("history_watermark"),
    timestamp_column("restored_at"),
    Column("gap_repair", Text, nullable=False, server_default="unknown"),
    Column("is_test", Boolean, nullable=False, server_default=text("false")),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    Column("business_account_id", Text),
    Column("verify_token_ciphertext", LargeBinary),
    timestamp_column("webhook_verified_at"),
    Column("problem", Text),
    Column("problem_detail", Text),
    timestamp_column("problem_until"),
    Column("only_templates_fail", Boolean, nullable=False, server_default=text("false")),
    timestamp_column("state_as_of"),
    Column("messaging_limit", Integer),
    timestamp_column("unable_to_send_since"),
    Column("needs_pairing", Boolean, nullable=False, server_default=text("false")),
    Column("restarts", Integer, nullable=False, server_default="0"),
    timestamp_column("restarted_at"),
    timestamp_column("first_linked_at"),
    Column("mode_offer_dismissed", Boolean, nullable=False, server_default=text("false")),
    Column("greeting_text", Text),
    Column("away_text", Text),
    Column("ai_mode", Text),
    Column("allows_demo_model", Boolean, nullable=False, server_default=text("false")),
    Column("awaits_private_contacts", Boolean, nullable=False, server_default=text("false")),
    timestamp_column("heard_until"),
    timestamp_column("reconnected_at"),
    timestamp_column("history_grew_at"),
    timestamp_column("presence_due_at"),
    timestamp_column("presence_tried_since"),
    timestamp_column("online_since"),
    Column("lockout", Text),
    timestamp_column("lockout_until"),
    timestamp_column("deleted_at"),
    timestamp_column("shut_down_at"),
    timestamp_column("shutdown_failing_since"),
    belongs_to("tenants"),
    Index(
        "uq_channels_tenant_id_name",
        "tenant_id",
        "name",
        unique=True,
        postgresql_where=text("deleted_at IS NULL"),
    ),
    CheckConstraint("kind in ('waha', 'simulator', 'whatsapp_cloud')", name="kind"),
    CheckConstraint(
        "kind <> 'whatsapp_cloud'"
        " or num_nulls(business_account_id, api_key_ciphertext, verify_token_ciphertext) = 0",
        name="cloud_has_account",
    ),
    CheckConstraint("kind <> 'waha' or base_url is not null", name="waha_has_server"),
    CheckConstraint("kind = 'simulator' or not is_test", name="test_is_simulated"),
)
"""A shop's numbers. Conversations on a channel with ``is_test`` stay out of reports.

For a Cloud API number, ``session`` is the phone number id, the API key is the access token and the
webhook secret is the app secret.
"""

sessions_to_unlink = Table(
    "sessions_to_unlink",
    metadata,
    Column("session", Text, primary_key=True),
    Column("shop_id", UUID, nullable=False),
    Column("shop_slug", Text, nullable=False),
    timestamp_column("created_at", now=True),
)
"""The sessions that deleted shops still have on WAHA_SERVER_URL."""

inbox_events = Table(
    "inbox_events",
    metadata,
    Column("id", UUID, primary_key=True),
    Column("sequence", BigInteger, Identity(always=True), nullable=False),
    tenant_id(),
    Column("source", Text, nullable=False),
    Column("endpoint_id", UUID, nullable=False),
    Column("body", LargeBinary, nullable=False),
    Column("body_sha256", LargeBinary, nullable=False),
    Column("headers", JSONB, nullable=False, server_default=text("'{}'")),
    Column("state", Text, nullable=False, server_default="received"),
    Column("reason", Text),
    timestamp_column("received_at", now=True),
    timestamp_column("processed_at"),
    UniqueConstraint("tenant_id", "source", "endpoint_id", "body_sha256"),
    Index("ix_inbox_events_waiting", "received_at", postgresql_where=text("state = 'received'")),
    Index("ix_inbox_events_parked", "received_at", postgresql_where=text("state = 'parked'")),
    CheckConstraint("source ~ '^[a-z][a-z0-9_]*$' and length(source) <= 63", name="source"),
    CheckConstraint("state in ('received', 'stored', 'ignored', 'parked')", name="state"),
    retention_index(
        "inbox_events", "processed_at", "state in ('stored', 'ignored') and body <> ''"
    ),
)
"""Incoming webhooks, stored byte for byte before parsing.

There are no foreign keys, so an event for a tenant that is being deleted does not fail.
"""

queue_messages = Table(
    "queue_messages",
    metadata,
    Column("id", UUID, primary_key=True),
    tenant_id(),
    Column("queue", Text, nullable=False),
    Column("kind", Text, nullable=False),
    Column("key", Text, nullable=False),
    Column("payload", JSONB, nullable=False, server_default=text("'{}'")),
    Column("generation", BigInteger, nullable=False, server_default="1"),
    Column("priority", SmallInteger, nullable=False, server_default="0"),
    Column("ordering_key", Text),
    Column("position", BigInteger, nullable=False, server_default="0"),
    timestamp_column("available_at", now=True),
    Column("attempts", Integer, nullable=False, server_default="0"),
    Column("lease_id", UUID),
    timestamp_column("lease_until"),
    timestamp_column("published_at"),
    Column("v", SmallInteger, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    UniqueConstraint("tenant_id", "queue", "kind", "key"),
    Index(
        "ix_queue_messages_pick",
        "queue",
        "tenant_id",
        text("priority DESC"),
        "available_at",
        text("uuid_send(id)"),  # sorts like the id, but the planner cannot use it for id lookups
    ),
    Index(
        "ix_queue_messages_ordering",
        "tenant_id",
        "queue",
        "ordering_key",
        "position",
        postgresql_where=text("ordering_key IS NOT NULL"),
    ),
    Index("ix_queue_messages_due", "queue", "available_at"),
    Index(
        "ix_queue_messages_published",
        "queue",
        "published_at",
        postgresql_where=text("published_at IS NOT NULL"),
    ),
)
"""The task queue. A row is deleted by the transaction that completes its task."""

dead_letters = Table(
    "dead_letters",
    metadata,
    Column("id", UUID, primary_key=True),
    tenant_id(),
    Column("queue", Text, nullable=False),
    Column("kind", Text, nullable=False),
    Column("key", Text, nullable=False),
    Column("payload", JSONB, nullable=False),
    Column("v", SmallInteger, nullable=False, server_default="1"),
    Column("priority", SmallInteger, nullable=False, server_default="0"),
    Column("ordering_key", Text),
    Column("position", BigInteger, nullable=False, server_default="0"),
    Column("attempts", Integer, nullable=False),
    Column("code", Text, nullable=False),
    Column("detail", Text, nullable=False, server_default=""),
    timestamp_column("created_at", now=True),
    timestamp_column("redriven_at"),
    Index("ix_dead_letters_tenant_id_created_at", "tenant_id", "created_at"),
)

heartbeats = Table(
    "heartbeats",
    metadata,
    Column("service", Text, primary_key=True),
    timestamp_column("beat_at", required=True),
)

model_health = tenant_table(
    "model_health",
    Column("role", Text, primary_key=True),
    Column("model", Text, nullable=False, server_default=""),
    Column("is_platform_model", Boolean, nullable=False, server_default=text("false")),
    Column("retires_on", Date),
    Column("successor", Text),
    Column("fault", Text),
    timestamp_column("failing_since"),
    timestamp_column("recovered_at"),
    Column("is_outage", Boolean, nullable=False, server_default=text("false")),
    Column("is_suspect", Boolean, nullable=False, server_default=text("false")),
    timestamp_column("check_at", now=True),
    belongs_to("tenants", ondelete="CASCADE"),
)
"""The state of each shop's chat model and checking model. The commerce agent writes it."""

service_failures = tenant_table(
    "service_failures",
    Column("service", Text, primary_key=True),
    Column("subject_id", UUID, primary_key=True),
    Column("is_minor", Boolean, primary_key=True),
    Column("name", Text, nullable=False),
    Column("cause", Text, nullable=False),
    timestamp_column("failing_since", now=True),
    timestamp_column("expires_at", required=True),
    belongs_to("tenants", ondelete="CASCADE"),
)
"""The outside services whose last call failed. The subject is the shop, if it has only one."""

bank_feeds = tenant_table(
    "bank_feeds",
    Column("id", UUID, nullable=False),
    Column("provider", Text, nullable=False, server_default="moota"),
    Column("token_ciphertext", LargeBinary, nullable=False),
    Column("webhook_secret_ciphertext", LargeBinary),
    Column("is_webhook_registered", Boolean, nullable=False),
    Column("refreshes", Boolean, nullable=False),
    Column("accounts", JSONB, nullable=False),
    timestamp_column("poll_at", required=True),
    timestamp_column("polled_at"),
    timestamp_column("refreshed_at"),
    Column("is_out_of_points", Boolean, nullable=False),
    timestamp_column("failing_since"),
    Column("is_token_refused", Boolean, nullable=False),
    timestamp_column("bad_signature_at"),
    Column("problem", Text),
    timestamp_column("created_at", now=True),
    belongs_to("tenants", ondelete="CASCADE"),
)
"""Each shop's connection to a bank feed. The health check reads only ``problem``."""

ACTIVITY = (
    "name in ('conversation.taken_over', 'conversation.paused', 'conversation.returned',"
    " 'conversation.handed_over', 'conversation.moved', 'conversation.assigned',"
    " 'conversation.labelled', 'conversation.unlabelled')"
)
"""The events of a conversation's timeline. It is the predicate of their index."""
SHOWN_ACTIVITY = f"{ACTIVITY} AND body ->> 'is_outage' IS DISTINCT FROM 'true'"
"""Those that staff see and reports count. A model's outage appears as its pause alone."""

_CALLER_NAME = (  # as PostgreSQL prints it, because alembic cannot compare defaults that are null
    "NULLIF(((NULLIF(convert_from(decode(current_setting('app.actor'::text, true), 'hex'::text),"
    " 'UTF8'::name), ''::text))::jsonb ->> 'name'::text), ''::text)"
)
domain_events = Table(
    "domain_events",
    metadata,
    Column("id", UUID, primary_key=True),
    Column("tx", Xid8, nullable=False, server_default=text("pg_current_xact_id()")),
    tenant_id(),
    Column("name", Text, nullable=False),
    Column("version", SmallInteger, nullable=False),
    Column("body", JSONB, nullable=False),
    timestamp_column("occurred_at", required=True),
    Column("caller_name", Text, server_default=text(_CALLER_NAME)),
    # under row-level security ``->>`` cannot use an index, because it is not leakproof
    Column("conversation_key", Text, Computed("body ->> 'conversation_id'", persisted=True)),
    Column("order_key", Text, Computed("body ->> 'order_id'", persisted=True)),
    Index("ix_domain_events_order", "order_key", postgresql_where=text("order_key is not null")),
    Index("ix_domain_events_stream", "tenant_id", "tx", "id"),
    Index("ix_domain_events_activity", "conversation_key", "id", postgresql_where=text(ACTIVITY)),
)

sends = entity_table(
    "sends",
    Column("channel_id", UUID, nullable=False),
    Column("conversation_id", UUID, nullable=False),
    Column("seq", BigInteger, nullable=False),
    Column("kind", Text, nullable=False),
    Column("reply_id", UUID, nullable=False),
    Column("turn_id", UUID),
    Column("author", Text),
    Column("body", Text, nullable=False),
    Column("media", JSONB(none_as_null=True)),
    Column("fallback", JSONB(none_as_null=True)),
    Column("reply_to", Text),
    Column("owner_epoch", BigInteger, nullable=False),
    Column("state", Text, nullable=False, server_default="pending"),
    Column("claim_no", Integer, nullable=False, server_default="0"),
    timestamp_column("claimed_at"),
    timestamp_column("slot_at"),
    Column("reserved_id", Text),
    Column("native_id", Text),
    Column("echoed_id", Text),
    Column("ack", SmallInteger),
    Column("resent", Boolean, nullable=False, server_default=text("false")),
    Column("released_by", Text),
    Column("error_code", Text),
    Column("error_detail", Text),
    timestamp_column("created_at", now=True),
    timestamp_column("unknown_since"),
    timestamp_column("ended_at"),
    Column("choices", JSONB(none_as_null=True)),
    timestamp_column("quiet_from"),
    Column("is_generated", Boolean, nullable=False, server_default=text("false")),
    Column("failed_ids", ARRAY(Text), nullable=False, server_default=text("'{}'")),
    Column("question", JSONB(none_as_null=True)),
    Column("notice", JSONB(none_as_null=True)),
    Column("activity_id", UUID),
    timestamp_column("checked_at"),
    belongs_to("channels", "channel_id"),
    UniqueConstraint("tenant_id", "conversation_id", "seq"),
    lookup_index("ix_sends_reserved", "reserved_id"),
    lookup_index("ix_sends_native", "native_id"),
    lookup_index("ix_sends_echoed", "echoed_id"),
    Index("ix_sends_reply", "reply_id"),
    Index(
        "ix_sends_unfinished",
        "tenant_id",
        "conversation_id",
        "seq",
        postgresql_where=text("state in ('pending', 'sending', 'unknown')"),
    ),
    Index(
        "ix_sends_broadcast",
        "channel_id",
        "created_at",
        postgresql_where=text("kind = 'broadcast'"),
    ),
    Index(
        "ix_sends_templates",
        "tenant_id",
        "created_at",
        postgresql_where=text("media ->> 'type' = 'template'"),
    ),
    full_text_index("ix_sends_words"),
    CheckConstraint(
        "kind in ('ai', 'staff', 'notice', 'holding', 'follow_up', 'broadcast')", name="kind"
    ),
    CheckConstraint(
        "state in ('pending', 'sending', 'unknown', 'sent', 'failed', 'cancelled')", name="state"
    ),
    retention_index("sends", "ended_at", "media ->> 'path' like '%/chats/%'"),
)
"""Outbound messages.

This table and the SQL function ``claim_send`` are the contract between the commerce agent,
which inserts rows, and the messenger, which sends them. ``slot_at`` is the message's time slot
under its number's rate limit. From ``quiet_from`` on, quiet hours forbid claiming it.
``failed_ids`` are the WhatsApp ids of earlier attempts, which were accepted and then failed.
``notice`` is what an order's notice was made from, and ``checked_at`` when it was last found true.
``released_by`` exempts a message from the claim's limit of an hour.
"""

simulator_customers = tenant_table(
    "simulator_customers",
    Column("channel_id", UUID, primary_key=True),
    Column("address", Text, primary_key=True),
    Column("name", Text, nullable=False),
    timestamp_column("created_at", now=True),
    belongs_to("channels", "channel_id"),
)
"""Simulated customers, with their WhatsApp display names."""

simulator_messages = tenant_table(
    "simulator_messages",
    Column("channel_id", UUID, primary_key=True),
    Column("native_id", Text, primary_key=True),
    Column("address", Text, nullable=False),
    Column("from_customer", Boolean, nullable=False),
    Column("body", Text, nullable=False, server_default=""),
    Column("content", JSONB, nullable=False, server_default=text("'{}'")),
    timestamp_column("seen_at"),
    timestamp_column("created_at", now=True),
    belongs_to("channels", "channel_id"),
    Index(
        "ix_simulator_messages_chat",
        "tenant_id",
        "channel_id",
        "address",
        "created_at",
        "native_id",
    ),
)
"""The chat history on a simulated customer's phone.

It stands in for WhatsApp's own storage on a simulator channel. Business code never reads it.
"""

job_batches = entity_table(
    "job_batches",
    Column("total", Integer, nullable=False),
    Column("metadata", JSONB, nullable=False, server_default=text("'{}'")),
    timestamp_column("created_at", now=True),
    Column("template_ids", ARRAY(UUID)),
    timestamp_column("cancelled_at"),
    CheckConstraint("total >= 1", name="total"),
)
"""Jobs that belong together. They use the prompt templates that were published at its creation."""

jobs = entity_table(
    "jobs",
    Column("status", Text, nullable=False, server_default="QUEUED"),
    Column("prompt", Text, nullable=False),
    Column("config_name", Text, nullable=False),
    Column("template_name", Text, nullable=False),
    Column("pipeline", Text, nullable=False, server_default="single"),
    Column("context", JSONB, nullable=False, server_default=text("'{}'")),
    Column("variables", JSONB, nullable=False, server_default=text("'{}'")),
    Column("needs_moderation", Boolean, nullable=False, server_default=text("false")),
    Column("agent_config_name", Text),
    Column("fallback_on_error", Boolean, nullable=False, server_default=text("false")),
    Column("stream", Boolean, nullable=False, server_default=text("false")),
    Column("priority", SmallInteger, nullable=False, server_default="0"),
    Column("metadata", JSONB, nullable=False, server_default=text("'{}'")),
    Column("callback_url", Text),
    timestamp_column("deadline_at", required=True),
    Column("retry_of", UUID),
    Column("batch_id", UUID),
    Column("run", BigInteger, nullable=False, server_default="0"),
    Column("result", Text),
    Column("agent_type", Text),
    Column("moderation", JSONB(none_as_null=True)),
    Column("template_version", Integer),
    Column("error", Text),
    Column("error_code", Text),
    Column("tokens_in", BigInteger, nullable=False, server_default="0"),
    Column("tokens_out", BigInteger, nullable=False, server_default="0"),
    Column("cost_nanos", BigInteger, nullable=False, server_default="0"),
    timestamp_column("created_at", now=True),
    timestamp_column("started_at"),
    timestamp_column("finished_at"),
    timestamp_column("updated_at", now=True),
    Column("retry_count", Integer, nullable=False, server_default="0"),
    Column("max_retries", Integer, nullable=False, server_default="3"),
    timestamp_column("next_retry_at"),
    Column("options", Text),
    Column("file_paths", ARRAY(Text)),
    Column("tool_calls", JSONB(none_as_null=True)),
    Column("reasoning", Text),
    Column("answered_by", Text),
    Column("request_digest", UUID),
    Column("waiters", Integer, nullable=False, server_default="1"),
    belongs_to("job_batches", "batch_id"),
    lookup_index("ix_jobs_request_digest", "request_digest"),
    Index("ix_jobs_with_files", "tenant_id", postgresql_where=text("file_paths is not null")),
    Index("ix_jobs_recent", "tenant_id", text("created_at DESC"), text("id DESC")),
    Index("ix_jobs_status_recent", "tenant_id", "status", text("created_at DESC"), text("id DESC")),
    lookup_index("ix_jobs_batch", "batch_id"),
    lookup_index("ix_jobs_retry_of", "retry_of"),
    Index(
        "ix_jobs_open",
        "status",
        "tenant_id",
        postgresql_where=text("status in ('QUEUED', 'PROCESSING', 'RETRYING')"),
    ),
    Index(
        "ix_jobs_next_retry_at", "next_retry_at", postgresql_where=text("next_retry_at IS NOT NULL")
    ),
    CheckConstraint(
        "status in ('QUEUED', 'PROCESSING', 'RETRYING', 'COMPLETED', 'FAILED', 'CANCELLED')",
        name="status",
    ),
    CheckConstraint("length(prompt) between 1 and 100000", name="prompt"),
    CheckConstraint("pipeline in ('single', 'multi')", name="pipeline"),
    CheckConstraint("priority between -10 and 10", name="priority"),
    CheckConstraint(
        "agent_type ~ '^[a-z][a-z0-9_]*$' AND agent_type <> 'moderation'", name="agent_type"
    ),
    CheckConstraint("run >= 0", name="run"),
    CheckConstraint("tokens_in >= 0 and tokens_out >= 0 and cost_nanos >= 0", name="usage"),
    CheckConstraint("(status = 'COMPLETED') = (result is not null)", name="completed_has_result"),
    CheckConstraint("(status = 'FAILED') = (error_code is not null)", name="failed_has_code"),
    CheckConstraint(
        "(status in ('COMPLETED', 'FAILED', 'CANCELLED')) = (finished_at is not null)",
        name="final_has_end",
    ),
    CheckConstraint("retry_count >= 0", name="retry_count"),
    CheckConstraint("max_retries between 0 and 20", name="max_retries"),
    CheckConstraint("next_retry_at is null or status = 'RETRYING'", name="next_retry_is_planned"),
)
"""LLM jobs and their results.

The trigger ``jobs_follow_the_graph`` enforces the status transitions. ``run`` is the fencing token:
it increases on every start, and a worker writes only while its own run is current. ``cost_nanos``
is in billionths of a US dollar.

``options`` is the JSON of `JobOptions`, and ``file_paths`` lists the media files in it, which a
retry shares. ``waiters`` counts the HTTP requests that wait for the job, as `AwaitedJobs` explains.

There is no foreign key to ``tenants``, because all submissions would contend for that row's lock.
There is no index on ``metadata``, because ``@>`` is not leakproof and cannot use one under
row-level security; the filter scans a tenant's jobs in list order.
"""

job_attempts = entity_table(
    "job_attempts",
    Column("job_id", UUID, nullable=False),
    Column("run", BigInteger, nullable=False),
    Column("number", Integer, nullable=False),
    Column("agent", Text, nullable=False),
    Column("config_name", Text, nullable=False),
    Column("model", Text, nullable=False),
    timestamp_column("started_at", required=True),
    Column("milliseconds", Integer, nullable=False),
    Column("tokens_in", BigInteger, nullable=False, server_default="0"),
    Column("tokens_out", BigInteger, nullable=False, server_default="0"),
    Column("cost_nanos", BigInteger, nullable=False, server_default="0"),
    Column("outcome", Text, nullable=False),
    Column("error", Text),
    Column("output", Text),
    Column("verdict", Text),
    Column("route_reason", Text),
    belongs_to("jobs", "job_id", ondelete="CASCADE"),
    UniqueConstraint("tenant_id", "job_id", "number"),
    CheckConstraint("agent ~ '^[a-z][a-z0-9_]*$'", name="agent"),
    CheckConstraint("number >= 1 and run >= 1 and milliseconds >= 0", name="numbers"),
    CheckConstraint("tokens_in >= 0 and tokens_out >= 0 and cost_nanos >= 0", name="usage"),
)
"""One row per model call of a job.

``outcome`` is ``ok``, an error code, or ``interrupted`` if the worker died during the run.
``route_reason`` says why the router chose this call's agent, if it needed no model for that.
"""

backup_schedule = Table(
    "backup_schedule",
    metadata,
    Column("id", Boolean, primary_key=True, server_default=text("true")),
    timestamp_column("due_at", required=True),
)
"""One row while ``ai-platform daily-backups`` is in use: when its next backup is overdue."""

off_server_backup = Table(
    "off_server_backup",
    metadata,
    Column("id", Boolean, primary_key=True, server_default=text("true")),
    timestamp_column("copied_at"),
    Column("failure", Text),
    timestamp_column("checked_at"),
    timestamp_column("failing_since"),
)
"""One row while a bucket for backups is set. A copy counts once it has been verified.

``checked_at`` is the end of the schedule's last run, also of one that uploaded nothing or failed.
"""

saved_recovery_keys = Table(
    "saved_recovery_keys",
    metadata,
    Column("digest", LargeBinary, primary_key=True),
    Column("is_saved", Boolean, nullable=False, server_default=text("true")),
)
"""The SHA-256 of a recovery key that an owner has seen. Once she has saved it, it is not shown.

The backups delete the row when they use another key.
"""

backup_requests = Table(
    "backup_requests",
    metadata,
    Column("id", UUID, primary_key=True),
    Column("with_sessions", Boolean, nullable=False),
)
"""A row for each change that must reach the bucket soon. The triggers in backups.sql add them."""

missing_media = Table(
    "missing_media",
    metadata,
    Column("path", Text, primary_key=True),
    timestamp_column("noticed_at", required=True),
)
"""The files that a row names and that the last backup did not find."""

installation = Table(
    "installation",
    metadata,
    Column("id", Boolean, primary_key=True, server_default=text("true")),
    Column("state", Text, nullable=False, server_default="live"),
    Column("generation", BigInteger, nullable=False, server_default=text("0")),
    timestamp_column("live_at"),
    timestamp_column("check_due_at"),
)
"""At most one row, with an `InstallationState`. An installation without it is live.

``live_at`` is when it was last known not to be replaced. ``check_due_at`` is when the bucket is
checked next, by ``now()``; it is empty if nothing checks it.
"""
