"""Take the two repairs that the importer no longer has out of stored import runs."""

import json

from alembic import op
from sqlalchemy import text

revision = "0219"
down_revision = "0218"

_REMOVED = ("shared_name", "split_stock")
_RUNS = text("""
    SELECT id, run FROM import_runs WHERE convert_from(run, 'UTF8') ~ '"(shared_name|split_stock)"'
""")
_SAVE = text("UPDATE import_runs SET run = :run WHERE id = :id")


def upgrade() -> None:
    # in Python, because a run may hold NUL characters, which PostgreSQL's JSON refuses
    connection = op.get_bind()
    for run_id, stored in connection.execute(_RUNS).all():
        run = json.loads(stored)
        options = run["options"]
        report = run.get("report") or {}
        if "repairs" in options:
            options["repairs"] = [code for code in options["repairs"] if code not in _REMOVED]
        if "repairs" in report:
            report["repairs"] = [each for each in report["repairs"] if each["code"] not in _REMOVED]
        connection.execute(_SAVE, {"id": run_id, "run": json.dumps(run).encode()})


def downgrade() -> None:
    pass
