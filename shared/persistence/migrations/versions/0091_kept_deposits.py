"""Record when an order that holds money is cancelled, so that reports can date a kept deposit."""

from alembic import op

revision = "0091"
down_revision = "0090"

_KINDS = "'completed', 'reversed', 'refunded', 'voided'"


def upgrade() -> None:
    _allow(f"{_KINDS}, 'cancelled'")
    op.execute(
        """
        CREATE FUNCTION record_cancellation() RETURNS trigger
        LANGUAGE plpgsql AS $$
        BEGIN
            INSERT INTO sale_entries (tenant_id, order_id, kind, at)
            VALUES (NEW.tenant_id, NEW.id, 'cancelled', platform_now());
            RETURN NULL;
        END
        $$
        """
    )
    op.execute(
        "CREATE TRIGGER record_cancellation AFTER UPDATE OF status ON orders"
        " FOR EACH ROW WHEN (OLD.status <> 'cancelled' AND NEW.status = 'cancelled'"
        " AND NEW.paid > 0) EXECUTE FUNCTION record_cancellation()"
    )


def downgrade() -> None:
    op.execute("DROP FUNCTION record_cancellation() CASCADE")
    op.execute("DELETE FROM sale_entries WHERE kind = 'cancelled'")
    _allow(_KINDS)


def _allow(kinds: str) -> None:
    op.execute(
        "ALTER TABLE sale_entries DROP CONSTRAINT ck_sale_entries_kind,"
        f" ADD CONSTRAINT ck_sale_entries_kind CHECK (kind in ({kinds}))"
    )
