"""The page for a shop's labels."""

from typing import Annotated, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.entities.label import BadColor, LabelNameTaken
from commerce_agent.domain.value_objects.ids import LabelId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import N_, _
from shared.kernel import limits

router = console_router("/console/settings/labels", Scope.HELPDESK_WRITE)

COLORS: Final = {
    "#1f9d6b": N_("Green"),
    "#2f7fd1": N_("Blue"),
    "#8561d6": N_("Purple"),
    "#d6499b": N_("Pink"),
    "#e0483e": N_("Red"),
    "#e8862a": N_("Orange"),
    "#d4ab16": N_("Yellow"),
    "#77858d": N_("Grey"),
}


class LabelForm(FormModel):
    name: str = Field(min_length=1, max_length=limits.LABEL_NAME)
    color: str
    description: str = Field(default="", max_length=limits.LABEL_TEXT)


class LabelUpdateForm(LabelForm):
    active: bool = False


@router.get("")
async def labels_page(view: CurrentView) -> Response:
    labels = await view.helpdesk.helpdesk_queries.labels(view.tenant_id)
    return await view.page("console/settings/labels.html", labels=labels)


@router.get("/new")
async def new_label_dialog(view: CurrentView) -> Response:
    return view.fragment("console/settings/label.html", label=None, colors=COLORS)


@router.post("")
async def create_label(view: CurrentView, form: Annotated[LabelForm, Form()]) -> Response:
    with errors_on("name", LabelNameTaken), errors_on("color", BadColor):
        await view.helpdesk.labels.create(view.tenant_id, **dict(form))
    return done(_("Saved"))


@router.get("/{label_id}")
async def label_dialog(view: CurrentView, label_id: LabelId) -> Response:
    label = await view.helpdesk.helpdesk_queries.label(view.tenant_id, label_id)
    colors = COLORS | {label.color: COLORS.get(label.color, N_("Current colour"))}
    return view.fragment("console/settings/label.html", label=label, colors=colors)


@router.post("/{label_id}")
async def update_label(
    view: CurrentView, label_id: LabelId, form: Annotated[LabelUpdateForm, Form()]
) -> Response:
    with errors_on("name", LabelNameTaken), errors_on("color", BadColor):
        await view.helpdesk.labels.change(view.tenant_id, label_id, **dict(form))
    return done(_("Saved"))
