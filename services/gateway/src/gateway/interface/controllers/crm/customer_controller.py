"""Routes for a shop's customers."""

from typing import Annotated

from fastapi import Depends, Query, Request, Response
from pydantic import Field, field_validator

from commerce_agent.application.queries.customer_queries import (
    CustomerFilter,
    CustomerQueries,
    CustomerRow,
    TimelineEntry,
    TimelineKind,
)
from commerce_agent.application.services.conversations.contact_modes import ContactModeService
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.customers.contact import MarketingConsent
from commerce_agent.domain.value_objects.ids import CustomerId
from gateway.crm.dependencies import (
    CurrentCaller,
    PathTenant,
    Service,
    get_container,
)
from gateway.domain.entities.api_key import Caller, Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas import common
from shared.kernel import limits
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import all_or_nothing


class CustomerCreate(common.RequestBody):
    name: str | None = Field(default=None, max_length=limits.NAME)
    phone: str | None = Field(default=None, max_length=limits.PHONE)
    address: str | None = Field(default=None, max_length=limits.ADDRESS)
    language: str | None = Field(default=None, max_length=limits.LANGUAGE)
    note: str | None = Field(default=None, max_length=limits.CUSTOMER_NOTE)


class CustomerUpdate(CustomerCreate):
    """Changes to a customer. Omitted fields keep their values; an empty string clears one."""

    opted_out: bool | None = Field(
        default=None, description="The customer receives no unsolicited messages."
    )
    blocked: bool | None = Field(
        default=None, description="Their messages are stored but not answered."
    )
    ai_mode: AiMode | None = Field(
        default=None, description="Overrides the mode of every number. Null clears it."
    )

    @field_validator("ai_mode", mode="before")
    @classmethod
    def _empty_clears(cls, value: object) -> object:
        return None if value == "" else value


class CustomerMerge(common.RequestBody):
    """The duplicate customer, which is merged in and then ceases to exist."""

    customer_id: CustomerId


class CustomerResponse(common.ResponseBody):
    """A customer.

    `total_spent` is what they paid for their orders, less refunds and exchanged units. When
    WhatsApp reports a new number, the customer moves to it, and is merged with one who has it
    already. `phone` becomes null if the new number is hidden.
    """

    id: CustomerId
    name: str | None
    phone: str | None
    address: str | None
    language: str | None
    note: str | None
    opted_out: bool
    blocked: bool
    total_orders: int = Field(description="Orders that are paid and not refunded.")
    total_spent: common.MoneyAmount
    is_vip: bool = Field(description="According to the VIP rule in the shop's selling rules.")
    addresses: list[str]
    version: int
    marketing_consent: MarketingConsent | None = Field(
        default=None, description="How and when the customer agreed to receive marketing."
    )
    ai_mode: AiMode | None = Field(
        default=None,
        description="Overrides the mode of every number. With `private`, no later message is stored"
        " or raises an event, and sending returns 409 `contact_is_private`.",
    )


router = tenant_router("/customers", tag="customers")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.CUSTOMERS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.CUSTOMERS_WRITE))]
Owner = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]


@router.get("")
async def list_customers(
    tenant: Reader,
    customers: Service[CustomerQueries],
    limit: common.Limit = 50,
    cursor: common.Cursor = None,
    search: Annotated[
        str | None, Query(max_length=limits.SEARCH, description="Part of a name or number.")
    ] = None,
    ai_mode: Annotated[AiMode | None, Query(description="The contact's own mode.")] = None,
    include_tests: common.IncludeTests = False,
) -> common.PageOf[CustomerResponse]:
    """List customers, newest first. Only `search` and `ai_mode` find private contacts.

    A search also finds test customers.
    """
    which = CustomerFilter(search=search, ai_mode=ai_mode, include_tests=include_tests)
    page = await customers.list(tenant, which.with_tests_if_searching(), limit=limit, cursor=cursor)
    return common.page_of(page, CustomerResponse.model_validate)


@router.post("", status_code=201, response_model=CustomerResponse)
async def create_customer(
    body: CustomerCreate,
    tenant: Writer,
    customers: Service[CustomerService],
    listed: Service[CustomerQueries],
    response: Response,
) -> CustomerRow:
    """Create a customer.

    Messages from this phone number will be linked to the customer. Returns 422 `bad_phone` for an
    invalid number.
    """
    customer = await customers.create(tenant, **body.model_dump())
    response.headers["location"] = f"/v1/crm/tenants/{tenant}/customers/{customer.id}"
    common.with_etag(response, customer)
    return await listed.get(tenant, customer.id)


@router.get("/{customer_id}", response_model=CustomerResponse)
async def get_customer(
    customer_id: CustomerId, tenant: Reader, customers: Service[CustomerQueries], response: Response
) -> CustomerRow:
    """Get a customer.

    Counter sales without a name belong to the walk-in customer, whose id is
    `00000000-0000-4000-8000-000000000001` in every shop. It is in no list, export or broadcast.
    Editing, merging or erasing it, or giving it a price list or a basket, returns 422
    `walk_in_customer`.
    """
    return common.with_etag(response, await customers.get(tenant, customer_id))


@router.get("/{customer_id}/timeline")
async def get_customer_timeline(
    customer_id: CustomerId,
    request: Request,
    tenant: Reader,
    caller: CurrentCaller,
    customers: Service[CustomerQueries],
    limit: common.Limit = 50,
    cursor: common.Cursor = None,
) -> common.PageOf[TimelineEntry]:
    """List a customer's chats, orders, payments, refunds and tickets, newest first.

    Each kind is included only if the caller has the scope to read it.
    """
    await customers.get(tenant, customer_id)
    page = await get_container(request).customer_timeline.list(
        tenant,
        customer_id,
        kinds=timeline_kinds(caller),
        viewer=caller.viewer,
        limit=limit,
        cursor=cursor,
    )
    return common.page_of(page, lambda entry: entry)


def timeline_kinds(caller: Caller) -> frozenset[TimelineKind]:
    """Return the kinds of timeline entries that the caller may read."""
    scopes = {TimelineKind.CHAT: Scope.CONVERSATIONS_READ, TimelineKind.TICKET: Scope.TICKETS_READ}
    return frozenset(
        kind for kind in TimelineKind if caller.may(scopes.get(kind, Scope.ORDERS_READ))
    )


@router.patch("/{customer_id}", response_model=CustomerResponse, responses=errors(409, 412))
async def update_customer(
    customer_id: CustomerId,
    body: CustomerUpdate,
    tenant: Writer,
    customers: Service[CustomerService],
    listed: Service[CustomerQueries],
    expected: common.ExpectedVersion,
    response: Response,
    caller: CurrentCaller,
    modes: Service[ContactModeService],
) -> CustomerRow:
    """Update a customer's profile. The customer's chats move to a new `phone`.

    Returns 422 `bad_phone` for an invalid number, 409 `phone_taken` for another customer's, and 409
    `phone_required` if a number that chats use is removed.

    After a change of `phone`, the 24-hour window is closed until the new number writes, and
    marketing consent from the source `chat` ends. An opt-out stays. If a customer's number was
    always hidden, entering a `phone` does not move their chat.

    To set `ai_mode`, a member also needs `channels:write`. `private` returns 409
    `contact_has_open_order` while an order is open or a payment proof is unchecked. A private
    contact's `phone` cannot change (409 `private_number_fixed`).
    """
    if body.blocked is not None:
        caller.require_of_member(Scope.CONVERSATIONS_WRITE)
    changes = body.changes()
    sets_mode = "ai_mode" in changes
    mode = changes.pop("ai_mode", None)
    async with all_or_nothing():
        if sets_mode:
            await modes.lock_chats(tenant, customer_id)
        customer = await customers.update(tenant, customer_id, **changes, expected_version=expected)
        if sets_mode:
            caller.require_of_member(Scope.CHANNELS_WRITE)
            customer = await modes.set_mode(tenant, customer_id, mode, actor=caller.name)
    common.with_etag(response, customer)
    return await listed.get(tenant, customer_id)


@router.put(
    "/{customer_id}/marketing-consent", response_model=CustomerResponse, responses=errors(409)
)
async def give_marketing_consent(
    customer_id: CustomerId,
    tenant: Writer,
    customers: Service[CustomerService],
    listed: Service[CustomerQueries],
) -> CustomerRow:
    """Record that the customer agreed to receive marketing.

    Existing consent keeps its source and time. Returns 409 `customer_opted_out` for a customer who
    has opted out.
    """
    await customers.set_marketing_consent(tenant, customer_id, given=True)
    return await listed.get(tenant, customer_id)


@router.delete("/{customer_id}/marketing-consent", status_code=204)
async def withdraw_marketing_consent(
    customer_id: CustomerId, tenant: Writer, customers: Service[CustomerService]
) -> None:
    """Withdraw the customer's marketing consent. Order notifications continue."""
    await customers.set_marketing_consent(tenant, customer_id, given=False)


@router.delete("/{customer_id}", status_code=204, responses=errors(409))
async def erase_customer(
    customer_id: CustomerId, tenant: Owner, customers: Service[CustomerService]
) -> None:
    """Erase a customer and their conversations permanently.

    Finished orders remain, without the name. Returns 409 `customer_busy` if the customer has an
    unfinished order, the shop holds unapplied money of theirs, or a message is being sent to them.

    A private contact stays private, as a new customer who has only the number and the addresses.
    """
    await customers.forget(tenant, customer_id)


@router.post("/{customer_id}/merge", response_model=CustomerResponse, responses=errors(409))
async def merge_customers(
    customer_id: CustomerId,
    body: CustomerMerge,
    tenant: Writer,
    customers: Service[CustomerService],
    listed: Service[CustomerQueries],
    response: Response,
    caller: CurrentCaller,
) -> CustomerRow:
    """Merge another customer into this one.

    This customer remains and receives all of the other's data. Returns 422 `same_customer` if both
    ids are the same, and 409 `merge_with_test_customer` if only one is a test customer.

    Of two baskets, the older one is kept. This customer keeps their price list, or else takes the
    other's. Marketing consent remains unless either has opted out or withdrawn it since. Of two
    values of `ai_mode`, the stricter remains.
    """
    caller.require_of_member(Scope.CONVERSATIONS_WRITE)
    customer = await customers.merge(tenant, customer_id, body.customer_id)
    common.with_etag(response, customer)
    return await listed.get(tenant, customer_id)
