"""Routes for the shop's knowledge: what the agent may answer from."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request, Response
from pydantic import BeforeValidator

from commerce_agent.application.services.knowledge.search import MAX_QUERY_LENGTH, MAX_RESULTS
from commerce_agent.domain.entities.knowledge import EntryKind
from commerce_agent.domain.value_objects.ids import KnowledgeId
from gateway.container import KnowledgeServices
from gateway.crm.dependencies import PathTenant, get_container
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import (
    Cursor,
    Limit,
    PageOf,
    expected_version,
    page_of,
    require_digits,
    set_etag,
)
from gateway.interface.schemas.knowledge import (
    KnowledgeCreate,
    KnowledgeHitResponse,
    KnowledgeResponse,
    KnowledgeSummary,
    KnowledgeUpdate,
)
from shared.kernel.ids import TenantId

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/knowledge", tags=["knowledge"], route_class=ApiRoute
)


async def get_knowledge(request: Request) -> KnowledgeServices:
    return get_container(request).knowledge


Reader = Annotated[TenantId, Depends(PathTenant(Scope.KNOWLEDGE_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.KNOWLEDGE_WRITE))]
Knowledge = Annotated[KnowledgeServices, Depends(get_knowledge)]
ExpectedVersion = Annotated[int | None, Depends(expected_version)]


@router.post("", status_code=201)
async def create_knowledge_entry(
    body: KnowledgeCreate, tenant: Writer, knowledge: Knowledge, response: Response
) -> KnowledgeResponse:
    """Add a question with its answer, or a text. It is searchable at once."""
    kind = EntryKind(body.kind) if body.kind else None
    entry = await knowledge.entries.add(tenant, title=body.title, text=body.text, kind=kind)
    set_etag(response, entry.version)
    return KnowledgeResponse.model_validate(entry)


@router.get("")
async def list_knowledge_entries(
    tenant: Reader, knowledge: Knowledge, limit: Limit = 50, cursor: Cursor = None
) -> PageOf[KnowledgeSummary]:
    """List entries, newest first."""
    page = await knowledge.queries.entries(tenant, limit=limit, cursor=cursor)
    return page_of(page, KnowledgeSummary.model_validate)


@router.get("/search")
async def search_knowledge(
    tenant: Reader,
    knowledge: Knowledge,
    q: Annotated[str, Query(max_length=MAX_QUERY_LENGTH, description="A question or words.")] = "",
    limit: Annotated[int, BeforeValidator(require_digits), Query(ge=1, le=MAX_RESULTS)] = 5,
) -> PageOf[KnowledgeHitResponse]:
    """Find the passages that best answer a question, best first, as the agent does."""
    hits = await knowledge.search.search(tenant, q, limit=limit)
    return PageOf(data=[KnowledgeHitResponse.model_validate(hit) for hit in hits])


@router.get("/{entry_id}")
async def get_knowledge_entry(
    entry_id: KnowledgeId, tenant: Reader, knowledge: Knowledge, response: Response
) -> KnowledgeResponse:
    """Get an entry with its whole text."""
    entry = await knowledge.queries.entry(tenant, entry_id)
    set_etag(response, entry.version)
    return KnowledgeResponse.model_validate(entry)


@router.patch("/{entry_id}", responses=errors(409, 412))
async def update_knowledge_entry(
    entry_id: KnowledgeId,
    body: KnowledgeUpdate,
    tenant: Writer,
    knowledge: Knowledge,
    expected: ExpectedVersion,
    response: Response,
) -> KnowledgeResponse:
    """Change an entry's title or text. Returns 409 while its file or page is being read."""
    entry = await knowledge.entries.change(
        tenant, entry_id, title=body.title, text=body.text, expected_version=expected
    )
    set_etag(response, entry.version)
    return KnowledgeResponse.model_validate(entry)


@router.delete("/{entry_id}", status_code=204)
async def delete_knowledge_entry(
    entry_id: KnowledgeId, tenant: Writer, knowledge: Knowledge
) -> None:
    """Delete an entry."""
    await knowledge.entries.remove(tenant, entry_id)
