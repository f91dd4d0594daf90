"""The checkout page of the sandbox payment provider, where no real money moves."""

from datetime import datetime
from urllib.parse import parse_qs
from zoneinfo import ZoneInfo

import structlog
from babel.dates import format_datetime
from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse, RedirectResponse, Response

from commerce_agent.application.ports.payments.stores import SandboxPayment, SandboxPaymentEnded
from commerce_agent.application.services.payments.sandbox_page import SandboxAction, SandboxPage
from commerce_agent.domain.services.text.money_format import format_money
from gateway.crm.dependencies import Service
from gateway.interface.controllers.crm.payments.webhook_controller import PREFIX
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.pages import page
from gateway.interface.sandbox.texts import OUTCOMES, TEXTS, language_of
from gateway.interface.simulator.delivery import post_in_process
from shared.kernel.errors import Invalid

log = structlog.get_logger()

router = APIRouter(prefix="/pay", include_in_schema=False)

_MAX_AMOUNT_DIGITS = 12


class BadForm(Invalid):
    code = "bad_form"
    message = "The payment form is invalid. Reload the page and try again."


@router.get("/{code}", dependencies=PUBLIC)
async def show_payment_page(
    code: str, request: Request, sandbox: Service[SandboxPage]
) -> HTMLResponse:
    """Render the page in the payment's current state. Returns 404 for an unknown code."""
    payment = await sandbox.payments.of_code(code)
    accepted = request.headers.get("accept-language", "")
    language = language_of(request.query_params.get("lang"), accepted, payment.language)
    return page(
        "pay/page.html",
        payment=payment,
        text=TEXTS[language],
        outcome=OUTCOMES[language].get(payment.state),
        language=language,
        other_language="en" if language == "id" else "id",
        closes_at=_format_time(payment.closes_at, payment.timezone, language),
        money=lambda money: format_money(money, language),
        is_untold="untold" in request.query_params,
    )


@router.post("/{code}", dependencies=PUBLIC)
async def submit_payment_form(
    code: str, request: Request, sandbox: Service[SandboxPage]
) -> Response:
    """Apply the action that the customer chose and redirect back to the page."""
    form = parse_qs((await request.body()).decode("latin-1"))
    action, amount = _parse_form(form)
    language = "en" if form.get("lang") == ["en"] else "id"
    back = f"/pay/{code}?lang={language}"
    try:
        payment, notifications = await sandbox.act(code, action, amount=amount)
    except SandboxPaymentEnded:  # a double click or another window: show the current state
        return RedirectResponse(back, status_code=303)
    statuses = {await _notify_webhook(request, payment, body) for body in notifications}
    return RedirectResponse(back if statuses == {200} else f"{back}&untold", status_code=303)


def _parse_form(form: dict[str, list[str]]) -> tuple[SandboxAction, int | None]:
    try:
        action = SandboxAction(form["do"][0])
    except (KeyError, ValueError) as error:
        raise BadForm from error
    if action is not SandboxAction.PAY_OTHER:
        return action, None
    amount = form.get("amount", [""])[0]
    if not (amount.isascii() and amount.isdecimal() and len(amount) <= _MAX_AMOUNT_DIGITS):
        raise BadForm("The amount must be a whole number.")
    if int(amount) == 0:
        raise BadForm("The amount must be greater than zero.")
    return action, int(amount)


async def _notify_webhook(request: Request, payment: SandboxPayment, body: bytes) -> int:
    """Post a notification to the payment webhook, as a real provider would.

    A failed notification is not retried, because the shop also polls the status.
    """
    path = f"{PREFIX}sandbox/{payment.tenant_id}/{payment.account_id}"
    headers = {"content-type": "application/json", "user-agent": "AI Platform sandbox"}
    webhook, state = request.state.payment_webhook, request.scope["state"]
    status = await post_in_process(webhook, path, headers, body, state)
    if status != 200:
        log.warning("sandbox_notification_refused", payment_id=str(payment.id), status=status)
    return status


def _format_time(moment: datetime, timezone: str, language: str) -> str:
    local = moment.astimezone(ZoneInfo(timezone))
    text: str = format_datetime(local, "d MMMM, HH:mm", locale=language)
    return f"{text} {local:%Z}"
