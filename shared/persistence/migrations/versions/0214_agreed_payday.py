"""Store the day to pay that was agreed, which may equal the day of the delivery."""

from alembic import op

revision = "0214"
down_revision = "0213"

# Without money or credit, only an agreement gives an order a day.
_AGREED = """
UPDATE orders SET agreed_due_at = due_at
WHERE due_at IS NOT NULL AND status = 'confirmed' AND paid = 0 AND NOT collect_later
"""


def upgrade() -> None:
    op.execute("ALTER TABLE orders ADD agreed_due_at timestamptz")
    # Pending deferred checks would stop a later revision from altering the table.
    op.execute("ALTER TABLE orders DISABLE TRIGGER USER")
    op.execute(_AGREED)
    op.execute("ALTER TABLE orders ENABLE TRIGGER USER")


def downgrade() -> None:
    op.execute("ALTER TABLE orders DROP agreed_due_at")
