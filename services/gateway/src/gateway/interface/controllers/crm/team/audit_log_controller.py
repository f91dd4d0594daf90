"""The route with which a shop's owners read its audit log."""

from datetime import datetime
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request
from pydantic import AfterValidator, AwareDatetime, Field

from gateway.application.ports.audit_log import AuditFilter
from gateway.crm.dependencies import PathTenant, get_container
from gateway.domain.entities.api_key import Scope
from gateway.domain.entities.audit_entry import AuditCategory
from gateway.interface.schemas.common import Cursor, Limit, PageOf, ResponseBody, page_of
from shared.kernel import limits
from shared.kernel.audit_actor import ActorKind, Via
from shared.kernel.ids import TenantId


class AuditActorResponse(ResponseBody):
    """Who acted.

    `operator` is an operator's key, the set-up link or the command line. `anonymous` has not signed
    in. `system` is the platform itself, or SQL that was run directly on the database.
    """

    kind: ActorKind
    id: UUID | None = Field(description="The id of the member or API key.")
    name: str
    via: Via | None
    address: str | None = Field(description="The client's IPv4 address or IPv6 /64 network.")


class FieldChangeResponse(ResponseBody):
    field: str
    old: Any
    new: Any
    hidden: bool = Field(description="The values were not recorded, as with a secret.")


class AuditEntryResponse(ResponseBody):
    """One sign-in, change or export.

    Amounts are in minor units, and percentages in basis points. In `changes`, null is an empty
    value or a default that was never stored. A customer appears only as `subject_id`. An export is
    recorded when it starts, without its filters.

    The subject of a payment or refund is its order, and `details` has `payment_id`, `amount`,
    `currency` and `method`.

    `session.failed` has `details.reason`: `wrong_password`, `wrong_code` or `no_shop`. It is also
    written for a failed confirmation. A wrong password that names no shop is recorded in each of
    the person's shops, without the address if there are several.
    """

    id: UUID
    created_at: datetime
    action: str = Field(examples=["price.updated"])
    category: AuditCategory
    actor: AuditActorResponse
    subject: str = Field(description="The name that the subject had at the time.")
    subject_id: UUID | None
    changes: list[FieldChangeResponse]
    details: dict[str, Any]


router = APIRouter(prefix="/v1/crm/tenants/{tenant_id}/audit-log", tags=["members"])

Owner = Annotated[TenantId, Depends(PathTenant(Scope.ALL))]
Text = Annotated[str | None, Query(max_length=limits.SEARCH)]


def _check_year(moment: datetime) -> datetime:
    if not 1900 <= moment.year <= 9000:
        raise ValueError("the year must be between 1900 and 9000")
    return moment


Moment = Annotated[AwareDatetime, AfterValidator(_check_year)]


@router.get("")
async def list_audit_log(
    tenant: Owner,
    request: Request,
    category: AuditCategory | None = None,
    action: Text = None,
    actor_kind: ActorKind | None = None,
    actor_id: UUID | None = None,
    subject_id: UUID | None = None,
    search: Text = None,
    since: Moment | None = None,
    until: Moment | None = None,
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[AuditEntryResponse]:
    """List sign-ins and changes, newest first.

    `search` finds part of the actor's name, the subject or the address. `until` is exclusive.

    An `action` is `<kind>.<verb>`. A kind that is listed without a verb has `created`, `updated`
    and, where that is possible, `deleted`. By category:

    - `sign_ins`: `session.created`, `session.failed`, `recovery_code.used`,
      `recovery_code.renewed`.
    - `members`: `member`, `password_link.created`, `two_factor.enabled`, `two_factor.disabled`,
      `alert_phone`.
    - `keys`: `api_key` (revoking updates `revoked_at`), `signing_secret.updated`.
    - `settings`: `shop`, `tax.updated`, `delivery.updated`, `payment_methods.updated`,
      `payment_account`, `channel`, `model`, `prompt`, `agent`, `budget`, `webhook`, `notification`,
      `custom_tool`.
    - `prices`: `price` (one entry for each variant, also for a sale or an import),
      `product.deleted`, `product_options`, `price_list`.
    - `discounts`: `voucher`, `order_discount.updated` (a discount, shipping fee or exchange price
      set by staff).
    - `orders`: `order.corrected`, `order.tracking_set` (a number is replaced or removed),
      `order.cancelled` (by staff or a key).
    - `payments`: `recorded` and `reversed` of `payment`, `refund`, `expense`, `move`, `income` and
      `courier_payout`; `refund.requested`, `refund.completed`, `refund.dropped`,
      `money_account.created`, `money_account.updated`.
    - `data`: `exported` of `customers`, `orders`, `products`, `report` and `shop_data`;
      `recovery_key.viewed`, `recovery_key.saved`, `customer.erased`, `customer.ai_mode_changed`;
      and, when staff or a key record them, `customer.consent_given`, `customer.consent_withdrawn`,
      `customer.opted_out` and `customer.opted_in`.
    """
    filters = AuditFilter(
        category=category,
        action=action,
        actor_kind=actor_kind,
        actor_id=actor_id,
        subject_id=subject_id,
        search=search,
        since=since,
        until=until,
    )
    entries = await get_container(request).audit_log.list(
        tenant, filters, limit=limit, cursor=cursor
    )
    return page_of(entries, AuditEntryResponse.model_validate)
