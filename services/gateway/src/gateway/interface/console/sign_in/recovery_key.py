"""``/console/recovery-key``: the owner saves the key that opens the backups."""

from typing import Annotated

from fastapi import Form, Response

from gateway.application.services.auth.recovery_key import NoRecoveryKey
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done
from gateway.interface.console.routing import console_router
from gateway.interface.console.sign_in.two_factor import Proof, proof_errors
from gateway.interface.console.view import CurrentView
from gateway.interface.http.console_session import client_address_of
from gateway.interface.i18n.translations import _

router = console_router("/console/recovery-key", Scope.TENANT_WRITE, fresh=True)


@router.get("")
async def recovery_key_page(view: CurrentView) -> Response:
    if not await view.services.recovery_key.is_open(view.session.session):
        raise NoRecoveryKey
    status = await view.services.two_factor.status(view.session.session)
    response = await view.page("console/recovery_key/page.html", needs_code=status.enabled)
    response.headers["cache-control"] = "no-store"  # or Back would show the key again
    return response


@router.post("")
async def show_recovery_key(view: CurrentView, form: Proof) -> Response:
    client = client_address_of(view.request)
    with proof_errors():
        key = await view.services.recovery_key.show(
            view.session.session, **form.model_dump(), client=client
        )
    names = (f"backup_s3_{name}" for name in ("bucket", "prefix", "endpoint", "region"))
    place = [
        f"{name.upper()}={value}"
        for name in names
        if (value := getattr(view.services.settings.backups, name))
    ]
    return view.secret(
        "console/recovery_key/key.html",
        key=key,
        place=place,
        digest=view.services.recovery_key.digest.hex(),
    )


@router.post("/saved")
async def confirm_recovery_key(view: CurrentView, digest: Annotated[str, Form()]) -> Response:
    await view.services.recovery_key.confirm(view.session.session, digest)
    return done(_("The recovery key is not shown again."), go_to="/console/home")
