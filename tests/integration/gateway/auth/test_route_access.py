"""Every route is closed unless it is declared public."""

import re
from uuid import UUID

import pytest
from fastapi import APIRouter, FastAPI, Request
from fastapi.routing import APIRoute, iter_route_contexts
from starlette.responses import JSONResponse, PlainTextResponse

from gateway.crm.dependencies import CurrentCaller
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.routing import console_router
from gateway.interface.http.route_access import PUBLIC, require_key_by_default
from gateway.interface.routes import api
from shared.kernel.ids import new_id
from tests.support.gateway.app import a_key, a_shop, is_problem, running, settings_for

STRANGER = ("203.0.113.9", 5000)
PUBLIC_ROUTES = {
    "GET /",
    "GET /console",
    "GET /console/login",
    "POST /console/login",
    "GET /console/forgot-password",
    "POST /console/forgot-password",
    "GET /console/join/{token}",
    "POST /console/join/{token}",
    "GET /console/offline",
    "GET /console/service-worker.js",
    "POST /console/setup",
    "GET /docs",
    "GET /favicon.ico",
    "GET /favicon.svg",
    "GET /health",
    "GET /health/proof",
    "GET /ready",
    "GET /status",
    "GET /media/{path:path}",
    "GET /pay/{code}",
    "POST /pay/{code}",
    "POST /v1/crm/webhook/bank-feeds/moota/{tenant_id}/{feed_id}",
    "POST /v1/crm/webhook/couriers/biteship/{tenant_id}",
    "GET /shop/{slug}",
    "HEAD /shop/{slug}",
    "GET /shop/{slug}/products/{product_id}",
    "HEAD /shop/{slug}/products/{product_id}",
    "POST /shop/{slug}/products/{product_id}",
    "GET /shop/{slug}/basket",
    "POST /shop/{slug}/basket",
    "GET /shop/{slug}/images/{size}/{path:path}",
    "GET /simulator",
    "GET /simulator/{tenant}",
    "POST /v1/sessions",
    "POST /v1/password-resets",
    "POST /v1/password-links/redeem",
}


async def test_only_the_listed_routes_answer_a_stranger(gateway_db):
    app = FastAPI(openapi_url=None)
    api.include_routes(app)
    routes = [
        (method, route.path)
        for route in iter_route_contexts(app.routes)
        for method in route.methods
    ]
    answered = set()
    async with running(settings_for(gateway_db), client=STRANGER) as http:
        for method, path in routes:
            answer = await http.request(method, re.sub(r"\{[^}]+\}", str(new_id()), path))
            if answer.status_code != 401 and answer.headers.get("location") != "/console/login":
                answered.add(f"{method} {path}")
    assert len(routes) > 200
    assert answered == PUBLIC_ROUTES


class StampedRoute(APIRoute):
    def get_route_handler(self):
        handle = super().get_route_handler()

        async def stamped(request):
            response = await handle(request)
            response.headers["x-stamp"] = "yes"
            return response

        return stamped


@pytest.mark.parametrize("route_class", [APIRoute, StampedRoute])
async def test_a_new_route_needs_a_key_whatever_its_router(
    route_class, gateway_db, shop, monkeypatch
):
    router = APIRouter(route_class=route_class)
    nested = APIRouter(route_class=route_class)

    @router.get("/new/caller")
    async def with_caller(caller: CurrentCaller) -> str:
        return caller.name

    @router.get("/new/bare")
    @nested.get("/bare")
    async def bare() -> str:
        return "secret"

    @router.get("/new/public", dependencies=PUBLIC)
    async def public() -> str:
        return "hello"

    async def plain(_: Request):
        return PlainTextResponse("secret")

    router.include_router(nested, prefix="/new/nested")
    router.add_route("/new/starlette", plain)
    router.mount("/new/mount", PlainTextResponse("secret"))
    monkeypatch.setattr(api, "CRM_ROUTERS", (router,))
    key = await a_key(gateway_db, shop)

    async with running(settings_for(gateway_db), new_routes=True) as http:
        for path in ("caller", "bare", "nested/bare", "starlette", "mount/x"):
            is_problem(await http.get(f"/new/{path}"), 401, "unauthorized")
            assert (await http.get(f"/new/{path}", headers=key)).status_code == 200, path
        assert (await http.get("/new/public")).json() == "hello"
        stamped = "x-stamp" in (await http.get("/new/bare", headers=key)).headers
        paths = (await http.get("/openapi.json")).json()["paths"]
    assert stamped is (route_class is StampedRoute)
    assert "security" in paths["/new/nested/bare"]["get"]
    assert "security" not in paths["/new/public"]["get"]


@pytest.mark.parametrize("route_class", [APIRoute, StampedRoute])
async def test_a_tenant_in_a_new_routes_path_must_be_the_callers(
    route_class, gateway_db, shop, monkeypatch
):
    router = APIRouter(route_class=route_class)
    nested = APIRouter(route_class=route_class)

    @router.get("/new/{tenant_id}/text")
    @nested.get("/nested")
    async def as_text(tenant_id: str) -> str:
        return tenant_id

    @router.get("/new/{tenant_id}/uuid")
    async def as_uuid(tenant_id: UUID) -> str:
        return str(tenant_id)

    router.get("/new/query")(as_text)

    async def plain(request: Request):
        return JSONResponse(request.path_params["tenant_id"])

    router.include_router(nested, prefix="/new/{tenant_id}")
    router.add_route("/new/{tenant_id}/starlette", plain)
    monkeypatch.setattr(api, "CRM_ROUTERS", (router,))
    key = await a_key(gateway_db, shop)
    strangers = (
        await a_key(gateway_db, await a_shop(gateway_db)),
        await a_key(gateway_db, None, "platform"),
    )

    async with running(settings_for(gateway_db), new_routes=True) as http:
        url = f"/new/query?tenant_id={shop.id}"
        assert (await http.get(url, headers=key)).json() == str(shop.id)
        is_problem(await http.get(url, headers=strangers[0]), 404, "tenant_not_found")
        for kind in ("text", "nested", "uuid", "starlette"):
            for url in (f"/new/{shop.id}/{kind}", f"/new/{shop.slug}/{kind}"):
                assert (await http.get(url, headers=key)).json() == str(shop.id)
                for stranger in strangers:
                    is_problem(await http.get(url, headers=stranger), 404, "tenant_not_found")


def test_the_gateway_does_not_start_with_a_tenant_in_a_console_path():
    app = FastAPI()
    router = console_router("/console/{tenant_id}", Scope.HELPDESK_READ)
    router.get("/notes")(lambda tenant_id: tenant_id)
    app.include_router(router)

    with pytest.raises(TypeError, match="cannot check the tenant"):
        require_key_by_default(app, public_paths=())
