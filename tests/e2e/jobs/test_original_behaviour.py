"""The porting page's block of settings gives the guide's behaviour."""

import re
from pathlib import Path
from uuid import UUID

from shared.kernel.ids import TenantId
from tests.support.fakes.fake_llm import FakeLlm, Fault
from tests.support.original_names import PAGE, ROOT
from tests.support.servers.postgres import PostgresForTests
from tests.support.servers.stack import Stack

SETTINGS = dict(re.findall(r"^([A-Z_]+)=(.+)$", PAGE, re.MULTILINE))


def test_the_block_names_only_settings_that_exist() -> None:
    known = re.findall(r"^#?([A-Z_]+)=", (ROOT / ".env.example").read_text(), re.MULTILINE)
    assert SETTINGS.keys() <= set(known)


async def test_jobs_are_moderated_and_every_call_gets_its_retries(
    tmp_path: Path, embedded_postgres: PostgresForTests
) -> None:
    settings = SETTINGS | {"LLM_RETRY_INITIAL_DELAY": "0.01", "LLM_MAX_RETRIES": "3"}
    services = ("gateway", "llm-worker")
    async with (
        Stack(tmp_path, postgres=embedded_postgres, services=services, settings=settings) as stack,
        FakeLlm() as llm,
    ):
        tenant = await stack.call("POST", "/v1/crm/tenants", {"slug": "toko", "name": "Toko"})
        key = await stack.api_key(TenantId(UUID(tenant["id"])))

        multi = {"prompt": "Halo", "config_name": "offline", "pipeline": "multi"}
        job = await stack.call("POST", "/v1/jobs?wait=30", multi, key=key)
        assert job["moderation"]["verdict"] == "allowed"

        single = {"prompt": "Halo", "config_name": await stack._model(llm), "max_retries": 0}
        for _ in range(2):  # the default budget covers only the first
            llm.script(Fault(500), Fault(500), Fault(500), "Halo juga.")
            job = await stack.call("POST", "/v1/jobs?wait=30", single, key=key)
            assert job["result"] == "Halo juga."
