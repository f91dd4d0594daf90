"""The page for a shop's API keys."""

from datetime import timedelta
from typing import Annotated, Final, Literal
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.clock import utc_now

router = console_router("/console/settings/api-keys", Scope.ALL, fresh=True)

_SCOPES: Final = [scope for scope in Scope if scope not in (Scope.PLATFORM, Scope.ALL)]
_READ_SCOPES: Final = [scope for scope in _SCOPES if scope.endswith(":read")]


class KeyForm(FormModel):
    name: str = Field(min_length=1, max_length=limits.API_KEY_NAME)
    access: Literal["read", "all", "custom"] = "read"
    scopes: list[Scope] = []
    days: int | None = Field(default=None, ge=1, le=3650)


@router.get("")
async def api_keys_page(view: CurrentView) -> Response:
    keys = await view.services.authentication.api_keys.list(view.tenant_id)
    members = await view.services.staff.list(view.tenant_id)
    names = {key.id: key.name for key in keys} | {each.id: each.name for each in members}
    return await view.page("console/settings/api_keys.html", keys=keys[::-1], names=names)


@router.get("/new")
async def new_key_dialog(view: CurrentView) -> Response:
    return view.fragment("console/settings/api_key.html", scopes=_SCOPES)


@router.post("")
async def create_key(view: CurrentView, form: Annotated[KeyForm, Form()]) -> Response:
    presets: dict[str, list[str]] = {"read": list(_READ_SCOPES), "all": [Scope.ALL]}
    scopes = presets.get(form.access, form.scopes)
    if not scopes:
        raise FieldError("scopes", _("Choose at least one."))
    expires_at = utc_now() + timedelta(days=form.days) if form.days else None
    key, _row = await view.services.authentication.api_keys.issue(
        view.tenant_id, form.name, scopes, expires_at=expires_at, by=view.caller
    )
    return view.secret(
        "console/settings/secret.html",
        title=_("Your new API key"),
        secret=key,
        hint=_("Whoever has this key can use your shop without signing in."),
    )


@router.post("/{key_id}/revoke")
async def revoke_key(view: CurrentView, key_id: UUID) -> Response:
    await view.services.authentication.api_keys.revoke(view.tenant_id, str(key_id))
    view.services.authentication.clear_cache()
    return done(_("The key no longer works."))
