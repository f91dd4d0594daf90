"""Routes for quick replies: saved texts that staff insert with a shortcut."""

from dataclasses import asdict
from typing import Annotated, Any

from fastapi import Depends, Query, Response
from pydantic import Field

from commerce_agent.application.services.quick_reply_service import QuickReplyService
from commerce_agent.domain.entities.quick_reply import QuickReply, ReplyDraft
from commerce_agent.domain.value_objects.ids import QuickReplyId
from commerce_agent.infrastructure.persistence.helpdesk.queries import SqlHelpdeskQueries
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import (
    Cursor,
    ExpectedVersion,
    Limit,
    PageOf,
    RequestBody,
    ResponseBody,
    from_attributes,
    page_of,
    with_etag,
)
from shared.kernel import limits
from shared.kernel.ids import ConversationId, TenantId

Shortcut = Annotated[str, Field(min_length=1, max_length=limits.SHORTCUT, examples=["/hello"])]
Content = Annotated[
    str,
    Field(
        min_length=1,
        max_length=limits.PARAGRAPH,
        examples=["Halo {{customer.name}}, ada yang bisa?"],
    ),
]
ShortText = Annotated[str, Field(max_length=limits.QUICK_REPLY_CATEGORY)]
Image = Annotated[
    str,
    Field(max_length=limits.IMAGE_PATH, description="Path of an image to send before the text."),
]


class QuickReplyCreate(RequestBody):
    shortcut: Shortcut
    content: Content
    category: ShortText = ""
    team: ShortText = Field(default="", description="If empty, all teams can use it.")
    image: Image = ""

    def draft(self) -> ReplyDraft:
        """Build a draft. Raises `BadShortcut`, `BadText`, `UnknownVariable`, `InvalidTemplate`."""
        return ReplyDraft(**self.model_dump())


class QuickReplyUpdate(RequestBody):
    shortcut: Shortcut | None = None
    content: Content | None = None
    category: ShortText | None = None
    team: ShortText | None = None
    image: Image | None = None
    active: bool | None = None

    def wanted(self) -> dict[str, Any]:
        return {name: value for name, value in self.changes().items() if value is not None}


class QuickReplyResponse(ResponseBody):
    id: QuickReplyId
    shortcut: str
    content: str
    category: str
    team: str
    image: str
    active: bool
    used: int = Field(description="The number of times it was sent.")
    version: int

    @classmethod
    def of(cls, reply: QuickReply) -> QuickReplyResponse:
        return from_attributes(cls, reply, **asdict(reply.draft))


class ExpandBody(RequestBody):
    text: Annotated[str, Field(min_length=1, max_length=limits.MESSAGE)]
    conversation_id: ConversationId | None = Field(
        default=None, description="The conversation whose customer fills the variables."
    )


class ExpandedTextResponse(ResponseBody):
    text: str
    missing: list[str] = Field(description="Variables that had no value and were left blank.")
    image: str


router = tenant_router("/quick-replies", tag="quick replies")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.HELPDESK_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.HELPDESK_WRITE))]


@router.post("", status_code=201, responses=errors(409))
async def create_quick_reply(
    body: QuickReplyCreate, tenant: Writer, replies: Service[QuickReplyService], response: Response
) -> QuickReplyResponse:
    """Create a quick reply. Returns 409 `shortcut_taken` if the shop already uses the shortcut.

    `content` may use `{{customer.name}}`, `{{customer.phone}}`, `{{customer.address}}`,
    `{{shop.name}}`, `{{shop.address}}`, `{{shop.hours}}` and `{{staff.name}}`. Mark an optional one
    with `?`, as in `{{customer.name?}}`.
    """
    reply = await replies.create(tenant, body.draft())
    return QuickReplyResponse.of(with_etag(response, reply))


@router.get("")
async def list_quick_replies(
    tenant: Reader,
    helpdesk: Service[SqlHelpdeskQueries],
    limit: Limit = 50,
    cursor: Cursor = None,
    category: Annotated[str | None, Query(max_length=limits.QUICK_REPLY_CATEGORY)] = None,
    team: Annotated[
        str | None,
        Query(
            max_length=limits.TEAM,
            description="Only this team's quick replies and those shared by all teams.",
        ),
    ] = None,
    search: Annotated[str | None, Query(max_length=limits.SEARCH)] = None,
) -> PageOf[QuickReplyResponse]:
    """List quick replies, sorted by shortcut."""
    page = await helpdesk.quick_replies(
        tenant, limit=limit, cursor=cursor, category=category, team=team, search=search
    )
    return page_of(page, QuickReplyResponse.of)


@router.get("/suggestions")
async def suggest_quick_replies(
    tenant: Reader,
    replies: Service[QuickReplyService],
    heard: Annotated[
        str, Query(max_length=limits.LAST_MESSAGE, description="The customer's last message.")
    ] = "",
    typed: Annotated[
        str,
        Query(max_length=limits.SHORTCUT, description="The start of a shortcut, as typed so far."),
    ] = "",
) -> PageOf[QuickReplyResponse]:
    """Suggest up to five quick replies, best match first."""
    suggestions = await replies.suggest(tenant, customer_text=heard, typed=typed)
    return PageOf(data=[QuickReplyResponse.of(reply) for reply in suggestions])


@router.post("/expand")
async def expand_quick_reply(
    body: ExpandBody, tenant: Reader, caller: CurrentCaller, replies: Service[QuickReplyService]
) -> ExpandedTextResponse:
    """Expand a text's shortcuts without sending anything."""
    expanded = await replies.expand(
        tenant,
        body.text,
        staff=caller.name,
        conversation_id=body.conversation_id,
    )
    return ExpandedTextResponse.model_validate(expanded)


@router.get("/shortcut/{shortcut}")
async def get_quick_reply_by_shortcut(
    shortcut: str, tenant: Reader, replies: Service[QuickReplyService]
) -> QuickReplyResponse:
    """Get an active quick reply by its shortcut. The leading slash is optional."""
    return QuickReplyResponse.of(await replies.get_by_shortcut(tenant, shortcut))


@router.get("/{reply_id}")
async def get_quick_reply(
    reply_id: QuickReplyId,
    tenant: Reader,
    helpdesk: Service[SqlHelpdeskQueries],
    response: Response,
) -> QuickReplyResponse:
    """Get a quick reply."""
    reply = await helpdesk.quick_reply(tenant, reply_id)
    return QuickReplyResponse.of(with_etag(response, reply))


@router.patch("/{reply_id}", responses=errors(409, 412))
async def update_quick_reply(
    reply_id: QuickReplyId,
    body: QuickReplyUpdate,
    tenant: Writer,
    replies: Service[QuickReplyService],
    expected: ExpectedVersion,
    response: Response,
) -> QuickReplyResponse:
    """Update a quick reply. Returns 409 `shortcut_taken` if the shop already uses the shortcut."""
    reply = await replies.change(tenant, reply_id, **body.wanted(), expected_version=expected)
    return QuickReplyResponse.of(with_etag(response, reply))


@router.delete("/{reply_id}", status_code=204)
async def delete_quick_reply(
    reply_id: QuickReplyId, tenant: Writer, replies: Service[QuickReplyService]
) -> None:
    """Delete a quick reply."""
    await replies.remove(tenant, reply_id)
