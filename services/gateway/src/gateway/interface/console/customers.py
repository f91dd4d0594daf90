"""The customer list, and each customer's profile with their balance and timeline."""

from dataclasses import replace
from typing import Annotated, Final

from fastapi import Form, Response
from fastapi.responses import RedirectResponse

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.queries.customer_queries import CustomerFilter
from commerce_agent.application.queries.order_queries import OrderFilter
from commerce_agent.application.services.customers.customer_service import CustomerService
from commerce_agent.domain.entities.customer import PhoneRequired, PhoneTaken, RecipientOptedOut
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.ai_modes import may_demo_model_answer
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.customers.phone import BadPhone, parse_phone
from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import PAID_STATUSES, OrderStatus
from commerce_agent.domain.value_objects.whatsapp_templates import WindowClosed
from gateway.application.services.conversations.balance_summaries import (
    BalanceSummaries,
    BalanceSummary,
    CustomerUnreachable,
)
from gateway.application.services.conversations.outreach import ChatOfColleague
from gateway.domain.entities.api_key import Right, Scope
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.console.downloads import TranslatedFiles
from gateway.interface.console.forms import FieldError, FormModel, Search, done, errors_on
from gateway.interface.console.orders.balances import balance_of
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.controllers.crm.customer_controller import timeline_kinds
from gateway.interface.http.audit_actor import audit_export
from gateway.interface.http.files import sheet_download
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _, current_language
from shared.kernel.errors import Conflict

router = console_router("/console/customers", Scope.CUSTOMERS_READ)

_PAGE_SIZE: Final = 30
_RECENT_ORDERS: Final = 5


class CustomerForm(FormModel):
    name: str = ""
    phone: str = ""
    address: str = ""
    language: str = ""
    note: str = ""
    version: int | None = None


class ContactModeForm(FormModel):
    ai_mode: AiMode | None = None
    erase: bool = False


@router.get("")
async def customers_page(
    view: CurrentView, q: Search = "", cursor: str | None = None, private: bool = False
) -> Response:
    queries = view.services.customer_queries
    first_private = await queries.list(
        view.tenant_id, CustomerFilter(ai_mode=AiMode.PRIVATE), limit=1
    )
    which = CustomerFilter(
        search=q, ai_mode=AiMode.PRIVATE if private else None, include_tests=False
    )
    return await view.page(
        "console/customers/list.html",
        customers=await queries.list(
            view.tenant_id, which.with_tests_if_searching(), limit=_PAGE_SIZE, cursor=cursor
        ),
        shows_private=private,
        has_private=bool(first_private.data),
        q=q,
        may_export=view.caller.has_right(Right.EXPORT),
    )


@router.get("/export")
async def export_customers(view: CurrentView, format: SheetFormat = SheetFormat.XLSX) -> Response:
    view.caller.require_right(Right.EXPORT)
    await audit_export(view.request, view.caller, view.tenant_id, ExportKind.CUSTOMERS)
    sheets = replace(view.services.customer_sheets, files=TranslatedFiles())
    content = sheets.export_file(view.tenant_id, format)
    return sheet_download(content, "customers", format)


@router.get("/new")
async def new_customer_dialog(view: CurrentView) -> Response:
    return view.fragment("console/customers/form.html", customer=None)


@router.post("/new")
async def create_customer(view: CurrentView, form: Annotated[CustomerForm, Form()]) -> Response:
    service = _writer(view)
    if not form.name and not form.phone:
        raise FieldError("name", _("Enter a name or a phone number."))
    with errors_on("phone", BadPhone):
        await _reject_known_number(view, form.phone)
        customer = await service.create(
            view.tenant_id, **form.model_dump(exclude_defaults=True, exclude={"version"})
        )
    return done(_("Customer added"), go_to=f"/console/customers/{customer.id}")


@router.get("/{customer_id}")
async def customer_page(
    view: CurrentView, customer_id: CustomerId, cursor: str | None = None
) -> Response:
    if customer_id == WALK_IN:  # it stands for many people, and has only their sales
        return RedirectResponse(f"/console/orders?customer={WALK_IN}", status_code=303)

    caller = view.caller
    customer = await view.services.customer_queries.get(view.tenant_id, customer_id)
    timeline = await view.services.customer_timeline.list(
        view.tenant_id,
        customer_id,
        kinds=timeline_kinds(caller),
        viewer=caller.viewer,
        limit=_PAGE_SIZE,
        cursor=cursor,
        language=current_language.get(),
    )
    order_ids = [OrderId(each.subject_id) for each in timeline.data if each.kind == "order"]
    balance = await balance_of(view, customer)
    return await view.page(
        "console/customers/profile.html",
        balance=balance,
        held=await view.services.debt_queries.held_for(view.tenant_id, customer_id)
        if balance
        else (),
        last_order=await _order_to_repeat(view, customer_id),
        orders=await view.services.order_overviews.get_many(view.tenant_id, order_ids),
        customer=customer,
        timeline=timeline,
        price_list=await view.services.price_lists.of_customer(view.tenant_id, customer_id),
    )


@router.get("/{customer_id}/balance")
async def balance_summary_dialog(view: CurrentView, customer_id: CustomerId) -> Response:
    view.caller.require_right(Right.MANAGE_ORDERS)
    summary = await view.helpdesk.balance_summaries.write(view.tenant_id, customer_id)
    return await _preview(view, view.helpdesk.balance_summaries, summary)


@router.post("/{customer_id}/balance")
async def send_balance_summary(
    view: CurrentView, customer_id: CustomerId, digest: Annotated[str, Form()] = ""
) -> Response:
    """Send the summary that was previewed, or else show the current one."""
    summaries = view.helpdesk.balance_summaries
    view.caller.require_right(Right.MANAGE_ORDERS)
    view.require(Scope.CONVERSATIONS_WRITE)
    summary = await summaries.write(view.tenant_id, customer_id)
    if summary.digest != digest:
        return await _preview(view, summaries, summary, has_changed=True)
    try:
        chat_id = await summaries.send(view.tenant_id, summary, actor=view.caller.name)
    except RecipientOptedOut, ChatOfColleague, CustomerUnreachable, WindowClosed:
        return await _preview(view, summaries, summary)
    return done(_("The statement is being sent."), go_to=f"/console/inbox/{chat_id}")


@router.get("/{customer_id}/edit")
async def edit_customer_dialog(view: CurrentView, customer_id: CustomerId) -> Response:
    customer = await view.services.customer_queries.get(view.tenant_id, customer_id)
    return view.fragment("console/customers/form.html", customer=customer)


@router.post("/{customer_id}/edit")
async def save_customer(
    view: CurrentView, customer_id: CustomerId, form: Annotated[CustomerForm, Form()]
) -> Response:
    with errors_on("phone", BadPhone, PhoneTaken, PhoneRequired):
        await _writer(view).update(
            view.tenant_id,
            customer_id,
            **form.model_dump(exclude={"version"}),
            expected_version=form.version,
        )
    return done(_("Customer saved"), reload=True)


@router.post("/{customer_id}/block")
async def block_customer(view: CurrentView, customer_id: CustomerId) -> Response:
    view.require(Scope.CONVERSATIONS_WRITE)
    await _writer(view).update(view.tenant_id, customer_id, blocked=True)
    return done(_("Customer blocked"))


@router.post("/{customer_id}/unblock")
async def unblock_customer(view: CurrentView, customer_id: CustomerId) -> Response:
    view.require(Scope.CONVERSATIONS_WRITE)
    await _writer(view).update(view.tenant_id, customer_id, blocked=False)
    return done(_("Customer unblocked"))


@router.get("/{customer_id}/ai-mode")
async def contact_mode_dialog(view: CurrentView, customer_id: CustomerId) -> Response:
    view.require(Scope.CHANNELS_WRITE)
    customer = await view.services.customer_queries.get(view.tenant_id, customer_id)
    barring_demo = []
    if (await view.services.setup.queries.demo_parts(view.tenant_id)).demo_model:
        numbers = await view.services.channels.list(view.tenant_id)
        barring_demo = [each for each in numbers if each.active and not may_demo_model_answer(each)]
    return view.fragment(
        "console/customers/ai_mode.html", customer=customer, numbers_barring_demo=barring_demo
    )


@router.post("/{customer_id}/ai-mode")
async def set_contact_mode(
    view: CurrentView, customer_id: CustomerId, form: Annotated[ContactModeForm, Form()]
) -> Response:
    view.require(Scope.CHANNELS_WRITE)  # it overrides the mode of a number
    if form.erase:
        view.require(Scope.TENANT_WRITE)
    contact = await view.helpdesk.contact_modes.set_mode(
        view.tenant_id, customer_id, form.ai_mode, erase=form.erase, actor=view.caller.name
    )
    message = _("This contact is now private.") if contact.is_private else _("Customer saved")
    if contact.id != customer_id:
        return done(message, go_to="/console/customers?private=true")
    return done(message, reload=True)


@router.post("/{customer_id}/erase")
async def erase_customer(
    view: CurrentView, customer_id: CustomerId, confirmed: Annotated[bool, Form()] = False
) -> Response:
    view.require(Scope.TENANT_WRITE)
    if not confirmed:
        raise FieldError("confirmed", _("Tick the box to confirm."))
    await _writer(view).forget(view.tenant_id, customer_id)
    return done(_("The customer's data was erased"), go_to="/console/customers")


async def _order_to_repeat(view: View, customer_id: CustomerId) -> Order | None:
    """Return the latest order that stands. An exchange is no purchase of its own."""
    which = OrderFilter(
        customer_id=customer_id,
        statuses=(OrderStatus.CONFIRMED, *PAID_STATUSES),
        include_opening_balances=False,
    )
    latest = await view.services.order_overviews.list(view.tenant_id, which, limit=_RECENT_ORDERS)
    orders = (overview.order for overview in latest.data)
    return next((order for order in orders if not order.adjustments.exchange_of), None)


async def _preview(
    view: View, summaries: BalanceSummaries, summary: BalanceSummary, *, has_changed: bool = False
) -> Response:
    """Show a summary to send, or to copy with the reason why it cannot be sent."""
    obstacle = ""
    try:
        await summaries.destination(view.tenant_id, summary.customer)
    except Conflict as error:
        obstacle = error_message(error)
    return view.fragment(
        "console/customers/balance_summary.html",
        summary=summary,
        obstacle=obstacle,
        has_changed=has_changed,
    )


def _writer(view: View) -> CustomerService:
    view.require(Scope.CUSTOMERS_WRITE)
    return view.helpdesk.customers


async def _reject_known_number(view: View, text: str) -> None:
    """Keep a second tap, or a forgotten customer, from becoming a duplicate."""
    if not text:
        return
    phone = parse_phone(text)
    found = await view.services.customer_queries.list(view.tenant_id, CustomerFilter(search=phone))
    if any(customer.phone == phone for customer in found.data):
        raise FieldError("phone", _("A customer with this number exists already."))
