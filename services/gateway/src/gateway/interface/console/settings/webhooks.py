"""The pages for webhook endpoints and their deliveries."""

from datetime import timedelta
from typing import Annotated, Final, Literal
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.ports.webhooks import BadWebhookUrl, EndpointChanges, EndpointRow
from commerce_agent.domain.value_objects.event_names import EVENTS, SUBJECTS, UnknownEvent
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.clock import utc_now

URL: Final = "/console/settings/webhooks"
router = console_router(URL, Scope.WEBHOOKS_WRITE)

_REPLAY_WINDOW: Final = timedelta(days=7)


class EndpointForm(FormModel):
    url: str = Field(min_length=1, max_length=limits.URL)
    description: str = Field(default="", max_length=limits.WEBHOOK_DESCRIPTION)
    choice: Literal["all", "custom"] = "all"
    events: list[str] = []

    def chosen_events(self) -> list[str]:
        if self.choice == "all":
            return ["*"]
        if not self.events:
            raise FieldError("events", _("Choose at least one."))
        return self.events


@router.get("")
async def webhooks_page(view: CurrentView) -> Response:
    endpoints = await view.services.webhook_endpoints.list(view.tenant_id)
    return await view.page("console/settings/webhooks.html", endpoints=endpoints)


@router.get("/new")
async def new_endpoint_dialog(view: CurrentView) -> Response:
    return _endpoint_dialog(view, None)


@router.post("")
async def create_endpoint(view: CurrentView, form: Annotated[EndpointForm, Form()]) -> Response:
    with errors_on("url", BadWebhookUrl), errors_on("events", UnknownEvent):
        secret, _endpoint = await view.services.webhook_endpoints.create(
            view.tenant_id, url=form.url, events=form.chosen_events(), description=form.description
        )
    hint = _("The receiving program uses it to check that a webhook comes from your shop.")
    return secret_dialog(view, secret, hint)


@router.post("/deliveries/{delivery_id}/retry")
async def retry_delivery(view: CurrentView, delivery_id: UUID) -> Response:
    await view.services.webhook_deliveries.replay(view.tenant_id, delivery_id)
    return done(_("Sending again."))


@router.get("/{endpoint_id}")
async def endpoint_page(
    view: CurrentView, endpoint_id: UUID, failed: bool = False, cursor: str | None = None
) -> Response:
    endpoint = await view.services.webhook_endpoints.get(view.tenant_id, endpoint_id)
    deliveries = await view.services.webhook_deliveries.list(
        view.tenant_id,
        endpoint_id=endpoint_id,
        state="failed" if failed else None,
        limit=15,
        cursor=cursor,
    )
    return await view.page(
        "console/settings/webhook.html", endpoint=endpoint, deliveries=deliveries, failed=failed
    )


@router.get("/{endpoint_id}/edit")
async def endpoint_dialog(view: CurrentView, endpoint_id: UUID) -> Response:
    endpoint = await view.services.webhook_endpoints.get(view.tenant_id, endpoint_id)
    return _endpoint_dialog(view, endpoint)


@router.post("/{endpoint_id}")
async def update_endpoint(
    view: CurrentView, endpoint_id: UUID, form: Annotated[EndpointForm, Form()]
) -> Response:
    changes = EndpointChanges(
        url=form.url, description=form.description, events=form.chosen_events()
    )
    with errors_on("url", BadWebhookUrl), errors_on("events", UnknownEvent):
        await view.services.webhook_endpoints.change(view.tenant_id, endpoint_id, changes)
    return done(_("Saved"))


@router.post("/{endpoint_id}/switch")
async def switch_endpoint(view: CurrentView, endpoint_id: UUID, active: bool) -> Response:
    changes = EndpointChanges(active=active)
    await view.services.webhook_endpoints.change(view.tenant_id, endpoint_id, changes)
    return done(_("Saved"))


@router.post("/{endpoint_id}/secret")
async def rotate_secret(view: CurrentView, endpoint_id: UUID) -> Response:
    secret, _endpoint = await view.services.webhook_endpoints.rotate_secret(
        view.tenant_id, endpoint_id
    )
    return secret_dialog(view, secret, _("The old secret stays valid for one more day."))


@router.post("/{endpoint_id}/ping")
async def ping_endpoint(view: CurrentView, endpoint_id: UUID) -> Response:
    await view.services.webhook_endpoints.ping(view.tenant_id, endpoint_id)
    return done(_("The test is on its way."))


@router.post("/{endpoint_id}/retry")
async def retry_failed(view: CurrentView, endpoint_id: UUID) -> Response:
    count = await view.services.webhook_endpoints.replay_failed(
        view.tenant_id, endpoint_id, since=utc_now() - _REPLAY_WINDOW
    )
    return done(_("Deliveries being sent again: %(count)s", count=count))


@router.post("/{endpoint_id}/delete")
async def delete_endpoint(view: CurrentView, endpoint_id: UUID) -> Response:
    await view.services.webhook_endpoints.remove(view.tenant_id, endpoint_id)
    return done(_("Webhook deleted."), go_to=URL)


def _endpoint_dialog(view: CurrentView, endpoint: EndpointRow | None) -> Response:
    return view.fragment(
        "console/settings/webhook_form.html",
        endpoint=endpoint,
        groups=[f"{subject}.*" for subject in sorted(SUBJECTS)],
        events=sorted(EVENTS),
    )


def secret_dialog(view: CurrentView, secret: str, hint: str) -> Response:
    title = _("Signing secret")
    return view.secret("console/settings/secret.html", title=title, secret=secret, hint=hint)
