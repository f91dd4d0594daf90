"""The examples that open the guide to jobs work as they are written."""

import csv
import json

from tests.support.llm.job_api import a_photo
from tests.support.llm.recipes import run_recipes


async def test_the_three_examples(api, tmp_path):
    await api.add_model("default-smart")
    api.llm.script('{"shop": "Kopi Braga", "total": 56000}')
    (tmp_path / "receipt.jpg").write_bytes(a_photo("JPEG"))

    _, fields, greeting = await run_recipes(api.stack, api.key, "Three examples", folder=tmp_path)

    with (tmp_path / "classified.csv").open(encoding="utf-8-sig") as table:
        rows = [(row["id"], row["sentiment"], row["topic"]) for row in csv.DictReader(table)]
    assert rows == [("001", "positive", "offline demo"), ("002", "positive", "offline demo")]
    assert json.loads(fields) == {"shop": "Kopi Braga", "total": 56000}
    assert len(api.llm.requests[0].images) == 1
    assert "offline demo model" in greeting
