"""``/console/settings/whatsapp-templates``: list, create, sync and assign templates."""

from typing import Annotated, Final, Literal

from fastapi import Form, Request, Response
from pydantic import Field

from commerce_agent.domain.entities.channels.template import (
    BadTemplateName,
    TemplateCategory,
    UnfitForNotification,
    WhatsAppTemplate,
    WhatsAppTemplateExists,
)
from commerce_agent.domain.services.customer_texts.order_notifications import (
    NotificationKind,
    UnknownPlaceholder,
)
from commerce_agent.domain.value_objects.ids import WhatsAppTemplateId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.whatsapp_templates import (
    MAX_BUTTONS,
    BadTemplateVariable,
    ButtonNotPlain,
    FooterNotPlain,
    HeaderNotPlain,
    TemplateContent,
    TooManyButtons,
    TooManyEmojis,
    TooManyVariables,
    VariableAtEdge,
    VariablesAdjacent,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.settings.notifications import OCCASIONS, PLACEHOLDERS, examples
from gateway.interface.console.sign_in.login import read_form
from gateway.interface.console.view import CurrentView
from gateway.interface.formatting.placeholders import with_names
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import N_, _
from shared.kernel import limits
from shared.kernel.errors import Invalid
from shared.kernel.ids import ChannelId

router = console_router("/console/settings/whatsapp-templates", Scope.CHANNELS_WRITE)

FIELDS: Final = {
    **PLACEHOLDERS,
    "phone": N_("Customer's phone number"),
    "tracking": N_("Tracking number"),
    "amount": N_("Amount"),
    "held_until": N_("Time limit"),
    "payment_link": N_("Payment link"),
}
"""The label of each variable that is filled automatically."""


class ContentForm(FormModel):
    text: str = Field(default="", max_length=limits.RAW_TEXT)
    header: str = Field(default="", max_length=limits.TEMPLATE_LINE)
    footer: str = Field(default="", max_length=limits.TEMPLATE_LINE)
    buttons: list[str] = Field(default=[], max_length=MAX_BUTTONS)

    def content(self) -> TemplateContent:
        buttons = tuple(each for each in self.buttons if each)
        body = with_names(self.text, FIELDS, own=True)
        return TemplateContent(body=body, header=self.header, footer=self.footer, buttons=buttons)


class TemplateForm(ContentForm):
    name: str = Field(max_length=limits.TEMPLATE_NAME)
    language: Language
    category: Literal["utility", "marketing"]
    notification: NotificationKind | None = None


@router.get("")
async def templates_page(view: CurrentView, number: ChannelId | None = None) -> Response:
    listed = (await view.services.channel_queries.list(view.tenant_id)).data
    numbers = sorted(
        (each for each in listed if each.active and each.capabilities.manages_templates),
        key=lambda each: each.capabilities.simulated,
    )
    chosen = next((each for each in numbers if each.id == number), numbers[0] if numbers else None)
    found = await view.services.whatsapp_templates.list(view.tenant_id, chosen.id) if chosen else []
    return await view.page(
        "console/whatsapp_templates/list.html",
        numbers=numbers,
        chosen=chosen,
        templates=found,
        examples=await examples(view),
        occasions=OCCASIONS,
        uncovered=[k for k in NotificationKind if all(t.notification is not k for t in found)],
    )


@router.get("/numbers/{channel_id}/new")
async def new_template_dialog(view: CurrentView, channel_id: ChannelId) -> Response:
    return view.fragment(
        "console/whatsapp_templates/new.html",
        channel_id=channel_id,
        fields=FIELDS,
        occasions=OCCASIONS,
        shop_language=view.shop.language,
    )


@router.post("/numbers/{channel_id}/preview")
async def preview_draft(
    view: CurrentView, channel_id: ChannelId, form: Annotated[ContentForm, Form()]
) -> Response:
    """Render the text as it is typed. A mistake is shown in its place and moves no focus."""
    try:
        draft = WhatsAppTemplate.draft(
            tenant_id=view.tenant_id,
            channel_id=channel_id,
            name="preview",
            language=view.shop.language,
            category=TemplateCategory.UTILITY,
            content=form.content(),
        )
        preview = draft.preview(await examples(view))
        problem = None
    except Invalid as error:
        problem = error_message(error) if form.text else None
        preview = ""
    return view.fragment("console/settings/preview.html", preview=preview, problem=problem)


@router.post("/numbers/{channel_id}")
async def create_template(
    view: CurrentView, channel_id: ChannelId, form: Annotated[TemplateForm, Form()]
) -> Response:
    with (
        errors_on("name", BadTemplateName, WhatsAppTemplateExists),
        errors_on(
            "text",
            BadTemplateVariable,
            UnknownPlaceholder,
            VariableAtEdge,
            VariablesAdjacent,
            TooManyVariables,
            TooManyEmojis,
        ),
        errors_on("header", HeaderNotPlain),
        errors_on("footer", FooterNotPlain),
        errors_on("buttons", TooManyButtons, ButtonNotPlain),
        errors_on("notification", UnfitForNotification),
    ):
        await view.services.whatsapp_templates.create(
            view.tenant_id,
            channel_id,
            name="_".join(form.name.lower().split()),
            language=form.language.value,
            category=TemplateCategory(form.category),
            content=form.content(),
            notification=form.notification,
        )
    return done(_("Submitted for review."))


@router.post("/numbers/{channel_id}/standard")
async def create_standard_templates(view: CurrentView, channel_id: ChannelId) -> Response:
    await view.services.whatsapp_templates.create_standard(
        view.tenant_id, channel_id, Language(view.shop.language)
    )
    return done(_("Submitted for review."))


@router.post("/numbers/{channel_id}/sync")
async def sync_templates(view: CurrentView, channel_id: ChannelId) -> Response:
    await view.services.whatsapp_templates.sync(view.tenant_id, channel_id)
    return done(_("The templates are up to date."))


@router.get("/{template_id}")
async def template_dialog(view: CurrentView, template_id: WhatsAppTemplateId) -> Response:
    return view.fragment(
        "console/whatsapp_templates/edit.html",
        message=await view.services.whatsapp_templates.get(view.tenant_id, template_id),
        fields=FIELDS,
        occasions=OCCASIONS,
    )


@router.post("/{template_id}")
async def save_template(
    request: Request, view: CurrentView, template_id: WhatsAppTemplateId
) -> Response:
    form = await read_form(request)
    fields = {k.removeprefix("slot."): v for k, v in form.items() if k.startswith("slot.")}
    notification = next((k for k in NotificationKind if k == form.get("notification")), None)
    with errors_on("notification", UnfitForNotification):
        await view.services.whatsapp_templates.configure(
            view.tenant_id, template_id, fields=fields, notification=notification
        )
    return done(_("Saved"))


@router.post("/{template_id}/delete")
async def delete_template(view: CurrentView, template_id: WhatsAppTemplateId) -> Response:
    await view.services.whatsapp_templates.delete(view.tenant_id, template_id)
    return done(_("Template deleted."))
