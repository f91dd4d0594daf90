"""Quick replies: what staff write every day, behind a shortcut."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Response

from commerce_agent.domain.value_objects.ids import QuickReplyId
from gateway.crm.dependencies import CurrentCaller, HelpdeskReader, PathTenant, QuickReplies
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.schemas.common import (
    Cursor,
    Limit,
    PageOf,
    expected_version,
    page_of,
    set_etag,
)
from gateway.interface.schemas.quick_replies import (
    ExpandBody,
    ExpandedTextResponse,
    QuickReplyCreate,
    QuickReplyResponse,
    QuickReplyUpdate,
)
from shared.kernel.ids import TenantId

router = APIRouter(
    prefix="/v1/crm/tenants/{tenant_id}/quick-replies",
    tags=["quick replies"],
    route_class=ApiRoute,
)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.DESK_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.DESK_WRITE))]
ExpectedVersion = Annotated[int | None, Depends(expected_version)]


@router.post("", status_code=201, responses=errors(409))
async def create_quick_reply(
    body: QuickReplyCreate, tenant: Writer, replies: QuickReplies, response: Response
) -> QuickReplyResponse:
    """A new one; its shortcut is the only one of the shop."""
    reply = await replies.create(tenant, body.draft())
    set_etag(response, reply.version)
    return QuickReplyResponse.of(reply)


@router.get("")
async def list_quick_replies(
    tenant: Reader,
    desk: HelpdeskReader,
    limit: Limit = 50,
    cursor: Cursor = None,
    category: Annotated[str | None, Query(max_length=60)] = None,
    team: Annotated[
        str | None, Query(max_length=80, description="Theirs, and everybody's.")
    ] = None,
    search: Annotated[str | None, Query(max_length=100)] = None,
) -> PageOf[QuickReplyResponse]:
    """Quick replies, by shortcut."""
    page = await desk.quick_replies(
        tenant, limit=limit, cursor=cursor, category=category, team=team, search=search
    )
    return page_of(page, QuickReplyResponse.of)


@router.get("/suggestions")
async def suggest_quick_replies(
    tenant: Reader,
    replies: QuickReplies,
    heard: Annotated[str, Query(max_length=500, description="What the customer said last.")] = "",
    typed: Annotated[
        str, Query(max_length=33, description="What staff have typed: the shortcut's beginning.")
    ] = "",
) -> PageOf[QuickReplyResponse]:
    """Up to five that staff may be looking for, the best first."""
    found = await replies.suggest(tenant, heard=heard, typed=typed)
    return PageOf(data=[QuickReplyResponse.of(reply) for reply in found])


@router.post("/expand")
async def expand_quick_reply(
    body: ExpandBody, tenant: Reader, caller: CurrentCaller, replies: QuickReplies
) -> ExpandedTextResponse:
    """What a message would say: the shortcut that it begins with written out, the rest kept."""
    expanded = await replies.expand(
        tenant, body.text, staff=caller.name, conversation_id=body.conversation_id
    )
    return ExpandedTextResponse.model_validate(expanded)


@router.get("/shortcut/{shortcut}")
async def get_quick_reply_by_shortcut(
    shortcut: str, tenant: Reader, replies: QuickReplies
) -> QuickReplyResponse:
    """The active one behind a shortcut, with or without its slash."""
    return QuickReplyResponse.of(await replies.behind(tenant, shortcut))


@router.get("/{reply_id}")
async def get_quick_reply(
    reply_id: QuickReplyId, tenant: Reader, desk: HelpdeskReader, response: Response
) -> QuickReplyResponse:
    """One quick reply."""
    reply = await desk.quick_reply(tenant, reply_id)
    set_etag(response, reply.version)
    return QuickReplyResponse.of(reply)


@router.patch("/{reply_id}", responses=errors(409, 412))
async def update_quick_reply(
    reply_id: QuickReplyId,
    body: QuickReplyUpdate,
    tenant: Writer,
    replies: QuickReplies,
    expected: ExpectedVersion,
    response: Response,
) -> QuickReplyResponse:
    """Change what is given."""
    reply = await replies.change(tenant, reply_id, **body.wanted(), expected_version=expected)
    set_etag(response, reply.version)
    return QuickReplyResponse.of(reply)


@router.delete("/{reply_id}", status_code=204)
async def delete_quick_reply(reply_id: QuickReplyId, tenant: Writer, replies: QuickReplies) -> None:
    """Remove one."""
    await replies.remove(tenant, reply_id)
