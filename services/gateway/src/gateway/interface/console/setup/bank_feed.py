"""``/console/settings/bank-feed``: the connection to Moota."""

from typing import Annotated

from fastapi import Form, Response
from pydantic import Field

from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import errors_by_field
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.health.problems import Problem
from shared.kernel import limits

router = console_router("/console/settings/bank-feed", Scope.PAYMENT_ACCOUNTS_WRITE, fresh=True)


class FeedForm(FormModel):
    token: str = Field(default="", max_length=limits.FEED_TOKEN, repr=False)
    webhook_secret: str = Field(default="", max_length=limits.SECRET, repr=False)
    refreshes: bool = False


@router.get("")
async def feed_page(view: CurrentView) -> Response:
    feeds = view.services.bank_feeds
    feed = await feeds.find(view.tenant_id)
    settings = await view.services.payment_settings.get(view.tenant_id)
    return await view.page(
        "console/setup/bank_feed.html",
        feed=feed,
        problem=Problem(feed.problem) if feed and feed.problem else None,
        webhook_url=feeds.webhook_url(feed) if feed else None,
        is_reachable=feeds.is_reachable,
        settings=settings,
    )


@router.post("")
async def connect_feed(view: CurrentView, form: Annotated[FeedForm, Form()]) -> Response:
    view.require(Scope.BANK_READ)
    view.require(Scope.PAYMENTS_RECORD)
    view.caller.require_confirmation()
    with errors_by_field():
        await view.services.bank_feeds.connect(
            view.tenant_id,
            token=form.token or None,
            webhook_secret=form.webhook_secret or None,
            refreshes=form.refreshes,
        )
    return done(_("Moota is connected."), reload=True)


@router.post("/poll")
async def poll_feed(view: CurrentView) -> Response:
    await view.services.bank_feeds.poll_now(view.tenant_id)
    return done(_("Fetching new lines from Moota."))


@router.post("/disconnect")
async def disconnect_feed(view: CurrentView) -> Response:
    await view.services.bank_feeds.disconnect(view.tenant_id)
    return done(_("Moota is disconnected."), reload=True)
