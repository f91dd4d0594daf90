"""Store that an order is a recorded sale, which does not expire, and that it is silent."""

from alembic import op

revision = "0163"
down_revision = "0162"

_HOLD_ENDS = (
    "status <> 'confirmed' or expires_at is not null or proof_at is not null"
    " or due_at is not null or fulfilment_status <> 'unfulfilled'"
)


def upgrade() -> None:
    op.execute(
        "ALTER TABLE orders ADD is_recorded boolean NOT NULL DEFAULT false,"
        " ADD is_silent boolean NOT NULL DEFAULT false, DROP CONSTRAINT ck_orders_hold_ends,"
        f" ADD CONSTRAINT ck_orders_hold_ends CHECK ({_HOLD_ENDS} or is_recorded)"
    )


def downgrade() -> None:
    op.execute(
        "ALTER TABLE orders DROP CONSTRAINT ck_orders_hold_ends, DROP is_recorded, DROP is_silent,"
        f" ADD CONSTRAINT ck_orders_hold_ends CHECK ({_HOLD_ENDS})"
    )
