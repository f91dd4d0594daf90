"""Members manage their own two-step sign-in, and confirm who they are before sensitive changes."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Annotated

from fastapi import Form, Response
from pydantic import BaseModel, Field

from gateway.domain.entities.second_factor import WrongCode
from gateway.domain.entities.staff import WrongPassword
from gateway.interface.console.forms import done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.http.console_session import TWO_FACTOR, client_address_of, cookie_name
from gateway.interface.i18n.translations import _
from shared.kernel import limits

router = console_router(TWO_FACTOR)
confirmation = console_router("/console/account/confirmation")


class PasswordAndCodeForm(BaseModel):
    """Not a `FormModel`, which would strip the spaces around a password."""

    password: str = Field(max_length=limits.PASSWORD_ATTEMPT)
    code: str = Field(default="", max_length=limits.SIGN_IN_CODE)


Proof = Annotated[PasswordAndCodeForm, Form()]


@router.get("")
async def two_factor_page(view: CurrentView) -> Response:
    """Show a started set-up again: a phone may reload the page after a visit to the app."""
    two_factor = await view.services.two_factor.status(view.session.session)
    response = await view.page("console/two_factor/page.html", two_factor=two_factor)
    response.headers["cache-control"] = "no-store"
    return response


@router.post("/start")
async def start(view: CurrentView) -> Response:
    await view.services.two_factor.start(view.session.session)
    return done(reload=True)


@router.post("/enable")
async def enable(view: CurrentView, form: Proof) -> Response:
    token = view.request.cookies[cookie_name(view.request)]
    client = client_address_of(view.request)
    with proof_errors():
        codes = await view.services.two_factor.enable(
            view.session.session, token, **form.model_dump(), client=client
        )
    return _recovery_codes(view, codes)


@router.post("/recovery-codes")
async def renew_recovery_codes(view: CurrentView, form: Proof) -> Response:
    with proof_errors():
        codes = await view.services.two_factor.renew_recovery_codes(
            view.session.session, **form.model_dump(), client=client_address_of(view.request)
        )
    return _recovery_codes(view, codes)


@router.post("/disable")
async def disable(view: CurrentView, form: Proof) -> Response:
    with proof_errors():
        await view.services.two_factor.disable(
            view.session.session, **form.model_dump(), client=client_address_of(view.request)
        )
    return done(_("Two-step sign-in is off."), reload=True)


@confirmation.get("")
async def confirmation_dialog(view: CurrentView) -> Response:
    status = await view.services.two_factor.status(view.session.session)
    return view.fragment("console/two_factor/confirmation.html", needs_code=status.enabled)


@confirmation.post("", status_code=204)
async def confirm(view: CurrentView, form: Proof) -> None:
    token = view.request.cookies[cookie_name(view.request)]
    client = client_address_of(view.request)
    with proof_errors():
        await view.services.login.confirm(
            view.session.session, token, **form.model_dump(), client=client
        )


@contextmanager
def proof_errors() -> Iterator[None]:
    with errors_on("password", WrongPassword), errors_on("code", WrongCode):
        yield


def _recovery_codes(view: View, codes: list[str]) -> Response:
    return view.secret("console/two_factor/recovery_codes.html", codes=codes)
