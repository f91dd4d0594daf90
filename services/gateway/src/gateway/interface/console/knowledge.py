"""The console's knowledge pages: entries, a search to try them, and unanswered questions."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Annotated, Final

from fastapi import Form, Response, UploadFile
from pydantic import ConfigDict, Field

from commerce_agent.application.services.notifications.send import NothingToSend
from commerce_agent.domain.entities.knowledge import EntryKind, ReadWarning
from commerce_agent.domain.services.knowledge.personal_details import (
    HasPersonalDetails,
    PersonalDetail,
)
from commerce_agent.domain.value_objects.ids import KnowledgeId, QuestionId
from commerce_agent.domain.value_objects.knowledge import (
    MAX_FILE_BYTES,
    ReadFailure,
    UnreadableDocument,
)
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, Search, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import after_step
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import N_, _
from shared.kernel import limits
from shared.media.conversion import BadImage

router = console_router("/console/knowledge", Scope.KNOWLEDGE_READ)

_QUESTIONS_PER_PAGE: Final = 20
_FAILURES: Final = {
    ReadFailure.UNSUPPORTED: N_(
        "Only PDF, Word (.docx), Excel (.xlsx), CSV, HTML and text files can be read."
    ),
    ReadFailure.OLD_WORD: N_("This is an old Office format. Save it as .docx, .xlsx or PDF."),
    ReadFailure.BROKEN: N_("The file is damaged. Save or export it again."),
    ReadFailure.ENCRYPTED: N_("The file has a password. Save a copy without one."),
    ReadFailure.SCANNED: N_("The PDF has only pictures, such as scans. Paste its text instead."),
    ReadFailure.EMPTY: N_("The file has no text."),
    ReadFailure.TOO_LARGE: N_("It is larger than 10 MB. Split it."),
    ReadFailure.TOO_LONG: N_("It has more than 300 pages or 300,000 characters. Split it."),
    ReadFailure.TOO_COMPLEX: N_("It is too complex to read. Split it, or paste its text."),
    ReadFailure.ADDRESS_REFUSED: N_(
        "The address must be a public web page that starts with https://."
    ),
    ReadFailure.UNREACHABLE: N_(
        "The website did not answer. Check the address, or try again later."
    ),
    ReadFailure.PAGE_MISSING: N_("The website has no page at this address."),
    ReadFailure.PAGE_FORBIDDEN: N_("The website needs a login or blocks robots. Paste the text."),
    ReadFailure.PAGE_EMPTY: N_("The page has no text without JavaScript. Paste its text instead."),
    ReadFailure.KNOWLEDGE_FULL: N_(
        "The shop's knowledge is limited to 5 MB of text. Delete entries to make room."
    ),
}
_WARNINGS: Final = {
    ReadWarning.STRUCK_TEXT: N_("Struck-out text is not used."),
    ReadWarning.PICTURES: N_(
        "Pictures and embedded content were not read. Add any text from them."
    ),
    ReadWarning.SCANNED_PAGES: N_(
        "Some pages are only pictures and were not read. Add their text."
    ),
    ReadWarning.NEEDS_SCRIPT: N_(
        "Text that the page loads with JavaScript may be missing. Check it."
    ),
    ReadWarning.HIDDEN_CELLS: N_("Hidden sheets, rows and columns were not read."),
    ReadWarning.FAILED_FORMULAS: N_("Some formulas have no result. Their cells were left empty."),
    ReadWarning.UNCLEAR_LAYOUT: N_(
        "Some columns or struck-out text may be misread. Check the text."
    ),
    ReadWarning.UNCLEAR_CHARACTERS: N_("Some characters may be wrong or missing. Check the text."),
}

_DETAILS: Final = {
    PersonalDetail.NAME: N_("the customer's name"),
    PersonalDetail.ORDER_NUMBER: N_("an order number"),
    PersonalDetail.PHONE_NUMBER: N_("a phone number"),
    PersonalDetail.PAYMENT_LINK: N_("a payment link"),
    PersonalDetail.ACCOUNT_NUMBER: N_("an account or tracking number"),
}


class EntryForm(FormModel):
    # a pasted table may start with the tab after an empty cell
    model_config = ConfigDict(str_strip_whitespace=False)

    title: str
    text: str
    kind: EntryKind = EntryKind.TEXT
    version: int | None = None
    image: UploadFile | str | None = None
    remove_image: bool = False

    async def read_image(self) -> bytes | None:
        """Return the chosen file. A browser sends empty text or a nameless file for none."""
        if self.image is None or isinstance(self.image, str) or not self.image.filename:
            return None
        return await self.image.read()


class PageForm(FormModel):
    url: str


class AnswerForm(FormModel):
    title: str = Field(default="", max_length=limits.RAW_TEXT)
    text: str = Field(max_length=limits.RAW_TEXT)
    as_knowledge: bool = False
    send: bool = False
    is_for_everyone: bool = False


@router.get("")
async def entries_page(view: CurrentView, q: Search = "", cursor: str | None = None) -> Response:
    knowledge = view.services.knowledge
    tenant = view.tenant_id
    return await view.page(
        "console/knowledge/entries.html",
        q=q,
        hits=await knowledge.search.search(tenant, q, limit=10) if q.strip() else None,
        entries=await knowledge.queries.entries(tenant, cursor=cursor),
        tab_counts={"knowledge/questions": await knowledge.queries.count_questions(tenant)},
        failures=_FAILURES,
        warnings=_WARNINGS,
    )


@router.post("")
async def add_entry(view: CurrentView, form: Annotated[EntryForm, Form()]) -> Response:
    view.require(Scope.KNOWLEDGE_WRITE)
    kind = EntryKind.QA if form.kind is EntryKind.QA else EntryKind.TEXT
    with errors_on("image", BadImage):
        await view.services.knowledge.entries.add(
            view.tenant_id,
            title=form.title,
            text=form.text,
            kind=kind,
            image=await form.read_image(),
        )
    return done(_("Saved. The AI can use it now."), go_to=after_step(view))


@router.post("/upload")
async def upload_file(view: CurrentView, file: UploadFile) -> Response:
    view.require(Scope.KNOWLEDGE_WRITE)
    content = await file.read(MAX_FILE_BYTES + 1)
    try:
        await view.services.knowledge.documents.add_file(
            view.tenant_id, content, name=file.filename or ""
        )
    except UnreadableDocument as error:
        raise FieldError("file", _(_FAILURES[error.reason])) from error
    return done(_("The file is being read."))


@router.post("/pages")
async def add_page(view: CurrentView, form: Annotated[PageForm, Form()]) -> Response:
    view.require(Scope.KNOWLEDGE_WRITE)
    try:
        await view.services.knowledge.documents.add_page(view.tenant_id, form.url)
    except UnreadableDocument as error:
        raise FieldError("url", _(_FAILURES[error.reason])) from error
    return done(_("The page is being read."))


@router.get("/questions")
async def questions_page(view: CurrentView, cursor: str | None = None) -> Response:
    view.require(Scope.KNOWLEDGE_WRITE)
    queries = view.services.knowledge.queries
    return await view.page(
        "console/knowledge/questions.html",
        questions=await queries.questions(view.tenant_id, limit=_QUESTIONS_PER_PAGE, cursor=cursor),
        tab_counts={"knowledge/questions": await queries.count_questions(view.tenant_id)},
    )


@router.post("/questions/{question_id}/answer")
async def answer_question(
    view: CurrentView, question_id: QuestionId, form: Annotated[AnswerForm, Form()]
) -> Response:
    view.require(Scope.KNOWLEDGE_WRITE)
    if not form.as_knowledge:
        view.require(Scope.CONVERSATIONS_WRITE)
        with errors_on("text", BadText, NothingToSend):
            await view.services.knowledge.questions.reply(
                view.tenant_id, question_id, text=form.text, actor=view.caller.name
            )
        return done(_("Sent to this customer only."), reload=True)

    if not form.title:
        raise FieldError("title", _("Write the question as any customer could ask it."))
    with asking_about_personal_details():
        await view.services.knowledge.questions.answer(
            view.tenant_id,
            question_id,
            title=form.title,
            text=form.text,
            send=form.send,
            actor=view.caller.name,
            is_for_everyone=form.is_for_everyone,
        )
    return done(_("Saved. The AI can use it now."), reload=True)


@router.post("/questions/{question_id}/dismiss")
async def dismiss_question(view: CurrentView, question_id: QuestionId) -> Response:
    view.require(Scope.KNOWLEDGE_WRITE)
    await view.services.knowledge.questions.dismiss(view.tenant_id, question_id)
    return done(_("Question dismissed"), reload=True)


@router.get("/{entry_id}")
async def entry_page(view: CurrentView, entry_id: KnowledgeId) -> Response:
    entry = await view.services.knowledge.queries.entry(view.tenant_id, entry_id)
    return await view.page(
        "console/knowledge/entry.html", entry=entry, failures=_FAILURES, warnings=_WARNINGS
    )


@router.post("/{entry_id}")
async def change_entry(
    view: CurrentView, entry_id: KnowledgeId, form: Annotated[EntryForm, Form()]
) -> Response:
    view.require(Scope.KNOWLEDGE_WRITE)
    with errors_on("image", BadImage):
        await view.services.knowledge.entries.change(
            view.tenant_id,
            entry_id,
            title=form.title,
            text=form.text,
            image=await form.read_image(),
            remove_image=form.remove_image,
            expected_version=form.version,
        )
    return done(_("Saved. The AI can use it now."), go_to=router.prefix)


@router.post("/{entry_id}/refresh")
async def refresh_page(view: CurrentView, entry_id: KnowledgeId) -> Response:
    view.require(Scope.KNOWLEDGE_WRITE)
    await view.services.knowledge.documents.refresh(view.tenant_id, entry_id)
    return done(_("The page is being read."), go_to=router.prefix)


@router.post("/{entry_id}/delete")
async def delete_entry(view: CurrentView, entry_id: KnowledgeId) -> Response:
    view.require(Scope.KNOWLEDGE_WRITE)
    await view.services.knowledge.entries.remove(view.tenant_id, entry_id)
    return done(_("Deleted. The AI no longer uses it."), go_to=router.prefix)


@contextmanager
def asking_about_personal_details() -> Iterator[None]:
    """Show `HasPersonalDetails` at its field, above the tick that confirms it."""
    try:
        yield
    except HasPersonalDetails as error:
        message = _(
            "This contains %(details)s, which the AI may tell any customer."
            " Remove it, or confirm below.",
            details=", ".join(_(_DETAILS[detail]) for detail in error.data["details"]),
        )
        raise FieldError(error.data["field"], message) from error
