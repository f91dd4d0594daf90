"""The page for a shop's quick replies."""

from typing import Annotated, Any, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.entities.quick_reply import BadShortcut, ReplyDraft, ShortcutTaken
from commerce_agent.domain.value_objects.ids import QuickReplyId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, Search, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.formatting.placeholders import STAFF_TEXTS, with_names
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.errors import Invalid

router = console_router("/console/settings/quick-replies", Scope.HELPDESK_WRITE)

PLACEHOLDERS: Final = STAFF_TEXTS


class QuickReplyForm(FormModel):
    shortcut: str = Field(min_length=1, max_length=limits.SHORTCUT)
    content: str = Field(min_length=1, max_length=limits.PARAGRAPH)
    category: str = Field(default="", max_length=limits.QUICK_REPLY_CATEGORY)

    def stored(self) -> dict[str, Any]:
        return dict(self) | {"content": with_names(self.content)}


class QuickReplyUpdateForm(QuickReplyForm):
    active: bool = False


@router.get("")
async def quick_replies_page(
    view: CurrentView, q: Search = "", cursor: str | None = None
) -> Response:
    queries = view.helpdesk.helpdesk_queries
    search = q.replace("\0", "").strip()
    replies = await queries.quick_replies(view.tenant_id, cursor=cursor, search=search or None)
    return await view.page("console/settings/quick_replies.html", replies=replies, search=search)


@router.get("/new")
async def new_quick_reply_dialog(view: CurrentView) -> Response:
    return view.fragment("console/settings/quick_reply.html", reply=None, placeholders=PLACEHOLDERS)


@router.post("")
async def create_quick_reply(
    view: CurrentView, form: Annotated[QuickReplyForm, Form()]
) -> Response:
    with errors_on("content", Invalid), errors_on("shortcut", BadShortcut, ShortcutTaken):
        await view.helpdesk.quick_replies.create(view.tenant_id, ReplyDraft(**form.stored()))
    return done(_("Saved"))


@router.get("/{reply_id}")
async def quick_reply_dialog(view: CurrentView, reply_id: QuickReplyId) -> Response:
    reply = await view.helpdesk.helpdesk_queries.quick_reply(view.tenant_id, reply_id)
    return view.fragment(
        "console/settings/quick_reply.html", reply=reply, placeholders=PLACEHOLDERS
    )


@router.post("/{reply_id}")
async def update_quick_reply(
    view: CurrentView, reply_id: QuickReplyId, form: Annotated[QuickReplyUpdateForm, Form()]
) -> Response:
    with errors_on("content", Invalid), errors_on("shortcut", BadShortcut, ShortcutTaken):
        await view.helpdesk.quick_replies.change(view.tenant_id, reply_id, **form.stored())
    return done(_("Saved"))


@router.post("/{reply_id}/delete")
async def delete_quick_reply(view: CurrentView, reply_id: QuickReplyId) -> Response:
    await view.helpdesk.quick_replies.remove(view.tenant_id, reply_id)
    return done(_("Quick reply deleted."))
