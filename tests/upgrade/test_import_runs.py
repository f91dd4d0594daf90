"""Import runs that an earlier release stored."""

import json

from commerce_agent.application.services.imports.options import Repair
from commerce_agent.infrastructure.persistence.imports import SqlImportStore
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from shared.persistence.migrate import migrate
from tests.support import rows


async def test_a_run_with_removed_options_and_repairs_still_opens(postgres):
    db = await postgres.database_at("0209")
    try:
        tenant = await rows.a_tenant(db)
        run_id = new_id()
        offer = {"detail": "", "rows": [3], "count": 1, "accepted": True, "column": "", "after": ""}
        offers = [offer | {"code": code, "before": "Aki\0"} for code in ("split_stock", "bad_code")]
        options = {"repairs": ["shared_name", "bad_code", "split_stock"], "updates_shop": True}
        options |= {"judges_list": False, "answers": {"note:po": "sold_out"}}
        run = {"id": str(run_id), "tenant_id": str(tenant), "kind": "products", "file_name": "a"}
        run |= {"state": "previewed", "options": options}
        run |= {"report": {"applied": False, "created": 2, "repairs": offers}}
        row = {"tenant_id": tenant, "id": run_id, "kind": "products", "attempt": 1}
        await rows.insert(db, "import_runs", row | {"run": json.dumps(run).encode()})

        await migrate(db.owner_url)

        async with open_database(db.settings) as database:
            loaded = await SqlImportStore(database).get(tenant, run_id)
        assert loaded.options.repairs == (Repair.BAD_CODE,)
        assert loaded.options.answers == {"note:po": "sold_out"}
        assert [(each.code, each.before) for each in loaded.report.repairs] == [
            ("bad_code", "Aki\0")
        ]
    finally:
        await postgres.drop(db)
