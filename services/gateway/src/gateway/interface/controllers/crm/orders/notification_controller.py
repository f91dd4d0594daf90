"""Routes for the templates of the order notifications that customers receive."""

from typing import Annotated

from fastapi import Depends
from pydantic import Field

from commerce_agent.application.ports.notifications import NotificationTemplate
from commerce_agent.application.services.notifications.templates import NotificationTemplateService
from commerce_agent.domain.services.customer_texts.order_notifications import (
    PLACEHOLDERS,
    NotificationKind,
)
from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel import limits
from shared.kernel.ids import TenantId

_PLACEHOLDER_NAMES = ", ".join(PLACEHOLDERS)


class NotificationTemplateBody(RequestBody):
    text: str | None = Field(
        default=None,
        max_length=limits.NOTIFICATION_TEXT,
        description=(
            f"If omitted, the default text is used. Write placeholders as `{{{{ number }}}}`, or "
            f"as `{{{{ tracking? }}}}` if it may be missing. Available: {_PLACEHOLDER_NAMES}."
        ),
    )
    is_sent: bool = Field(default=True, description="If false, this notification is not sent.")


class NotificationTemplateResponse(ResponseBody):
    occasion: NotificationKind
    language: Language
    text: str
    is_sent: bool
    is_usual: bool = Field(description="The shop uses the platform's default text.")


class NotificationTemplatesResponse(ResponseBody):
    data: list[NotificationTemplateResponse]


class PreviewBody(RequestBody):
    text: str = Field(max_length=limits.NOTIFICATION_TEXT)
    language: Language = Language.INDONESIAN
    values: dict[str, str | None] = Field(
        default={},
        max_length=limits.PREVIEW_VALUES,
        description=(
            "Values to use instead of the examples. Null means that the value is missing."
        ),
    )


class PreviewResponse(ResponseBody):
    text: str


router = tenant_router("/notices", tag="orders")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("")
async def list_notification_templates(
    tenant: Reader, notification_templates: Service[NotificationTemplateService]
) -> NotificationTemplatesResponse:
    """List the order notification templates for each occasion and language."""
    templates = await notification_templates.list(tenant)
    return NotificationTemplatesResponse(
        data=[NotificationTemplateResponse.model_validate(each) for each in templates]
    )


@router.post("/preview", response_model=PreviewResponse)
async def preview_notification_template(
    body: PreviewBody, _: Reader, notification_templates: Service[NotificationTemplateService]
) -> PreviewResponse:
    """Preview a notification template without saving or sending it.

    Returns 422 `invalid_template` for a syntax error and 422 `unknown_place` for an unknown
    placeholder.
    """
    return PreviewResponse(
        text=notification_templates.preview(body.text, body.language, body.values)
    )


@router.put("/{occasion}/{language}", response_model=NotificationTemplateResponse)
async def set_notification_template(
    occasion: NotificationKind,
    language: Language,
    body: NotificationTemplateBody,
    tenant: Writer,
    notification_templates: Service[NotificationTemplateService],
) -> NotificationTemplate:
    """Customise or disable an order notification.

    Returns 422 `invalid_template` for a syntax error and 422 `unknown_place` for an unknown
    placeholder.

    A text has no logic. A line is omitted if all its placeholders are empty. Among the
    placeholders:

    - `amount`: the money received, refunded or reversed.
    - `amount_due`, `due_now`, `cash_due`: all that is still to pay, the part to pay next, and what
      a cash or COD order needs.
    - `held_until`, `due_date`: the payment deadline, and the day on which the balance is due.
    - `how_to_pay`, `payment_link`: the bank accounts or the open link or code, and the link alone.
    - `summary`: the lines, charges, address and method.
    - `receipt`: a paid order's lines, charges and payments.
    - `money_note`: what the shop keeps or refunds, or what is still due.
    - `reason`: why a proof was rejected or a correction declined.
    - `return_step`: the step of a return, with its items and amounts.
    """
    return await notification_templates.put(
        tenant, occasion, language, text=body.text, is_sent=body.is_sent
    )


@router.delete("/{occasion}/{language}", response_model=NotificationTemplateResponse)
async def reset_notification_template(
    occasion: NotificationKind,
    language: Language,
    tenant: Writer,
    notification_templates: Service[NotificationTemplateService],
) -> NotificationTemplate:
    """Reset an order notification to the default template."""
    return await notification_templates.reset(tenant, occasion, language)
