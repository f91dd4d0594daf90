"""The repository dependencies of the original design, in the endpoint that the docs show."""

import re
from typing import Annotated
from uuid import UUID

import pytest
from fastapi import Depends

from gateway.crm import dependencies
from gateway.domain.entities.job import Job
from gateway.domain.value_objects.job_id import JobId
from gateway.domain.value_objects.prompt import Prompt
from gateway.infrastructure.persistence.job_repository_impl import JobRepositoryImpl
from gateway.interface.routes import api
from shared.kernel.clock import utc_now
from shared.kernel.errors import Conflict
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from shared.persistence.unit_of_work import Transaction
from tests.support.gateway.app import a_key, a_shop, running, settings_for
from tests.support.original_names import PAGE


@pytest.fixture
async def http(gateway_db, monkeypatch):
    example = {}
    exec(re.findall(r"```python\n(.*?)```", PAGE, re.DOTALL)[1], example)
    router = example["router"]

    @router.post("/v1/crm/fail/{tenant_id}/{product_id}")
    async def fail(
        product_id: UUID,
        products: Annotated[object, Depends(dependencies.get_product_repository)],
    ):
        (await products.get(product_id)).rename("Never saved", at=utc_now())
        raise Conflict

    @router.get("/v1/crm/all/{tenant_id}")
    async def read(
        tenant_id: str,
        tenants: Annotated[object, Depends(dependencies.get_tenant_repository)],
        customers: Annotated[object, Depends(dependencies.get_customer_repository)],
        orders: Annotated[object, Depends(dependencies.get_order_repository)],
        payments: Annotated[object, Depends(dependencies.get_payment_repository)],
    ):
        found = [await each.find(new_id()) for each in (customers, orders, payments)]
        return [(await tenants.get(UUID(tenant_id))).slug, *found]

    monkeypatch.setattr(api, "CRM_ROUTERS", (*api.CRM_ROUTERS, router))
    async with running(settings_for(gateway_db), new_routes=True) as client:
        yield client


async def test_repositories_commit_on_success_and_only_for_the_callers_shop(http, gateway_db, shop):
    key = await a_key(gateway_db, shop, "*")
    product_id = new_id()
    await gateway_db.execute(
        "INSERT INTO products (tenant_id, id, name) VALUES ($1, $2, 'Kemeja')", shop.id, product_id
    )
    other = await a_shop(gateway_db)
    other_key = await a_key(gateway_db, other, "*")
    reader = await a_key(gateway_db, shop, "products:read")

    async def post(action, tenant, headers):
        query = "?name=Kemeja Batik" if action == "rename" else ""
        answer = await http.post(
            f"/v1/crm/{action}/{tenant.id}/{product_id}{query}", headers=headers
        )
        [row] = await gateway_db.fetch("SELECT name FROM products WHERE id = $1", product_id)
        return answer.status_code, row["name"]

    assert await post("rename", shop, other_key) == (404, "Kemeja")
    assert await post("rename", other, other_key) == (404, "Kemeja")
    assert await post("rename", shop, reader) == (403, "Kemeja")
    assert await post("fail", shop, key) == (409, "Kemeja")
    assert await post("rename", shop, key) == (200, "Kemeja Batik")
    everything = await http.get(f"/v1/crm/all/{shop.id}", headers=key)
    assert everything.json() == [shop.slug, None, None, None]


async def test_a_job_is_found_by_its_id(gateway_db, shop):
    job = Job.create(
        tenant_id=shop.id, prompt=Prompt("Halo"), config_name="fast", template_name="main-agent"
    )
    async with open_database(gateway_db.settings) as database, Transaction(database, shop.id) as tx:
        jobs = JobRepositoryImpl(tx)
        await jobs.create(job)
        assert (await jobs.get_by_id(job.id)).prompt == job.prompt
        assert await jobs.get_by_id(JobId.new()) is None
