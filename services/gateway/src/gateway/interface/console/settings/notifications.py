"""The page for the texts that tell customers about their orders."""

import re
from functools import reduce
from operator import or_
from typing import Annotated, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.services.customer_texts.order_notifications import (
    DEFAULT_TEMPLATES,
    NotificationKind,
    examples_for,
    ordinary_order,
)
from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.formatting.placeholders import with_labels, with_names
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import N_, _
from shared.kernel import limits
from shared.kernel.clock import utc_now
from shared.kernel.errors import Invalid

router = console_router("/console/settings/notifications", Scope.TENANT_WRITE)

OCCASIONS: Final = {
    NotificationKind.PAID: N_("When the payment arrives"),
    NotificationKind.SHIPPED: N_("When the order is shipped"),
    NotificationKind.TRACKING_SET: N_("When a tracking number is added or corrected"),
    NotificationKind.READY: N_("When the order is ready for pick-up"),
    NotificationKind.REFUNDED: N_("When money is refunded"),
    NotificationKind.UNMATCHED: N_("When a payment does not match the order"),
    NotificationKind.EXPIRED: N_("When the order was not paid in time"),
    NotificationKind.CANCELLED: N_("When a cancellation is completed"),
    NotificationKind.REMINDER: N_("Shortly before the time to pay ends"),
    NotificationKind.PROOF_REJECTED: N_("When you reject a payment proof"),
    NotificationKind.HANDED_OVER: N_("When cash is received at hand-over"),
    NotificationKind.LAPSED: N_("When a cash or COD order was not prepared in time"),
    NotificationKind.PART_PAID: N_("When a part is paid"),
    NotificationKind.REST_DUE: N_("When the rest is asked for"),
    NotificationKind.CORRECTED: N_("When you correct an order"),
    NotificationKind.CORRECTION_DECLINED: N_("When you decline a requested change"),
    NotificationKind.CANCELLED_BY_SHOP: N_("When you cancel an order"),
    NotificationKind.RETURNED: N_("When an unpaid parcel comes back"),
    NotificationKind.PAYMENT_REVERSED: N_("When you reverse a payment"),
    NotificationKind.RETURN_MOVED: N_("At each step of a return"),
}
PLACEHOLDERS: Final = {
    "name": N_("Customer's name"),
    "shop": N_("Shop's name"),
    "number": N_("Order number"),
    "total": N_("Order total"),
    "items": N_("Ordered items"),
    "address": N_("Customer's address"),
}
_AMOUNT: Final = {"amount": N_("Amount")}
_DUE: Final = {"amount_due": N_("Amount still to pay"), "how_to_pay": N_("Payment instructions")}
_DUE_DATE: Final = {"due_date": N_("Date for the rest")}
_MONEY_NOTE: Final = {"money_note": N_("What happens to the money")}
OWN_PLACEHOLDERS: Final = {
    NotificationKind.PAID: _AMOUNT | {"receipt": N_("Receipt")},
    NotificationKind.HANDED_OVER: _AMOUNT | {"receipt": N_("Receipt")},
    NotificationKind.PART_PAID: _AMOUNT | _DUE | _DUE_DATE,
    NotificationKind.REST_DUE: _DUE | _DUE_DATE,
    NotificationKind.CORRECTED: {"summary": N_("The whole bill")} | _DUE | _MONEY_NOTE,
    NotificationKind.CORRECTION_DECLINED: {"reason": N_("Reason")},
    NotificationKind.CANCELLED_BY_SHOP: _MONEY_NOTE,
    NotificationKind.RETURNED: _MONEY_NOTE,
    NotificationKind.PAYMENT_REVERSED: _AMOUNT | _DUE,
    NotificationKind.RETURN_MOVED: {
        "return_step": N_("The step, with its items and amounts"),
        "how_to_pay": N_("Payment instructions"),
    },
    NotificationKind.SHIPPED: {"tracking": N_("Tracking number"), "cash_due": N_("Cash to pay")},
    NotificationKind.TRACKING_SET: {"tracking": N_("Tracking number")},
    NotificationKind.READY: {"cash_due": N_("Cash to pay")},
    NotificationKind.PROOF_REJECTED: {"reason": N_("Reason"), "held_until": N_("Time limit")},
    NotificationKind.REFUNDED: _AMOUNT,
    NotificationKind.UNMATCHED: _AMOUNT,
    NotificationKind.REMINDER: {
        "held_until": N_("Time limit"),
        "due_now": N_("Amount to pay now"),
        "how_to_pay": N_("Payment instructions"),
        "payment_link": N_("Payment link"),
    },
}
"""Placeholders that have a value on one occasion only."""
LABELS: Final = reduce(or_, OWN_PLACEHOLDERS.values(), PLACEHOLDERS)


class NotificationForm(FormModel):
    text: str = Field(min_length=1, max_length=limits.NOTIFICATION_TEXT)
    is_sent: bool = False


@router.get("")
async def notifications_page(view: CurrentView, language: Language | None = None) -> Response:
    language = language or Language(view.shop.language)
    values = await examples(view)
    templates = [
        (
            each,
            view.services.notification_templates.preview(
                each.text, language, values | ordinary_order(each.occasion)
            ),
        )
        for each in await view.services.notification_templates.list(view.tenant_id)
        if each.language == language
    ]
    return await view.page(
        "console/settings/notifications.html",
        templates=templates,
        chosen=language,
        occasions=OCCASIONS,
    )


@router.get("/{occasion}/{language}")
async def notification_dialog(
    view: CurrentView, occasion: NotificationKind, language: Language
) -> Response:
    template = next(
        each
        for each in await view.services.notification_templates.list(view.tenant_id)
        if (each.occasion, each.language) == (occasion, language)
    )
    return view.fragment(
        "console/settings/notification.html",
        notification=template,
        text=editable(template.text, LABELS),
        title=_(OCCASIONS[occasion]),
        placeholders=PLACEHOLDERS | OWN_PLACEHOLDERS.get(occasion, {}),
        preview=await _preview(view, occasion, template.text, language),
        problem=None,
    )


@router.post("/{occasion}/{language}/preview")
async def preview(
    view: CurrentView,
    language: Language,
    text: Annotated[str, Form()] = "",
    occasion: NotificationKind = NotificationKind.PAID,
) -> Response:
    """Render the text as it is typed. A mistake is shown in its place and moves no focus."""
    try:
        rendered = await _preview(view, occasion, with_names(text, LABELS), language)
        problem = None
    except Invalid as error:
        problem = error_message(error)
        rendered = ""
    return view.fragment("console/settings/preview.html", preview=rendered, problem=problem)


@router.post("/{occasion}/{language}")
async def save_notification(
    view: CurrentView,
    occasion: NotificationKind,
    language: Language,
    form: Annotated[NotificationForm, Form()],
) -> Response:
    notification_templates = view.services.notification_templates
    usual = editable(DEFAULT_TEMPLATES[occasion][language], LABELS)
    if form.is_sent and form.text.replace("\r\n", "\n") == usual:
        await notification_templates.reset(view.tenant_id, occasion, language)
    else:
        with errors_on("text", Invalid):
            text = with_names(form.text, LABELS)
            await notification_templates.put(
                view.tenant_id, occasion, language, text=text, is_sent=form.is_sent
            )
    return done(_("Saved"))


@router.post("/{occasion}/{language}/reset")
async def reset_notification(
    view: CurrentView, occasion: NotificationKind, language: Language
) -> Response:
    await view.services.notification_templates.reset(view.tenant_id, occasion, language)
    return done(_("The standard text is back."))


def editable(text: str, labels: dict[str, str]) -> str:
    """Label a text's placeholders. In these texts each one may be empty, so ``?`` adds nothing."""
    return with_labels(re.sub(r"\?(?=\s*\}\})", "", text), labels)


async def examples(view: View) -> dict[str, str]:
    """Return the values for a preview, with the shop's order numbers and one of its products."""
    shop = await view.services.tenants.get(view.tenant_id)
    products = await view.services.product_queries.list(view.tenant_id, limit=1, active=True)
    series = shop.order_number(42, at=utc_now()).rpartition("-")[0]
    return examples_for(shop.name, series, *(each.name for each in products.data))


async def _preview(view: View, occasion: NotificationKind, text: str, language: Language) -> str:
    return view.services.notification_templates.preview(
        text, language, await examples(view) | ordinary_order(occasion)
    )
