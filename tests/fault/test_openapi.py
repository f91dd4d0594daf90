"""Routes respond as `/openapi.json` documents, to valid and invalid requests.

Schemathesis makes the requests; they go to the application with a real database and a key that may
do everything. No answer is a 5xx, none has a status, a content type or a shape that the document
does not name. The short part makes the same requests every time.
"""

import asyncio
import copy
from collections.abc import AsyncIterator, Mapping
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from uuid import UUID

import httpx2
import pytest
import pytest_asyncio
import schemathesis
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st
from schemathesis import GenerationMode
from schemathesis.checks import not_a_server_error
from schemathesis.specs.openapi.checks import (
    content_type_conformance,
    response_headers_conformance,
    response_schema_conformance,
    status_code_conformance,
)

from commerce_agent.application.ports.imports.sheets import SheetFormat
from gateway.application.services.llm import configs as llm_configs
from gateway.interface.openai_errors import OPENAI_PATHS
from gateway.main import create_api
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.bank.fake_moota import FakeMoota
from tests.support.faults.attacked_platform import (
    AttackedPlatform,
    Tenant,
    a_number,
    open_attacked_platform,
)
from tests.support.gateway.app import a_key
from tests.support.servers.postgres import PostgresForTests

STREAMS = (
    "/simulator/api/tenants/{tenant}/customers/{address}/events",
    "/v1/jobs/{job_id}/events",
    "/v1/stream",
)
"""Last for minutes; test_serve.py, test_job_events.py and test_stream.py listen to them."""
CHECKS = [
    status_code_conformance,
    content_type_conformance,
    response_headers_conformance,
    response_schema_conformance,
]
_QUIET = list(HealthCheck)
QUICK = settings(
    max_examples=3, derandomize=True, database=None, deadline=None, phases=[Phase.generate],
    suppress_health_check=_QUIET,
)  # fmt: skip
WHOLE = settings(
    max_examples=150, database=None, deadline=None, print_blob=True, suppress_health_check=_QUIET
)


def _document() -> dict[str, Any]:
    """The document alone, without a server; that it is the server's is a test of its own."""
    document: dict[str, Any] = create_api().openapi()
    return document


DOCUMENT = _document()
OPERATIONS = [
    (method.upper(), path)
    for path, methods in DOCUMENT["paths"].items()
    for method in methods
    if path not in STREAMS
]


def can_be_asked_wrongly(method: str, path: str) -> bool:
    """Not what asks for nothing, or for nothing but any text in its path."""
    operation = DOCUMENT["paths"][path][method.lower()]
    return "requestBody" in operation or any(
        parameter["in"] != "path" or parameter["schema"].keys() > {"type", "title"}
        for parameter in operation.get("parameters", ())
    )


@dataclass(frozen=True)
class FullShop:
    """A shop in which everything that a path can name is there."""

    platform: AttackedPlatform
    tenant: Tenant
    schema: Any
    operator: Mapping[str, str]
    known: Mapping[str, str]
    """One of each thing that a path may name, by the name of its parameter."""

    def headers(self, path: str) -> Mapping[str, str]:
        return self.operator if path == "/v1/crm/tenants" else self.tenant.key

    async def send(self, case: Any) -> httpx2.Response:
        """Send a made-up request as it is."""
        sent = case.as_transport_kwargs(
            base_url="http://localhost:8000", headers=dict(self.headers(case.operation.path))
        )
        sent.pop("cookies", None)
        content = sent.pop("data", None)
        request = self.platform.path.http.build_request(content=content, **sent)
        return await self.platform.path.http.send(request)


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def moota() -> AsyncIterator[FakeMoota]:
    """Made-up tokens are checked here, and never at the real Moota."""
    async with FakeMoota() as server:
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("MOOTA_SERVER_URL", server.url)
            yield server


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def full_shop(postgres: PostgresForTests, moota: FakeMoota) -> AsyncIterator[FullShop]:
    async with open_attacked_platform(postgres) as platform:
        tenant = platform.tenant = await platform.move_in()
        served = (await platform.path.http.get("/openapi.json")).json()
        known = await everything(platform)
        with pytest.MonkeyPatch.context() as patch:
            # nobody is there who could try a model out
            patch.setattr(llm_configs, "PROBE_TIMEOUT", timedelta(seconds=0.05))
            yield FullShop(
                platform=platform,
                tenant=tenant,
                schema=schemathesis.openapi.from_dict(copy.deepcopy(served)),
                operator=await a_key(platform.db, None),
                known=known,
            )


async def everything(platform: AttackedPlatform) -> Mapping[str, str]:
    tenant = platform.tenant
    number = a_number()
    await platform.deliver(tenant.hooks.message("halo", chat=number))
    await platform.settle()
    http = platform.path.http
    key = tenant.key
    product = (await http.get(tenant.products, headers=key)).json()["data"][0]
    (conversation,) = (await http.get(f"{tenant.base}/conversations", headers=key)).json()["data"]
    thread = f"{tenant.base}/conversations/{conversation['id']}/messages"
    (answer, _) = (await http.get(thread, headers=key)).json()["data"]
    said = await http.post(tenant.simulator, json={"image": {"data": PIXEL}})
    letter = new_id()
    await rows.insert(
        platform.db,
        "dead_letters",
        {
            "id": letter, "tenant_id": tenant.id, "queue": "crm_tasks", "kind": "inbox.waha",
            "key": str(new_id()), "payload": {}, "attempts": 3, "code": "unknown",
        },
    )  # fmt: skip
    for path, body in (
        ("llm-configs/kasir", {"provider": "offline", "model": "offline-demo"}),
        ("prompt-templates/kasir", {"body": "Sapa {{ nama? }}"}),
        ("agent-configs/kasir/main", {"template_name": "kasir"}),
    ):
        assert (await http.put(f"/v1/{path}", json=body, headers=key)).status_code == 200
    batch = await http.post(
        "/v1/jobs/batch", json={"jobs": [{"prompt": "halo", "config_name": "kasir"}]}, headers=key
    )
    job = batch.json()["job_ids"][0]
    delivery = new_id()
    await rows.insert(
        platform.db,
        "webhook_deliveries",
        {
            "id": delivery, "tenant_id": tenant.id, "job_id": job, "type": "job.completed",
            "url": "https://receiver.example",
        },
    )  # fmt: skip
    basket = await http.post(
        f"/v1/crm/tenants/{tenant.slug}/orders",
        json={"customer_id": conversation["customer_id"]},
        headers=key,
    )
    base = f"tenants/{tenant.slug}"
    account = {"provider": "sandbox", "name": "Coba", "is_production": False, "secret_key": "k"}
    person = {"email": "ani@example.com", "name": "Ani", "password": "0123456789"}
    ticket, template, label, reply, payment_env, member, listener, entry = [
        (await http.post(f"/v1/crm/{path}", json=body, headers=key)).json()
        for path, body in (
            ("tickets", {"subject": "Paket rusak"}),
            ("ticket-templates", {"name": "Retur", "subject": "Retur"}),
            (f"{base}/labels", {"name": "Retur", "color": "#e74c3c"}),
            (f"{base}/quick-replies", {"shortcut": "/halo", "content": "Halo"}),
            ("payment-accounts", account),
            (f"{base}/members", person),
            ("webhook-endpoints", {"url": "https://receiver.example"}),
            (f"{base}/knowledge", {"title": "Wifi", "text": "Ada wifi."}),
        )
    ]
    voucher = await http.post(
        f"/v1/crm/{base}/vouchers", json={"code": "HEMAT", "percent_off": 10}, headers=key
    )
    price_list = await http.post(f"/v1/crm/{base}/price-lists", json={"name": "Agen"}, headers=key)
    offer = {"name": "Promo", "channel_id": str(tenant.shop.channel), "text": "Halo"}
    broadcast = await http.post(f"/v1/crm/{base}/broadcasts", json=offer, headers=key)
    shipment = new_id()
    await rows.insert(
        platform.db,
        "shipments",
        {
            "id": shipment, "tenant_id": tenant.id, "order_id": UUID(basket.json()["id"]),
            "provider": "biteship", "courier": "jne", "service": "reg", "collection": "pick_up",
            "grams": 500, "units": 1, "status": "failed",
        },
    )  # fmt: skip
    expense = {"amount": 5_000, "category": "other"}
    spent = await http.post(f"/v1/crm/{base}/expenses", json=expense, headers=key)
    assert spent.status_code == 201, spent.text
    activity = await http.get(f"/v1/crm/{base}/activity", headers=key)
    return {
        "activity_id": activity.json()["data"][0]["id"],
        "shipment_id": str(shipment),
        "return_id": str(new_id()),
        "proposal_id": str(new_id()),
        "photo_id": str(new_id()),
        "price_list_id": price_list.json()["id"],
        "voucher_id": voucher.json()["id"],
        "ticket_id": ticket["id"],
        "board_id": ticket["board_id"],
        "template_id": template["id"],
        "label_id": label["id"],
        "reply_id": reply["id"],
        "account_id": payment_env["id"],
        "user_id": member["id"],
        "endpoint_id": listener["id"],
        "broadcast_id": broadcast.json()["id"],
        "entry_id": entry["id"],
        "whatsapp_template_id": str(new_id()),
        "question_id": str(new_id()),
        "test_id": str(new_id()),
        "run_id": str(new_id()),
        "refund_id": str(new_id()),
        "expense_id": str(new_id()),
        "payout_id": str(new_id()),
        **{name: str(new_id()) for name in ("money_account_id", "move_id", "income_id")},
        "tool_id": str(new_id()),  # a tool that exists would be called
        "device_id": str(new_id()),
        "line_id": str(new_id()),
        "key_id": "abcdefghijkl",  # a key that exists would be the one that asks
        "follow_up_id": str(new_id()),
        "follow_up_kind": "chat_rating",
        "occasion": "order.paid",
        "language": "id",
        "shortcut": "halo",
        "job_id": job,
        "order_id": basket.json()["id"],
        "payment_id": str(
            await rows.a_payment(platform.db, tenant.id, account_id=UUID(payment_env["id"]))
        ),
        "delivery_id": str(delivery),
        "batch_id": batch.json()["batch_id"],
        "name": "kasir",
        "model": "kasir",
        "type": "main",
        "tenant_id": tenant.slug,
        "tenant": tenant.slug,
        "product_id": product["id"],
        "variant_id": product["variants"][0]["id"],
        "customer_id": conversation["customer_id"],
        "conversation_id": conversation["id"],
        "message_id": answer["id"],
        "channel_id": str(tenant.shop.channel),
        "dead_letter_id": str(letter),
        "address": tenant.phone,
        "native_id": said.json()["native_id"],
    }


PIXEL = "R0lGODlhAQABAAAAACH5BAEAAAAALAAAAAABAAEAAAIBTAA7"


def cases(full_shop: FullShop, method: str, path: str) -> st.SearchStrategy[Any]:
    """Requests of this operation, some wrong; most name things that are there."""
    modes = [GenerationMode.POSITIVE]
    if can_be_asked_wrongly(method, path):
        modes.append(GenerationMode.NEGATIVE)
    operation = full_shop.schema[path][method]
    made_up = st.one_of([operation.as_strategy(generation_mode=mode) for mode in modes])

    @st.composite
    def case(draw: st.DrawFn) -> Any:
        made = draw(made_up)
        if draw(st.integers(0, 4)):
            for name in made.path_parameters or {}:
                made.path_parameters[name] = full_shop.known[name]
        if isinstance((made.query or {}).get("wait"), int):
            made.query["wait"] = min(made.query["wait"], 1)  # nobody ends the jobs
        return made

    return case()


async def conforms(full_shop: FullShop, case: Any) -> None:
    answer = await full_shop.send(case)
    # no worker runs here, and to say so is the documented answer of a probe
    unanswered = answer.status_code == 503 and answer.json()["code"] == "llm_probe_unanswered"
    case.validate_response(answer, checks=CHECKS if unanswered else [not_a_server_error, *CHECKS])
    if answer.status_code >= 400 and not case.operation.path.startswith(OPENAI_PATHS):
        assert answer.headers["content-type"] == "application/problem+json"


async def _explore(full_shop: FullShop, method: str, path: str, how: settings) -> None:
    """Send what the strategy makes, each request in this loop."""
    loop = asyncio.get_running_loop()

    @how
    @given(case=cases(full_shop, method, path))
    def explore(case: Any) -> None:
        asyncio.run_coroutine_threadsafe(conforms(full_shop, case), loop).result()

    await asyncio.to_thread(explore)


of_every_operation = pytest.mark.parametrize(
    ("method", "path"), OPERATIONS, ids=[f"{method} {path}" for method, path in OPERATIONS]
)


@of_every_operation
async def test_an_operation_answers_as_it_is_documented(
    full_shop: FullShop, method: str, path: str
) -> None:
    await _explore(full_shop, method, path, QUICK)


@pytest.mark.whole
@of_every_operation
async def test_an_operation_answers_many_requests_as_it_is_documented(
    full_shop: FullShop, method: str, path: str
) -> None:
    await _explore(full_shop, method, path, WHOLE)


def test_every_operation_with_a_file_format_documents_the_files() -> None:
    downloads = {
        path: operation["responses"]["200"]["content"].keys()
        for path, methods in DOCUMENT["paths"].items()
        for operation in methods.values()
        if "SheetFormat" in str(operation.get("parameters"))
    }
    assert "application/json" in downloads["/v1/crm/tenants/{tenant_id}/reports/sales"]
    files = {form.media_type for form in SheetFormat}
    assert [path for path, types in downloads.items() if not files <= types] == []


async def test_the_document_is_the_one_that_is_served(full_shop: FullShop) -> None:
    served = (await full_shop.platform.path.http.get("/openapi.json")).json()
    assert served["paths"] == DOCUMENT["paths"]
    assert served["components"] == DOCUMENT["components"]
