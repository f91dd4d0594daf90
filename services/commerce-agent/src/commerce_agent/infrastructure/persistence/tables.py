"""Tables for customers, conversations, turns, the catalogue and outgoing webhooks."""

from sqlalchemy import (
    BigInteger,
    Boolean,
    CheckConstraint,
    Column,
    Computed,
    Date,
    DateTime,
    Index,
    Integer,
    LargeBinary,
    PrimaryKeyConstraint,
    SmallInteger,
    Table,
    Text,
    UniqueConstraint,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, TSVECTOR, UUID

from shared.channels.waiting_sql import HAS_REPLY_TARGET_SQL, NEEDS_PERSON_SQL
from shared.persistence.metadata import (
    EXACT,
    NOW,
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
from shared.persistence.tables import Xid8

WAS_EVER_PRIVATE_SQL = "ai_mode = 'private' or private_until is not null"

customers = entity_table(
    "customers",
    Column("name", Text),
    Column("phone", Text),
    Column("address", Text),
    Column("language", Text),
    Column("written_language", Text),
    Column("ai_mode", Text),
    Column("note", Text),
    Column("opted_out", Boolean, nullable=False, server_default=text("false")),
    Column("blocked", Boolean, nullable=False, server_default=text("false")),
    Column("is_from_chat", Boolean, nullable=False, server_default=text("false")),
    Column("is_from_test_chat", Boolean, nullable=False, server_default=text("false")),
    Column("total_orders", Integer, nullable=False, server_default="0"),
    Column("total_spent", BigInteger, nullable=False, server_default="0"),
    Column("marketing_consent_source", Text),
    timestamp_column("marketing_consent_at"),
    timestamp_column("marketing_withdrawn_at"),
    Column("former_addresses", ARRAY(Text)),
    timestamp_column("moved_at"),
    timestamp_column("private_since"),
    timestamp_column("private_until"),
    Column("stays_readable", Boolean, nullable=False, server_default=text("false")),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    Index("ix_customers_tenant_id_phone", "tenant_id", "phone"),
    lookup_index("ix_customers_marketing_withdrawn", "marketing_withdrawn_at"),
    lookup_index("ix_customers_moved", "moved_at"),
    Index("ix_customers_private", "tenant_id", postgresql_where=text(WAS_EVER_PRIVATE_SQL)),
)
"""Customers. ``total_orders`` and ``total_spent`` are updated together with their paid orders.

``former_addresses`` were theirs until ``moved_at``, when their WhatsApp account last moved.
"""

customer_aliases = tenant_table(
    "customer_aliases",
    Column("address", Text, primary_key=True),
    Column("customer_id", UUID, nullable=False),
    timestamp_column("created_at", now=True),
    belongs_to("customers", "customer_id"),
    Index("ix_customer_aliases_hidden", "tenant_id", postgresql_where=text("address like '%@lid'")),
    Index("ix_customer_aliases_customer", "tenant_id", "customer_id"),
)
"""A customer's WhatsApp addresses: ``628…@c.us`` and ``…@lid``."""

LAST_ACTIVITY_SQL = "coalesce(last_message_at, '1970-01-01 00:00:00+00'::timestamptz)"
"""The sort key of the conversation list. Use exactly this expression, or the index is not used."""

MET_SILENCE_SQL = "(answered_how = 'nothing_to_answer' and answered_by is not null)"
"""The AI has read the message and stayed silent. ``answered_by`` is its turn's ``reply_id``."""

HAS_AGREED_SQL = "status = 'open' and agreed_at is not null"

IS_UNREVIEWED_SQL = "reviewed_at is null or reviewed_at < last_message_at"

conversations = entity_table(
    "conversations",
    Column("channel_id", UUID, nullable=False),
    Column("customer_id", UUID, nullable=False),
    Column("address", Text, nullable=False),
    Column("owner", Text, nullable=False, server_default="ai"),
    Column("owner_epoch", BigInteger, nullable=False, server_default="1"),
    Column("pause_cause", Text),
    Column("pause_detail", Text, nullable=False, server_default=""),
    Column("is_assisted", Boolean, nullable=False, server_default=text("false")),
    Column("lease_owner", UUID),
    timestamp_column("lease_until"),
    Column("lease_epoch", BigInteger, nullable=False, server_default="0"),
    Column("inbound_seq", BigInteger, nullable=False, server_default="0"),
    Column("out_seq", BigInteger, nullable=False, server_default="0"),
    timestamp_column("first_unanswered_at"),
    Column("state", Text, nullable=False, server_default="greeting"),
    Column("handles", JSONB, nullable=False, server_default=text("'[]'")),
    Column("failed_turns", Integer, nullable=False, server_default="0"),
    timestamp_column("incident_since"),
    Column("trouble", Text),
    Column("handover", JSONB),
    timestamp_column("last_message_at"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    Column(  # null if it is never forgotten
        "forget_check_at",
        DateTime(timezone=True),
        server_default=text("(platform_now() + '30 days'::interval)"),
    ),
    timestamp_column("objects_until"),
    Column("status", Text, nullable=False, server_default="open"),
    Column("priority", Text, nullable=False, server_default="none"),
    Column("unread", Integer, nullable=False, server_default="0"),
    timestamp_column("waiting_since"),
    Column("assignee", UUID),
    Column("team", Text, nullable=False, server_default=""),
    timestamp_column("owner_since"),
    timestamp_column("snoozed_until"),
    timestamp_column("ai_returns_at"),
    timestamp_column("next_at"),
    Column("attention", ARRAY(Text)),
    timestamp_column("attended_at"),
    timestamp_column("staff_wrote_at"),
    timestamp_column("earlier_requested_at"),
    Column("earlier_loaded", Boolean, nullable=False, server_default=text("false")),
    timestamp_column("promised_at"),
    timestamp_column("agreed_at"),
    Column("is_agreed_in_words", Boolean, nullable=False, server_default=text("false")),
    timestamp_column("unchecked_since"),
    Column("reads_ending", Boolean, nullable=False, server_default=text("false")),
    timestamp_column("reading_due_at"),
    timestamp_column("personal_since"),
    timestamp_column("backlog_since"),
    Column("is_reading_asked", Boolean, nullable=False, server_default=text("false")),
    Column("failed_readings", Integer, nullable=False, server_default="0"),
    timestamp_column("redirected_at"),
    timestamp_column("reviewed_at"),
    belongs_to("channels", "channel_id"),
    belongs_to("customers", "customer_id"),
    UniqueConstraint("tenant_id", "channel_id", "customer_id"),
    belongs_to("memberships", "assignee"),
    Index(
        "ix_conversations_latest", "tenant_id", text(f"{LAST_ACTIVITY_SQL} DESC"), text("id DESC")
    ),
    Index("ix_conversations_customer", "customer_id"),
    Index("ix_conversations_needs_person", "tenant_id", postgresql_where=text(NEEDS_PERSON_SQL)),
    Index("ix_conversations_promised", "tenant_id", postgresql_where=text(HAS_REPLY_TARGET_SQL)),
    Index("ix_conversations_agreed", "tenant_id", postgresql_where=text(HAS_AGREED_SQL)),
    Index(
        "ix_conversations_reading",
        "tenant_id",
        "reading_due_at",
        postgresql_where=text("reading_due_at is not null"),
    ),
    Index(
        "ix_conversations_personal",
        "tenant_id",
        postgresql_where=text("personal_since is not null"),
    ),
    Index(
        "ix_conversations_unchecked",
        "last_message_at",
        postgresql_where=text("unchecked_since is not null"),
    ),
    Index("ix_conversations_status", "tenant_id", "status", "assignee"),
    Index(
        "ix_conversations_assignee",
        "tenant_id",
        "assignee",
        postgresql_where=text("assignee is not null"),
    ),
    Index(
        "ix_conversations_unanswered",
        "first_unanswered_at",
        postgresql_where=text("owner = 'ai' and first_unanswered_at is not null"),
    ),
    retention_index("conversations", "forget_check_at", "is_assisted"),
    Index("ix_conversations_next", "next_at", postgresql_where=text("next_at is not null")),
    Index(
        "ix_conversations_unreviewed", "last_message_at", postgresql_where=text(IS_UNREVIEWED_SQL)
    ),
    CheckConstraint("owner in ('ai', 'person', 'paused')", name="owner"),
    CheckConstraint("status in ('open', 'pending', 'snoozed', 'resolved')", name="status"),
    CheckConstraint("priority in ('none', 'low', 'medium', 'high', 'urgent')", name="priority"),
)
"""Conversations. ``lease_epoch`` and ``owner_epoch`` are fencing tokens for workers and owners.

``inbound_seq`` counts the customer's messages, and ``version`` guards only staff edits. ``trouble``
is the code of the error that stops the AI from replying. ``handover`` holds the last hand-over's
reason, summary and team. ``attention`` is null or lists values of `Attention`.
"""

messages = entity_table(
    "messages",
    Column("channel_id", UUID, nullable=False),
    Column("conversation_id", UUID, nullable=False),
    Column("direction", Text, nullable=False),
    Column("kind", Text, nullable=False, server_default="message"),
    Column("native_id", Text, nullable=False),
    Column("sender", Text, nullable=False),
    Column("seq", BigInteger),
    Column("content_type", Text, nullable=False),
    Column("body", Text),
    Column("content", JSONB, nullable=False, server_default=text("'{}'")),
    Column("reply_to", Text),
    Column("inbox_id", UUID),
    Column("inbox_sequence", BigInteger),
    Column("recovered", Boolean, nullable=False, server_default=text("false")),
    Column("answered_by", UUID),
    Column("answered_how", Text),
    timestamp_column("sent_at", required=True),
    timestamp_column("received_at", now=True),
    timestamp_column("edited_at"),
    timestamp_column("revoked_at"),
    belongs_to("channels", "channel_id"),
    belongs_to("conversations", "conversation_id"),
    UniqueConstraint("tenant_id", "channel_id", "direction", "kind", "native_id"),
    Index("ix_messages_thread", "tenant_id", "conversation_id", "received_at"),
    lookup_index("ix_messages_answered_by", "answered_by"),
    Index(
        "ix_messages_unanswered",
        "tenant_id",
        "conversation_id",
        "seq",
        postgresql_where=text("direction = 'in' and answered_how is null"),
    ),
    Index(
        "ix_messages_from_phone",
        "tenant_id",
        "channel_id",
        "sent_at",
        postgresql_where=text("direction = 'out'"),
    ),
    full_text_index("ix_messages_words"),
    CheckConstraint("direction in ('in', 'out')", name="direction"),
    CheckConstraint("kind in ('message', 'reaction')", name="kind"),
    CheckConstraint(
        "answered_how in ('ai', 'person', 'handed_over', 'revoked', 'recovered', 'refused', "
        "'nothing_to_answer')",
        name="answered_how",
    ),
    retention_index(
        "messages",
        "received_at",
        "content #>> '{file,path}' is not null and content #> '{file,payment_proof}' is null",
    ),
)
"""Customer messages, and staff messages typed on the phone. Pending if ``answered_how`` is null."""

message_anomalies = entity_table(
    "message_anomalies",
    Column("channel_id", UUID, nullable=False),
    Column("message_id", UUID, nullable=False),
    Column("inbox_id", UUID, nullable=False),
    Column("reason", Text, nullable=False),
    timestamp_column("created_at", now=True),
    UniqueConstraint("tenant_id", "inbox_id"),
)
"""Messages that reuse a WhatsApp id with another sender or content.

Senders choose ids, so this may be an attack. It is recorded for review and changes nothing.
"""

early_events = tenant_table(
    "early_events",
    Column("channel_id", UUID, primary_key=True),
    Column("native_id", Text, primary_key=True),
    Column("kind", Text, primary_key=True),
    Column("body", JSONB, nullable=False),
    timestamp_column("created_at", now=True),
    CheckConstraint("kind in ('revoked', 'edited', 'ack', 'reaction', 'broadcast')", name="kind"),
)
"""Events about a message that has not arrived yet. They are applied when it arrives."""

turns = entity_table(
    "turns",
    Column("conversation_id", UUID, nullable=False),
    Column("state", Text, nullable=False, server_default="open"),
    Column("outcome", Text),
    Column("reason", Text),
    Column("summary", Text),
    Column("discards", SmallInteger, nullable=False, server_default="0"),
    Column("reply_id", UUID),
    Column("llm_config_name", Text),
    Column("model", Text),
    Column("prompt_version", Text),
    Column("tokens_in", Integer, nullable=False, server_default="0"),
    Column("tokens_out", Integer, nullable=False, server_default="0"),
    timestamp_column("started_at", now=True),
    timestamp_column("ended_at"),
    belongs_to("conversations", "conversation_id"),
    Index(
        "uq_turns_open",
        "tenant_id",
        "conversation_id",
        unique=True,
        postgresql_where=text("state = 'open'"),
    ),
    Index("ix_turns_conversation", "conversation_id", "started_at"),
    lookup_index("ix_turns_reply", "reply_id"),
    CheckConstraint("state in ('open', 'ended')", name="state"),
    timestamp_column("journal_removed_at"),
    retention_index("turns", "ended_at", "ended_at is not null and journal_removed_at is null"),
)

turn_steps = tenant_table(
    "turn_steps",
    Column("turn_id", UUID, primary_key=True),
    Column("step", Integer, primary_key=True),
    Column("call", Integer, primary_key=True, server_default="0"),
    Column("kind", Text, nullable=False),
    Column("name", Text),
    Column("body", JSONB, nullable=False, server_default=text("'{}'")),
    Column("result", Text),
    Column("lease_epoch", BigInteger, nullable=False),
    Column("milliseconds", Integer),
    timestamp_column("created_at", now=True),
    belongs_to("turns", "turn_id"),
    CheckConstraint("kind in ('read', 'model', 'tool', 'check', 'discard')", name="kind"),
)
"""The journal of a turn. (turn, step, call) is the idempotency key of a tool's effect."""

IS_EMPTY_SEARCH = """
    (name = 'search_products' AND (body #> '{details,not_found}' IS NOT NULL
        OR body ->> 'action' = 'search_products' AND body ->> 'outcome' = 'nothing'))
"""
"""The condition on a tool's row of ``turn_steps`` that a query, or a list's line, found nothing."""


def _search_vector(config: str, source: str, weight: str) -> str:
    """Index a text as its runs of letters and of digits, like `query_terms.segments_of`.

    Signs are replaced first: PostgreSQL would parse "Hot/Ice" as one word, a path.
    """
    spaced = (
        rf"regexp_replace(translate({source}, '/._&+-@<>~', '          '), '[0-9]+', ' \& ', 'g')"
    )
    return f"setweight(to_tsvector('{config}', {spaced}), '{weight}')"


products = entity_table(
    "products",
    Column("name", Text, nullable=False),
    Column("category", Text, nullable=False, server_default=""),
    Column("description", Text, nullable=False, server_default=""),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    Column("images", JSONB, nullable=False, server_default=text("'[]'")),
    Column("option_groups", JSONB, nullable=False, server_default=text("'[]'")),
    Column("deposit", JSONB, nullable=False, server_default=text("'{}'")),
    Column("axes", JSONB, nullable=False, server_default=text("'[]'")),
    Column("lead_days", Integer, nullable=False, server_default="0"),
    Column("min_quantity", Integer, nullable=False, server_default="1"),
    Column("variant_words", Text, nullable=False, server_default=""),
    Column("has_photo", Boolean, Computed("images <> '[]'", persisted=True)),
    Column(
        "search",
        TSVECTOR,
        Computed(
            " || ".join(
                (
                    _search_vector("simple", "name", "A"),
                    _search_vector("indonesian", "name || ' ' || category", "B"),
                    _search_vector("simple", "category", "B"),
                    # the filler keeps a phrase from running from one variant into the next
                    _search_vector("simple", "replace(variant_words, chr(10), ' ǂ ')", "C"),
                    _search_vector("indonesian", "description", "D"),
                )
            ),
            persisted=True,
        ),
    ),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    timestamp_column("updated_at", now=True),
    belongs_to("tenants"),
    Index("ix_products_tenant_id_category", "tenant_id", "category"),
    Index("ix_products_storefront", "tenant_id", "category", "id", postgresql_where=text("active")),
    *(
        Index(name, "tenant_id", *key, "has_photo", "id", postgresql_where=text("active"))
        for name, *key in (["ix_products_listed"], ["ix_products_listed_by_category", "category"])
    ),
    Index("ix_products_tenant_id_name", "tenant_id", "name"),
)
"""``search`` has no index, because under row-level security ``@@`` cannot use one."""

image_features = tenant_table(
    "image_features",
    Column("path", Text, primary_key=True),
    Column("keypoints", LargeBinary, nullable=False),
    Column("thumbnail", LargeBinary, nullable=False),
    timestamp_column("retry_at"),
    belongs_to("tenants"),
)

variants = entity_table(
    "variants",
    Column("product_id", UUID, nullable=False),
    Column("position", Integer, nullable=False, server_default="0"),
    Column("sku", Text, nullable=False),
    Column("name", Text, nullable=False, server_default=""),
    Column("price", EXACT, nullable=False),
    Column("currency", Text, nullable=False, server_default="IDR"),
    Column("on_hand", EXACT, nullable=False, server_default=text("0")),
    Column("reserved", EXACT, nullable=False, server_default=text("0")),
    Column("weight_grams", Integer, nullable=False, server_default="0"),
    Column("attributes", JSONB, nullable=False, server_default=text("'{}'")),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    Column("track_stock", Boolean, nullable=False, server_default=text("true")),
    Column("low_stock_at", EXACT),
    Column("cost", EXACT),
    Column("quantity_prices", JSONB, nullable=False, server_default=text("'[]'")),
    Column("sale_price", EXACT),
    Column("sale_last_day", Date),
    timestamp_column("sold_out_until"),
    Column("unit", Text, nullable=False, server_default=""),
    Column("steps_per_unit", Integer, nullable=False, server_default="1"),
    Column("pack_sku", Text),
    Column("pack_count", EXACT),
    Column("not_counted", Boolean, nullable=False, server_default=text("false")),
    Column("order_steps", Integer),
    belongs_to("products", "product_id"),
    UniqueConstraint("tenant_id", "sku"),
    Index("ix_variants_product", "tenant_id", "product_id", "position"),
    CheckConstraint("price >= 0", name="price"),
    CheckConstraint("0 <= reserved and reserved <= on_hand", name="stock"),
)

earlier_prices = Table(
    "earlier_prices",
    metadata,
    tenant_id(),
    Column("variant_id", UUID, nullable=False),
    timestamp_column("ended_at", now=True),
    Column("price", EXACT, nullable=False),
    Column("sale_price", EXACT),
    Column("sale_last_day", Date),
    PrimaryKeyConstraint("tenant_id", "variant_id", "ended_at"),
    belongs_to("variants", "variant_id", ondelete="CASCADE"),
)

cost_changes = Table(
    "cost_changes",
    metadata,
    tenant_id(),
    Column("variant_id", UUID, nullable=False),
    timestamp_column("created_at", now=True),
    Column("id", UUID, nullable=False),
    Column("source", Text, nullable=False),
    Column("old_cost", EXACT),
    Column("new_cost", EXACT),
    PrimaryKeyConstraint("tenant_id", "variant_id", "created_at", "id"),
    belongs_to("variants", "variant_id", ondelete="CASCADE"),
)
"""The costs that each variant had. A replay of its history writes the later rows again."""

notice_templates = tenant_table(
    "notice_templates",
    Column("occasion", Text, primary_key=True),
    Column("language", Text, primary_key=True),
    Column("text", Text, nullable=False),
    Column("is_sent", Boolean, nullable=False, server_default=text("true")),
    belongs_to("tenants"),
)
"""A shop's custom texts for order notifications."""

search_synonyms = tenant_table(
    "search_synonyms",
    Column("word", Text, primary_key=True),
    Column("means", ARRAY(Text), nullable=False),
    belongs_to("tenants"),
)
"""A tenant's search synonyms, from the customers' words to the catalogue's."""

webhook_secrets = tenant_table(
    "webhook_secrets",
    Column("secret_ciphertext", LargeBinary, nullable=False),
    Column("previous_secret_ciphertext", LargeBinary),
    timestamp_column("previous_valid_until"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    CheckConstraint(
        "(previous_secret_ciphertext is null) = (previous_valid_until is null)",
        name="previous_has_end",
    ),
)
"""The secret that signs a tenant's job callbacks, encrypted with the tenant id as the row id."""

webhook_endpoints = entity_table(
    "webhook_endpoints",
    Column("url", Text, nullable=False),
    Column("description", Text, nullable=False, server_default=""),
    Column("events", ARRAY(Text), nullable=False),
    Column("active", Boolean, nullable=False, server_default=text("true")),
    Column("stopped_because", Text),
    Column("secret_ciphertext", LargeBinary, nullable=False),
    Column("previous_secret_ciphertext", LargeBinary),
    timestamp_column("previous_valid_until"),
    Column("seen_tx", Xid8, nullable=False),
    Column("seen_id", UUID, nullable=False),
    Column("removed_event_id", UUID),  # the newest event whose delivery retention has removed
    Column("asked_tx", Xid8, nullable=False),
    Column("asked_id", UUID, nullable=False),
    Column("failures", Integer, nullable=False, server_default="0"),
    timestamp_column("failing_since"),
    timestamp_column("rests_until"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("tenants"),
    CheckConstraint(
        "(previous_secret_ciphertext is null) = (previous_valid_until is null)",
        name="previous_has_end",
    ),
    CheckConstraint("(failures = 0) = (failing_since is null)", name="failing"),
    CheckConstraint("stopped_because is null or not active", name="stopped"),
)
"""Webhook subscriptions to a shop's events.

``seen_tx`` and ``seen_id`` are the cursor of the last dispatched event. ``asked_tx`` and
``asked_id`` are the cursor when the current ``events`` filter took effect. ``failures`` counts
consecutive failed calls.
"""

webhook_deliveries = entity_table(
    "webhook_deliveries",
    Column("job_id", UUID),
    Column("endpoint_id", UUID),
    Column("event_id", UUID),
    Column("type", Text, nullable=False),
    Column("url", Text, nullable=False),
    Column("state", Text, nullable=False, server_default="pending"),
    Column("round", Integer, nullable=False, server_default="1"),
    Column("attempts", Integer, nullable=False, server_default="0"),
    Column("failures", Integer, nullable=False, server_default="0"),
    Column("last_status", Integer),
    Column("last_error", Text),
    Column("next_at", DateTime(timezone=True), server_default=NOW),
    timestamp_column("created_at", now=True),
    timestamp_column("finished_at"),
    belongs_to("jobs", "job_id", ondelete="CASCADE"),
    belongs_to("webhook_endpoints", "endpoint_id", ondelete="CASCADE"),
    UniqueConstraint("tenant_id", "job_id"),
    UniqueConstraint("tenant_id", "endpoint_id", "event_id"),
    Index("ix_webhook_deliveries_due", "next_at", postgresql_where=text("state = 'pending'")),
    CheckConstraint("(job_id is null) <> (endpoint_id is null)", name="of_one"),
    CheckConstraint("state in ('pending', 'delivered', 'failed')", name="state"),
    CheckConstraint(
        "(state = 'pending') = (finished_at is null)"
        " and (state = 'pending') = (next_at is not null)",
        name="pending_is_planned",
    ),
    CheckConstraint("round >= 1 and attempts >= 0 and failures >= 0", name="counts"),
    retention_index(
        "webhook_deliveries", "finished_at", "finished_at is not null and job_id is null"
    ),
)
"""Outgoing webhooks, to a job's ``callback_url`` or to an endpoint.

An endpoint delivery without ``event_id`` is a ping. The id is the ``webhook-id`` of every attempt.
``round`` increases with each replay, and ``failures`` counts within a round.
"""

webhook_attempts = tenant_table(
    "webhook_attempts",
    Column("delivery_id", UUID, primary_key=True),
    Column("number", Integer, primary_key=True),
    timestamp_column("started_at", now=True),
    Column("milliseconds", Integer),
    Column("status", Integer),
    Column("error", Text),
    belongs_to("webhook_deliveries", "delivery_id", ondelete="CASCADE"),
)
"""One row per delivery attempt, written before the call.

If ``milliseconds`` stays null, the worker stopped during the call and the outcome is unknown.
"""
