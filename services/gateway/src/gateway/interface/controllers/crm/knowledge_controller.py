"""Routes for the shop's knowledge: what the agent may answer from."""

from typing import Annotated

from fastapi import Depends, Query, Request, Response
from pydantic import BeforeValidator

from commerce_agent.application.services.knowledge.search import MAX_RESULTS
from commerce_agent.domain.entities.knowledge import EntryKind
from commerce_agent.domain.value_objects.ids import KnowledgeId, QuestionId
from gateway.application.services.product_images import IMAGE_TYPES
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.files import file_body
from gateway.interface.schemas.common import (
    Cursor,
    ExpectedVersion,
    Limit,
    PageOf,
    page_of,
    require_digits,
    with_etag,
)
from gateway.interface.schemas.knowledge import (
    KnowledgeCreate,
    KnowledgeHitResponse,
    KnowledgeResponse,
    KnowledgeSummary,
    KnowledgeUpdate,
    PageCreate,
    QuestionAnswer,
    QuestionResponse,
)
from gateway.wiring.commerce import KnowledgeServices
from shared.kernel import limits
from shared.kernel.ids import TenantId

router = tenant_router("/knowledge", tag="knowledge")


Reader = Annotated[TenantId, Depends(PathTenant(Scope.KNOWLEDGE_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.KNOWLEDGE_WRITE))]
_FILE = file_body(
    "application/pdf",
    "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    "text/csv",
    "text/html",
    "text/plain",
)


@router.post("", status_code=201)
async def create_knowledge_entry(
    body: KnowledgeCreate, tenant: Writer, knowledge: Service[KnowledgeServices], response: Response
) -> KnowledgeResponse:
    """Add a question with its answer, or a text. It is searchable at once.

    Returns 409 `knowledge_full` if the shop's entries would have more than 5 MB of text.
    """
    kind = EntryKind(body.kind) if body.kind else None
    entry = await knowledge.entries.add(tenant, title=body.title, text=body.text, kind=kind)
    return KnowledgeResponse.model_validate(with_etag(response, entry))


@router.get("")
async def list_knowledge_entries(
    tenant: Reader, knowledge: Service[KnowledgeServices], limit: Limit = 50, cursor: Cursor = None
) -> PageOf[KnowledgeSummary]:
    """List entries, newest first."""
    page = await knowledge.queries.entries(tenant, limit=limit, cursor=cursor)
    return page_of(page, KnowledgeSummary.model_validate)


@router.get("/search")
async def search_knowledge(
    tenant: Reader,
    knowledge: Service[KnowledgeServices],
    q: Annotated[
        str, Query(max_length=limits.KNOWLEDGE_QUERY, description="A question or words.")
    ] = "",
    limit: Annotated[int, Query(ge=1, le=MAX_RESULTS), BeforeValidator(require_digits)] = 5,
) -> PageOf[KnowledgeHitResponse]:
    """Find the passages that best answer a question, best first, as the agent does."""
    hits = await knowledge.search.search(tenant, q, limit=limit)
    return PageOf(data=[KnowledgeHitResponse.model_validate(hit) for hit in hits])


@router.post("/files", status_code=202, openapi_extra=_FILE)
async def upload_knowledge_file(
    request: Request,
    tenant: Writer,
    knowledge: Service[KnowledgeServices],
    name: Annotated[str, Query(max_length=limits.FILE_NAME, description="The file's name.")] = "",
    title: Annotated[str, Query(max_length=limits.KNOWLEDGE_TITLE)] = "",
) -> KnowledgeResponse:
    """Add a PDF, Word, Excel, CSV, HTML or text file of up to 10 MB, sent as the request body.

    A worker reads it: the entry's `status` goes from `reading` to `ready` or `failed`. Returns 422
    `unreadable_document` for any other format.

    The limits are 300 PDF pages and 300,000 characters (`too_long`), and 60 seconds, 512 MB of
    memory and 25 MB unpacked without pictures (`too_complex`). Returns 409 `knowledge_busy` if 200
    entries wait to be read.
    """
    entry = await knowledge.documents.add_file(tenant, await request.body(), name=name, title=title)
    return KnowledgeResponse.model_validate(entry)


@router.post("/pages", status_code=202)
async def add_knowledge_page(
    body: PageCreate, tenant: Writer, knowledge: Service[KnowledgeServices]
) -> KnowledgeResponse:
    """Add a web page, or read it again if the shop has it. A worker downloads and reads it.

    The address must be public HTTPS, or be listed in `OUTBOUND_ALLOW_HOSTS` (`address_refused`).
    The download may take 30 seconds and 5 redirects (`unreachable`).
    """
    entry = await knowledge.documents.add_page(tenant, body.url, title=body.title)
    return KnowledgeResponse.model_validate(entry)


@router.get("/questions")
async def list_unanswered_questions(
    tenant: Writer,
    caller: CurrentCaller,
    knowledge: Service[KnowledgeServices],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[QuestionResponse]:
    """List the questions that the agent could not answer.

    Also needs the scope `conversations:read`.
    """
    caller.require(Scope.CONVERSATIONS_READ)
    page = await knowledge.queries.questions(tenant, limit=limit, cursor=cursor)
    return page_of(page, QuestionResponse.model_validate)


@router.post("/questions/{question_id}/answer", status_code=201)
async def answer_question(
    question_id: QuestionId,
    body: QuestionAnswer,
    tenant: Writer,
    caller: CurrentCaller,
    knowledge: Service[KnowledgeServices],
) -> KnowledgeResponse:
    """Turn a question and its answer into an entry. `send` also needs `conversations:write`.

    With `send`, it goes to customers who asked in the last three days and have had no staff reply.
    """
    if body.send:
        caller.require(Scope.CONVERSATIONS_WRITE)
    entry = await knowledge.questions.answer(tenant, question_id, actor=caller.name, **dict(body))
    return KnowledgeResponse.model_validate(entry)


@router.delete("/questions/{question_id}", status_code=204)
async def dismiss_question(
    question_id: QuestionId, tenant: Writer, knowledge: Service[KnowledgeServices]
) -> None:
    """Take a question off the list without answering it."""
    await knowledge.questions.dismiss(tenant, question_id)


@router.get("/{entry_id}")
async def get_knowledge_entry(
    entry_id: KnowledgeId, tenant: Reader, knowledge: Service[KnowledgeServices], response: Response
) -> KnowledgeResponse:
    """Get an entry with its whole text."""
    entry = await knowledge.queries.entry(tenant, entry_id)
    return KnowledgeResponse.model_validate(with_etag(response, entry))


@router.patch("/{entry_id}", responses=errors(409, 412))
async def update_knowledge_entry(
    entry_id: KnowledgeId,
    body: KnowledgeUpdate,
    tenant: Writer,
    knowledge: Service[KnowledgeServices],
    expected: ExpectedVersion,
    response: Response,
) -> KnowledgeResponse:
    """Change an entry's title or text. Returns 409 while its file or page is being read."""
    entry = await knowledge.entries.change(
        tenant, entry_id, title=body.title, text=body.text, expected_version=expected
    )
    return KnowledgeResponse.model_validate(with_etag(response, entry))


@router.put("/{entry_id}/image", responses=errors(409), openapi_extra=file_body(*IMAGE_TYPES))
async def set_knowledge_image(
    entry_id: KnowledgeId, request: Request, tenant: Writer, knowledge: Service[KnowledgeServices]
) -> KnowledgeResponse:
    """Add or replace the image that the agent may send. The request body is the file.

    Returns 422 `bad_picture` unless the file is a JPEG, PNG, WebP or GIF image.
    """
    await knowledge.queries.entry(tenant, entry_id)  # check access before the image
    entry = await knowledge.entries.change(tenant, entry_id, image=await request.body())
    return KnowledgeResponse.model_validate(entry)


@router.delete("/{entry_id}/image", status_code=204, responses=errors(409))
async def delete_knowledge_image(
    entry_id: KnowledgeId, tenant: Writer, knowledge: Service[KnowledgeServices]
) -> None:
    """Remove an entry's image."""
    await knowledge.entries.change(tenant, entry_id, remove_image=True)


@router.post("/{entry_id}/refresh", status_code=202, responses=errors(409))
async def refresh_knowledge_page(
    entry_id: KnowledgeId, tenant: Writer, knowledge: Service[KnowledgeServices]
) -> KnowledgeResponse:
    """Read a web page again. Its present text stays in use until the new one is read."""
    return KnowledgeResponse.model_validate(await knowledge.documents.refresh(tenant, entry_id))


@router.delete("/{entry_id}", status_code=204)
async def delete_knowledge_entry(
    entry_id: KnowledgeId, tenant: Writer, knowledge: Service[KnowledgeServices]
) -> None:
    """Delete an entry and its image."""
    await knowledge.entries.remove(tenant, entry_id)
