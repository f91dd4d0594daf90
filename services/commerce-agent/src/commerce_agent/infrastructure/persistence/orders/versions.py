"""Copies of orders from before a correction, to which an undo returns."""

from typing import Final

from sqlalchemy import Column, Uuid, text
from sqlalchemy.dialects.postgresql import JSONB

from shared.persistence.metadata import belongs_to, lookup_index, tenant_table

order_versions = tenant_table(
    "order_versions",
    Column("id", Uuid, primary_key=True),
    Column("order_id", Uuid, nullable=False),
    Column("content", JSONB, nullable=False),
    Column("lines", JSONB, nullable=False),
    belongs_to("orders", "order_id", ondelete="CASCADE"),
    lookup_index("ix_order_versions_order", "order_id"),
)
"""An order's row and those of its lines. A copy is erased with its customer."""

SAVE_VERSION: Final = text(
    """
    INSERT INTO order_versions (tenant_id, id, order_id, content, lines)
    SELECT tenant_id, :version, id, to_jsonb(o), (
        SELECT coalesce(jsonb_agg(l), '[]') FROM order_lines l
        WHERE tenant_id = :tenant AND order_id = :order)
    FROM orders o WHERE tenant_id = :tenant AND id = :order
    """
)
EARLIER_ORDER: Final = """
    SELECT earlier.* FROM order_versions v
    JOIN orders o ON o.tenant_id = v.tenant_id AND o.id = v.order_id,
         jsonb_populate_record(o, v.content) earlier
    WHERE v.id = :version
"""
"""Stands in for the table ``orders``. A column that the copy lacks has its present value."""
EARLIER_LINES: Final = """
    SELECT earlier.* FROM order_versions v,
         jsonb_populate_recordset(CAST(NULL AS order_lines), v.lines) earlier
    WHERE v.id = :version
"""
"""Stands in for the table ``order_lines``."""
