"""Store debts to suppliers, and the activities that one tap has made together.

A proposal can now also be an expense, a refund or a day to pay.
"""

from alembic import op

revision = "0200"
down_revision = "0199"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_STATEMENTS = f"""
CREATE TABLE supplier_entries (
    tenant_id uuid NOT NULL,
    id uuid NOT NULL,
    supplier_id uuid NOT NULL,
    supplier text NOT NULL,
    amount bigint NOT NULL,
    currency text NOT NULL,
    category text NOT NULL,
    note text NOT NULL,
    expense_id uuid,
    is_void boolean DEFAULT false NOT NULL,
    due_at timestamptz,
    happened_at timestamptz DEFAULT platform_now() NOT NULL,
    CONSTRAINT pk_supplier_entries PRIMARY KEY (tenant_id, id),
    CONSTRAINT fk_supplier_entries_tenant_id_tenants
        FOREIGN KEY (tenant_id) REFERENCES tenants (id) ON DELETE CASCADE,
    CONSTRAINT fk_supplier_entries_tenant_id_expense_id_expenses
        FOREIGN KEY (tenant_id, expense_id) REFERENCES expenses (tenant_id, id)
);
CREATE INDEX ix_supplier_entries_supplier ON supplier_entries (supplier_id);
CREATE INDEX ix_supplier_entries_expense ON supplier_entries (expense_id)
    WHERE expense_id IS NOT NULL;
GRANT SELECT, INSERT, UPDATE (supplier_id, supplier, note, is_void) ON supplier_entries
    TO platform_app;
ALTER TABLE supplier_entries ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON supplier_entries TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON supplier_entries TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT});
ALTER TABLE activities ADD batch_id uuid;
CREATE INDEX ix_activities_batch ON activities (batch_id) WHERE batch_id IS NOT NULL
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)


def downgrade() -> None:
    op.execute("ALTER TABLE activities DROP batch_id")
    op.execute("DROP TABLE supplier_entries")
