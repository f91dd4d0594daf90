"""Tables for bank lines, their links to the books, and each account's last reading."""

from sqlalchemy import (
    BigInteger,
    Boolean,
    CheckConstraint,
    Column,
    Date,
    Index,
    Integer,
    Numeric,
    Text,
    Uuid,
    text,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB

from shared.persistence.metadata import (
    belongs_to,
    retention_index,
    tenant_table,
    timestamp_column,
)

IS_FRESH_CREDIT = "is_fresh and not is_explained"
IS_OPEN_CREDIT = f"""{IS_FRESH_CREDIT} and origin is null and not is_held and not awaits_match
    and bank_lines.created_at > platform_now() - interval '30 days'"""
"""`BankLine.is_open_credit`, for as long as Home asks about a line."""
ERASE_TEXT = """text = '', version = version + 1, reports = (
    SELECT coalesce(jsonb_agg(report || jsonb_build_object('text', '') ORDER BY place), '[]')
    FROM jsonb_array_elements(reports) WITH ORDINALITY AS listed (report, place))"""
"""The assignments that remove a line's text, and its copies in the line's reports."""


def _source_id_index(column: str) -> Index:
    return Index(
        f"uq_bank_lines_{column}",
        *(column, "account_id", "tenant_id"),
        unique=True,
        postgresql_where=text(f"{column} is not null"),
    )


bank_lines = tenant_table(
    "bank_lines",
    Column("id", Uuid, primary_key=True),
    Column("account_id", Uuid, nullable=False),
    Column("amount", Numeric(17, 2), nullable=False),
    Column("whole_amount", BigInteger, nullable=False),
    Column("currency", Text, nullable=False),
    Column("text", Text, nullable=False),
    Column("balance", Numeric(17, 2)),
    Column("day", Date),
    timestamp_column("booked_at"),
    timestamp_column("paid_at", required=True),
    timestamp_column("not_before"),
    Column("origin", Text),
    Column("sources", ARRAY(Text), nullable=False),
    Column("feed_id", Text),
    Column("api_id", Text),
    Column("listed_from", Date),
    Column("listed_until", Date),
    Column("reports", JSONB, nullable=False, server_default="[]"),
    Column("is_explained", Boolean, nullable=False),
    timestamp_column("explained_at"),
    Column("explained_by", Text, nullable=False),
    Column("is_held", Boolean, nullable=False),
    timestamp_column("private_at"),
    Column("rejected_ids", ARRAY(Uuid), nullable=False, server_default="{}"),
    Column("candidate_ids", ARRAY(Uuid)),
    Column("awaits_match", Boolean, nullable=False),
    Column("is_fresh", Boolean, nullable=False),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("money_accounts", "account_id"),
    CheckConstraint("amount <> 0 and whole_amount = round(amount)", name="amount"),
    _source_id_index("feed_id"),
    _source_id_index("api_id"),
    Index("ix_bank_lines_amount", "tenant_id", "whole_amount", "day"),
    Index("ix_bank_lines_day", "tenant_id", "account_id", "day"),
    Index("ix_bank_lines_recent", "tenant_id", "paid_at", "id"),
    Index("ix_bank_lines_awaiting", "tenant_id", "id", postgresql_where=text("awaits_match")),
    Index("ix_bank_lines_fresh", "tenant_id", "created_at", postgresql_where=text(IS_FRESH_CREDIT)),
    retention_index("bank_lines", "created_at", "text <> ''"),
)
"""The lines of the shop's bank accounts. ``whole_amount`` is ``amount`` as the books count it.

Searches use it, because row-level security keeps a comparison of numerics from using an index.
"""

IS_PRIVATE = bank_lines.c.private_at.is_not(None) & ~bank_lines.c.is_explained

bank_line_links = tenant_table(
    "bank_line_links",
    Column("entry_id", Uuid, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("line_id", Uuid, nullable=False),
    Column("is_booked", Boolean, nullable=False),
    Column("corrected_from", BigInteger),
    belongs_to("bank_lines", "line_id"),
    Index("ix_bank_line_links_line", "line_id"),
)
"""The entries that explain each line. The key lets an entry explain only one."""

bank_readings = tenant_table(
    "bank_readings",
    Column("account_id", Uuid, primary_key=True),
    timestamp_column("read_at", required=True),
    timestamp_column("complete_until"),
    belongs_to("money_accounts", "account_id"),
)
"""When each account was last read, and up to when completely. A reading locks its row."""
