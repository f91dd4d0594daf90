"""Add the features by which a catalogue photo is found in a customer's image."""

from alembic import op

revision = "0118"
down_revision = "0117"

_TENANT = "tenant_id = nullif(current_setting('app.tenant', true), '')::uuid"
_STATEMENTS = f"""
CREATE TABLE image_features (
    tenant_id uuid NOT NULL,
    path text NOT NULL,
    keypoints bytea NOT NULL,
    thumbnail bytea NOT NULL,
    retry_at timestamptz,
    CONSTRAINT pk_image_features PRIMARY KEY (tenant_id, path),
    CONSTRAINT fk_image_features_tenant_id_tenants FOREIGN KEY (tenant_id) REFERENCES tenants (id)
);
ALTER TABLE image_features ALTER keypoints SET STORAGE EXTERNAL, ALTER thumbnail SET STORAGE EXTERNAL;
ALTER TABLE image_features ENABLE ROW LEVEL SECURITY;
ALTER TABLE image_features FORCE ROW LEVEL SECURITY;
CREATE POLICY owner_all ON image_features TO CURRENT_USER USING (true) WITH CHECK (true);
CREATE POLICY tenant ON image_features TO platform_app USING ({_TENANT}) WITH CHECK ({_TENANT});
CREATE POLICY platform_sweeper ON image_features TO platform_sweeper USING (true);
GRANT SELECT, INSERT, DELETE ON image_features TO platform_app;
GRANT SELECT (tenant_id, path, retry_at) ON image_features TO platform_sweeper;
GRANT SELECT (images) ON products TO platform_sweeper
"""


def upgrade() -> None:
    for statement in _STATEMENTS.split(";"):
        op.execute(statement)


def downgrade() -> None:
    op.execute("REVOKE SELECT (images) ON products FROM platform_sweeper")
    op.execute("DROP TABLE image_features")
