"""The form that writes a broadcast, with its live count and preview."""

from collections.abc import Sequence
from typing import Annotated, Any

from fastapi import Form, Response, UploadFile

from commerce_agent.application.queries.channel_queries import ChannelRow
from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.domain.entities.broadcast import BadBroadcastMessage, Broadcast, BroadcastDraft
from commerce_agent.domain.services.broadcasts.limits import BadBroadcastPace, sending_limits
from commerce_agent.domain.services.broadcasts.texts import VARIABLES
from commerce_agent.domain.services.customer_texts.order_notifications import UnknownPlaceholder
from commerce_agent.domain.value_objects.audience import Audience, BadAudience
from commerce_agent.domain.value_objects.ids import (
    BroadcastId,
    LabelId,
    ProductId,
    WhatsAppTemplateId,
)
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.broadcasts.texts import PLACEHOLDERS, TEXTS
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on, parse_money
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.formatting.placeholders import with_names
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.kernel.errors import Invalid
from shared.kernel.ids import ChannelId
from shared.kernel.money import Money
from shared.media.conversion import BadImage

router = console_router("/console/broadcasts", Scope.BROADCASTS_WRITE)


class BroadcastForm(FormModel):
    channel_id: ChannelId
    name: str = ""
    text: str = ""
    photo_product_id: ProductId | None = None
    poster: str = ""
    template_id: WhatsAppTemplateId | None = None
    variables: tuple[str, ...] = ()
    values: tuple[str, ...] = ()
    label_ids: tuple[LabelId, ...] = ()
    product_ids: tuple[ProductId, ...] = ()
    min_orders: int | None = None
    max_orders: int | None = None
    min_spent: str = ""
    wrote_within_days: int | None = None
    silent_for_days: int | None = None
    per_minute: int | None = None
    daily_limit: int | None = None
    respects_quiet_hours: bool = False
    version: int | None = None

    def draft(self, currency: str) -> BroadcastDraft:
        """Build the draft. With a template, the hidden text and photo do not count."""
        spent = parse_money("min_spent", self.min_spent, currency) if self.min_spent else None
        values = dict(zip(self.variables, self.values, strict=False))
        return BroadcastDraft(
            name=self.name,
            channel_id=self.channel_id,
            text="" if self.template_id else with_names(self.text, PLACEHOLDERS),
            photo_product_id=None if self.template_id else self.photo_product_id,
            poster="" if self.template_id else self.poster,
            template_id=self.template_id,
            template_values={name: value for name, value in values.items() if value},
            audience=Audience(
                label_ids=self.label_ids,
                product_ids=self.product_ids,
                min_orders=self.min_orders,
                max_orders=self.max_orders,
                min_spent=spent.amount if spent else None,
                wrote_within_days=self.wrote_within_days,
                silent_for_days=self.silent_for_days,
            ),
            per_minute=self.per_minute,
            daily_limit=self.daily_limit,
            respects_quiet_hours=self.respects_quiet_hours,
        )


Submitted = Annotated[BroadcastForm, Form()]


@router.get("/new")
async def new_broadcast_page(
    view: CurrentView, channel_id: ChannelId | None = None, copy: BroadcastId | None = None
) -> Response:
    if copy is not None:
        original = await view.services.broadcasts.queries.get(view.tenant_id, copy)
        return await _editor(view, original.draft)
    channels = await list_numbers(view)
    if not channels:
        return await view.page("console/broadcasts/no_number.html")
    draft = BroadcastDraft(name="", channel_id=channel_id or channels[0].id)
    return await _editor(view, draft, channels=channels)


@router.post("/new")
async def create_broadcast(view: CurrentView, form: Submitted) -> Response:
    return await _save(view, form, None)


@router.post("/preview")
async def preview(view: CurrentView, form: Submitted) -> Response:
    """Count and render as the form is filled in. A mistake is shown in place and moves no focus."""
    service = view.services.broadcasts.service
    shown = None
    problem = None
    try:
        shown = await service.preview(view.tenant_id, form.draft(view.shop.currency))
    except Invalid as error:
        problem = error_message(error)
    except FieldError as error:
        problem = error.message
    return view.fragment("console/broadcasts/preview.html", preview=shown, problem=problem)


@router.post("/poster/upload")
async def upload_poster(view: CurrentView, poster_file: UploadFile) -> Response:
    with errors_on("poster_file", BadImage):
        poster = await view.services.product_images.save(view.tenant_id, await poster_file.read())
    return view.fragment("console/broadcasts/poster.html", poster=poster)


@router.post("/variables")
async def template_variables(view: CurrentView, form: Submitted) -> Response:
    draft = BroadcastDraft(name="", channel_id=form.channel_id, template_id=form.template_id)
    return view.fragment("console/broadcasts/variables.html", **await _templates(view, draft))


@router.get("/{broadcast_id}/edit")
async def edit_broadcast_page(view: CurrentView, broadcast_id: BroadcastId) -> Response:
    broadcast = await view.services.broadcasts.queries.get(view.tenant_id, broadcast_id)
    return await _editor(view, broadcast.draft, broadcast=broadcast)


@router.post("/{broadcast_id}/edit")
async def edit_broadcast(view: CurrentView, broadcast_id: BroadcastId, form: Submitted) -> Response:
    return await _save(view, form, broadcast_id)


async def list_numbers(view: View) -> list[ChannelRow]:
    """List the shop's active numbers, the safest real one first."""
    page = await view.services.channel_queries.list(view.tenant_id, limit=MAX_PAGE_SIZE)
    return sorted(
        (each for each in page.data if each.active),
        key=lambda each: (each.is_test, each.capabilities.simulated, each.capabilities.ban_risk),
    )


async def _save(view: View, form: BroadcastForm, broadcast_id: BroadcastId | None) -> Response:
    service = view.services.broadcasts.service
    try:
        with errors_on("text", UnknownPlaceholder):
            draft = form.draft(view.shop.currency)
        if broadcast_id is None:
            saved = await service.create(view.tenant_id, draft, actor=view.caller.name)
        else:
            saved = await service.edit(
                view.tenant_id, broadcast_id, draft, expected_version=form.version
            )
    except BadBroadcastMessage as error:
        raise FieldError("text", _("Write the message.")) from error
    except (BadAudience, BadBroadcastPace, BadText) as error:
        raise FieldError(str(error.data["field"]), error_message(error)) from error
    return done(_("Saved"), go_to=f"{router.prefix}/{saved.id}")


async def _editor(
    view: View,
    draft: BroadcastDraft,
    *,
    broadcast: Broadcast | None = None,
    channels: Sequence[ChannelRow] = (),
) -> Response:
    tenant = view.tenant_id
    channel = await view.services.channel_queries.get(tenant, draft.channel_id)
    labels = await view.helpdesk.helpdesk_queries.labels(tenant)
    spent = draft.audience.min_spent
    return await view.page(
        "console/broadcasts/editor.html",
        min_spent=None if spent is None else Money(spent, view.shop.currency),
        broadcast=broadcast,
        channel=channel,
        channels=channels,
        sending=sending_limits(channel.capabilities),
        labels=[label for label, _uses in labels],
        products=await _products(view, draft),
        preview=await view.services.broadcasts.service.preview(tenant, draft),
        problem=None,
        texts=TEXTS,
        **await _templates(view, draft),
    )


async def _templates(view: View, draft: BroadcastDraft) -> dict[str, Any]:
    """Return the number's templates, and the variables of the chosen one that staff fill in."""
    service = view.services.broadcasts.service
    templates = await service.list_templates(view.tenant_id, draft.channel_id)
    names = next((each.variables for each in templates if each.id == draft.template_id), ())
    variables = [name for name in names if name not in VARIABLES]
    return {"draft": draft, "templates": templates, "variables": variables}


async def _products(view: View, draft: BroadcastDraft) -> list[ProductRow]:
    """List the products to choose from: the draft's own, then the first page by name."""
    queries = view.services.product_queries
    chosen = [*draft.audience.product_ids, *filter(None, [draft.photo_product_id])]
    own = await queries.get_many(view.tenant_id, [*dict.fromkeys(chosen)])
    page = await queries.list(view.tenant_id, limit=MAX_PAGE_SIZE, active=True, by_name=True)
    return [*own, *(each for each in page.data if each.id not in chosen)]
