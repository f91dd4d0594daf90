"""Routes for a shop's connection to Moota, and Moota's webhook. Responses never include secrets."""

from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response
from pydantic import Field

from commerce_agent.application.ports.bank_feeds import WEBHOOK_PREFIX
from commerce_agent.application.services.bank_feeds.connection import BankFeedService
from commerce_agent.application.services.bank_feeds.webhook import FeedWebhook
from commerce_agent.domain.entities.bank_feeds.feed import BankFeed
from gateway.application.services.webhooks import BadSignature
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.fresh_caller import FRESH_CALLER
from gateway.interface.http.route_access import PUBLIC
from gateway.interface.schemas.common import RequestBody, ResponseBody, from_attributes
from shared.kernel import limits
from shared.kernel.ids import TenantId

_REFRESHES = "Moota is asked to read the bank when a transfer's proof comes, which needs points."


class BankFeedBody(RequestBody):
    """Omitted fields keep their values."""

    token: str | None = Field(
        default=None,
        max_length=limits.FEED_TOKEN,
        repr=False,
        description="Moota's API token, with the scope `api`. Required at first. Write-only.",
    )
    webhook_secret: str | None = Field(
        default=None,
        max_length=limits.SECRET,
        repr=False,
        description="The secret token of a webhook that you create in Moota yourself. Write-only.",
    )
    refreshes: bool | None = Field(default=None, description=f"{_REFRESHES} At first `true`.")


class FeedAccountResponse(ResponseBody):
    number: str
    is_active: bool = Field(description="The account is switched on in Moota.")
    read_at: datetime | None = Field(description="When Moota last read the bank.")


class BankFeedResponse(ResponseBody):
    provider: str = Field(examples=["moota"])
    accounts: list[FeedAccountResponse] = Field(description="The shop's accounts that Moota has.")
    refreshes: bool = Field(description=_REFRESHES)
    webhook_url: str
    is_webhook_registered: bool = Field(
        description="If false, create a webhook to `webhook_url` in Moota, and save its secret."
    )
    has_webhook_secret: bool = Field(description="Without one, every webhook is refused.")
    polled_at: datetime | None = Field(description="The last poll that succeeded.")
    problem: str | None = Field(description="The health problem, such as `feed_refused`.")

    @classmethod
    def of(cls, feed: BankFeed, webhook_url: str) -> BankFeedResponse:
        return from_attributes(
            cls,
            feed,
            provider="moota",
            accounts=[from_attributes(FeedAccountResponse, account) for account in feed.accounts],
            webhook_url=webhook_url,
            has_webhook_secret=feed.webhook_secret_ciphertext is not None,
        )


router = tenant_router("/bank-feed", tag="payments", dependencies=FRESH_CALLER)
webhook = APIRouter(include_in_schema=False, dependencies=PUBLIC)

Reader = Annotated[TenantId, Depends(PathTenant(Scope.PAYMENT_ACCOUNTS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.PAYMENT_ACCOUNTS_WRITE))]


@router.get("")
async def get_bank_feed(tenant: Reader, feeds: Service[BankFeedService]) -> BankFeedResponse:
    """Get the state of the connection to Moota. Returns 404 `bank_feed_not_found` without one.

    Its problem is `feed_refused` (the token), `feed_unreachable` (polls have failed for an hour),
    `feed_without_account`, `feed_stopped` (an account is off or unread for 6 hours, or the points
    are used up), `feed_unreadable_line` or `feed_bad_signature` (the last webhook, less than a day
    ago).
    """
    feed = await feeds.get(tenant)
    return BankFeedResponse.of(feed, feeds.webhook_url(feed))


@router.put("", responses=errors(503))
async def connect_bank_feed(
    body: BankFeedBody, tenant: Writer, caller: CurrentCaller, feeds: Service[BankFeedService]
) -> BankFeedResponse:
    """Connect Moota, or change the connection. Connecting switches on unique codes for transfers.

    A feed adds bank lines. Also needs the scope `bank:read`.
    Also needs the scope `payments:record`.

    Returns 422 `bank_feed_token_refused`, 422 `bad_bank_feed` if Moota has none of the shop's
    accounts, 503 `bank_feed_unavailable`, and 403 `confirmation_required` to a session.
    """
    caller.require(Scope.BANK_READ)
    caller.require(Scope.PAYMENTS_RECORD)
    caller.require_confirmation()
    feed = await feeds.connect(tenant, **body.model_dump())
    return BankFeedResponse.of(feed, feeds.webhook_url(feed))


@router.post("/poll", status_code=202, response_class=Response)
async def poll_bank_feed(tenant: Writer, feeds: Service[BankFeedService]) -> None:
    """Fetch Moota's lines now, in the background. `polled_at` changes when that is done."""
    await feeds.poll_now(tenant)


@router.delete("", status_code=204)
async def disconnect_bank_feed(tenant: Writer, feeds: Service[BankFeedService]) -> None:
    """Delete the token and the webhook. The bank lines and the unique codes stay."""
    await feeds.disconnect(tenant)


@webhook.post(WEBHOOK_PREFIX + "{tenant_id}/{feed_id}")
async def receive_moota_webhook(
    tenant_id: TenantId, feed_id: UUID, request: Request, webhooks: Service[FeedWebhook]
) -> dict[str, str]:
    """Take Moota's new lines. Unlike other webhooks, the body does not go to the inbox."""
    signature = request.headers.get("signature")
    if not await webhooks.receive(tenant_id, feed_id, await request.body(), signature):
        raise BadSignature
    return {"status": "queued"}
