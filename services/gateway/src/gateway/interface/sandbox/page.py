"""The sandbox's payment page: what a customer sees behind a payment link where no money moves."""

from datetime import datetime
from typing import Annotated
from urllib.parse import parse_qs
from zoneinfo import ZoneInfo

import structlog
from babel.dates import format_datetime
from fastapi import APIRouter, Depends, Request
from starlette.responses import HTMLResponse, RedirectResponse, Response

from commerce_agent.application.ports.sandbox_payments import SandboxPayment, SandboxPaymentEnded
from commerce_agent.application.services.payments.sandbox_page import SandboxAction, SandboxPage
from commerce_agent.domain.services.text.money_format import format_money
from gateway.crm.dependencies import get_container
from gateway.interface.controllers.crm.payment_webhook_controller import PREFIX
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.pages import page
from gateway.interface.sandbox.texts import OUTCOMES, TEXTS, language_of
from gateway.interface.simulator.delivery import post_in_process
from shared.kernel.errors import Invalid

log = structlog.get_logger()

router = APIRouter(prefix="/pay", include_in_schema=False)

_LONGEST_AMOUNT = 12


class BadForm(Invalid):
    """This form was not filled in on the payment page."""

    code = "bad_form"
    message = "This form was not filled in on the payment page."


async def sandbox_page(request: Request) -> SandboxPage:
    return get_container(request).sandbox_page


Sandbox = Annotated[SandboxPage, Depends(sandbox_page)]


@router.get("/{code}", dependencies=PUBLIC)
async def show_payment_page(code: str, request: Request, sandbox: Sandbox) -> HTMLResponse:
    """The page as it stands. `404` unless a shop's sandbox made it."""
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
        closes_at=_moment(payment.closes_at, payment.timezone, language),
        money=lambda money: format_money(money, language),
        is_untold="untold" in request.query_params,
    )


@router.post("/{code}", dependencies=PUBLIC)
async def submit_payment_form(code: str, request: Request, sandbox: Sandbox) -> Response:
    """What the customer clicked; then the page again."""
    form = parse_qs((await request.body()).decode("latin-1"))
    action, amount = _read(form)
    language = "en" if form.get("lang") == ["en"] else "id"
    back = f"/pay/{code}?lang={language}"
    try:
        payment, told = await sandbox.act(code, action, amount=amount)
    except SandboxPaymentEnded:  # clicked twice, or in another window: the page says how it stands
        return RedirectResponse(back, status_code=303)
    statuses = {await _tell(request, payment, body) for body in told}
    return RedirectResponse(back if statuses == {200} else f"{back}&untold", status_code=303)


def _read(form: dict[str, list[str]]) -> tuple[SandboxAction, int | None]:
    try:
        action = SandboxAction(form["do"][0])
    except (KeyError, ValueError) as error:
        raise BadForm from error
    if action is not SandboxAction.PAY_OTHER:
        return action, None
    amount = form.get("amount", [""])[0]
    if not (amount.isascii() and amount.isdecimal() and len(amount) <= _LONGEST_AMOUNT):
        raise BadForm("the amount is a whole number")
    if int(amount) == 0:
        raise BadForm("nobody pays nothing")
    return action, int(amount)


async def _tell(request: Request, payment: SandboxPayment, body: bytes) -> int:
    """Through the webhook's own door, as a provider does. What is not heard is not repeated: the
    shop asks by itself."""
    path = f"{PREFIX}sandbox/{payment.tenant_id}/{payment.account_id}"
    headers = {"content-type": "application/json", "user-agent": "AI Platform sandbox"}
    webhook, state = request.state.payment_webhook, request.scope["state"]
    status = await post_in_process(webhook, path, headers, body, state)
    if status != 200:
        log.warning("sandbox_notification_refused", payment_id=str(payment.id), status=status)
    return status


def _moment(moment: datetime, timezone: str, language: str) -> str:
    here = moment.astimezone(ZoneInfo(timezone))
    written: str = format_datetime(here, "d MMMM, HH:mm", locale=language)
    return f"{written} {here:%Z}"
