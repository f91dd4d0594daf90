"""Routes for liveness, readiness and Prometheus metrics."""

from fastapi import APIRouter, Depends, Request
from prometheus_client import CONTENT_TYPE_LATEST
from pydantic import BaseModel
from starlette.responses import PlainTextResponse, Response

from gateway.application.services.readiness import ReadinessService
from gateway.application.services.setup.public_address import PROOF_PATH
from gateway.crm.dependencies import Service, get_container
from gateway.domain.entities.api_key import Scope
from gateway.interface import errors
from gateway.interface.http.api_route import authenticate
from gateway.interface.http.origin import is_local
from gateway.interface.http.route_access import PUBLIC, controls_access
from gateway.interface.problem import Problem
from shared.observability import merged_metrics

router = APIRouter(tags=["operations"])


class HealthResponse(BaseModel):
    status: str


class ReadinessResponse(BaseModel):
    """Readiness checks. `cache: degraded` still counts as ready: it only slows the platform."""

    status: str
    checks: dict[str, str]


@router.get("/health", dependencies=PUBLIC)
async def health() -> HealthResponse:
    """Check that the gateway process is alive. No dependencies are checked."""
    return HealthResponse(status="ok")


@router.get(PROOF_PATH, include_in_schema=False, dependencies=PUBLIC)
async def prove_identity(request: Request, nonce: str = "") -> PlainTextResponse:
    """Answer the check of the public address."""
    return PlainTextResponse(get_container(request).setup.address.proof(nonce))


@router.get(
    "/ready", response_model=ReadinessResponse, responses=errors.errors(503), dependencies=PUBLIC
)
async def ready(
    request: Request, readiness: Service[ReadinessService]
) -> ReadinessResponse | Response:
    """Check that the database and all required services are running.

    Returns 503 `not_ready` with the result of each check if one is missing.
    """
    checks = await readiness.checks()
    missing = [name for name, state in checks.items() if state == "missing"]
    if not missing:
        return ReadinessResponse(status="ready", checks=checks)
    problem = Problem(
        status=503,
        code="not_ready",
        detail=f"waiting for {', '.join(missing)}",
        more={"checks": checks},
        headers={"retry-after": "1"},
    )
    return errors.response(problem, request.scope)


@controls_access
async def operator_unless_local(request: Request) -> None:
    """Require an operator's key, except from this machine while it has no public address."""
    if get_container(request).settings.http.is_public or not is_local(request):
        (await authenticate(request)).require(Scope.PLATFORM)


@router.get("/metrics", include_in_schema=False, dependencies=[Depends(operator_unless_local)])
async def metrics(request: Request) -> Response:
    """Return the Prometheus metrics of this process and the other local platform processes."""
    container = get_container(request)
    await container.readiness.checks()  # updates the dependency and backlog metrics
    run_dir = container.settings.observability.run_dir
    body = await merged_metrics.read_all("gateway", run_dir)
    return Response(body, headers={"content-type": CONTENT_TYPE_LATEST})
