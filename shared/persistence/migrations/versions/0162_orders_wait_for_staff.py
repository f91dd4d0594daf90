"""Let a large order, and the expiry of an order, wait for staff.

A shop's ``payment_settings`` can now have ``approval_above``, a deal ``pay_on``, and an order's
``adjustments`` a ``credit``.
"""

from alembic import op

revision = "0162"
down_revision = "0161"


def upgrade() -> None:
    op.execute("ALTER TABLE conversations ADD staff_wrote_at timestamptz")
    op.execute(
        "ALTER TABLE orders ADD approval_requested_at timestamptz,"
        " ADD needs_prepayment boolean NOT NULL DEFAULT false,"
        " ADD payment_question_at timestamptz, ADD payment_known_at timestamptz"
    )
    op.execute(
        "CREATE INDEX ix_orders_approvals ON orders (tenant_id)"
        " WHERE status = 'draft' and approval_requested_at is not null"
    )
    op.execute(
        "CREATE INDEX ix_orders_payment_questions ON orders (tenant_id)"
        " WHERE status = 'confirmed' and payment_question_at is not null"
    )


def downgrade() -> None:
    op.execute(
        "ALTER TABLE orders DROP approval_requested_at, DROP needs_prepayment,"
        " DROP payment_question_at, DROP payment_known_at"
    )
    op.execute("ALTER TABLE conversations DROP staff_wrote_at")
