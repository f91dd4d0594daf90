"""Routes for channels, a shop's WhatsApp numbers. Secrets are shown only when created."""

from typing import Annotated

from fastapi import Depends, Response

from commerce_agent.application.queries.channel_queries import ChannelQueries, ChannelRow
from commerce_agent.application.services.channels.channel_service import ChannelService
from commerce_agent.domain.entities.channels.errors import ChannelNotFound
from gateway.application.public_urls import PublicAddresses
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.channels import (
    ChannelCreate,
    ChannelCreated,
    ChannelResponse,
    ChannelUpdate,
    NewSecret,
)
from gateway.interface.schemas.common import (
    Cursor,
    ExpectedVersion,
    Limit,
    PageOf,
    page_of,
    with_etag,
)
from shared.channels.capabilities import ChannelKind
from shared.kernel.ids import ChannelId, TenantId

router = tenant_router("/channels", tag="channels")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.CHANNELS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.CHANNELS_WRITE))]


@router.post("", status_code=201, responses=errors(409))
async def create_channel(
    body: ChannelCreate,
    tenant: Writer,
    channels: Service[ChannelService],
    rows: Service[ChannelQueries],
    addresses: Service[PublicAddresses],
    response: Response,
) -> ChannelCreated:
    """Create a channel for a WhatsApp number.

    Copy `webhook_url` and `webhook_secret` into WAHA's webhook settings; the secret is shown only
    once. For `whatsapp_cloud`, give Meta the `webhook_url` and your `verify_token`, then call
    `check`. Returns 409 `channel_name_taken` if the shop already uses the name.
    """
    fields = body.settings(body.model_dump(exclude={"kind"}))
    channel, secret = await channels.create(tenant, kind=ChannelKind(body.kind), **fields)
    row = await rows.get(tenant, channel.id)
    with_etag(response, row)
    response.headers["location"] = f"/v1/crm/tenants/{tenant}/channels/{channel.id}"
    return ChannelCreated(
        **vars(_to_response(row, tenant, addresses)),
        webhook_secret="" if body.app_secret else secret,
    )


@router.get("")
async def list_channels(
    tenant: Reader,
    rows: Service[ChannelQueries],
    addresses: Service[PublicAddresses],
    limit: Limit = 50,
    cursor: Cursor = None,
) -> PageOf[ChannelResponse]:
    """List the shop's channels, oldest first."""
    page = await rows.list(tenant, limit=limit, cursor=cursor)
    return page_of(page, lambda row: _to_response(row, tenant, addresses))


@router.get("/{channel_id}")
async def get_channel(
    channel_id: ChannelId,
    tenant: Reader,
    rows: Service[ChannelQueries],
    addresses: Service[PublicAddresses],
    response: Response,
) -> ChannelResponse:
    """Get a channel and its connection state."""
    row = await rows.get(tenant, channel_id)
    if row.deleted_at is not None:
        raise ChannelNotFound
    return _to_response(with_etag(response, row), tenant, addresses)


@router.patch("/{channel_id}", responses=errors(409, 412))
async def update_channel(
    channel_id: ChannelId,
    body: ChannelUpdate,
    tenant: Writer,
    channels: Service[ChannelService],
    rows: Service[ChannelQueries],
    addresses: Service[PublicAddresses],
    expected: ExpectedVersion,
    response: Response,
) -> ChannelResponse:
    """Update a channel's settings.

    `active: false` disables its webhook, and stops its session. Returns 409
    `channel_name_taken` if the shop already uses the name.

    A Cloud API number's `base_url` may end in a Graph API version, and changing it needs the
    `access_token` again. The `session` and `base_url` of a hosted number change only together with
    a new `api_key`.
    """
    changes = body.settings(body.changes())
    await channels.update(tenant, channel_id, **changes, expected_version=expected)
    return await get_channel(channel_id, tenant, rows, addresses, response)


@router.delete("/{channel_id}", status_code=204, responses=errors(412))
async def delete_channel(
    channel_id: ChannelId,
    tenant: Writer,
    channels: Service[ChannelService],
    expected: ExpectedVersion,
) -> None:
    """Delete a number. Its conversations stay, and a reply in them gets 409 `number_deleted`.

    Its WAHA session is unlinked and deleted, unless it also has another program's webhook. A
    simulator cannot be deleted.
    """
    await channels.delete(tenant, channel_id, expected_version=expected)


@router.post("/{channel_id}/rotate-secret")
async def rotate_channel_secret(
    channel_id: ChannelId,
    tenant: Writer,
    channels: Service[ChannelService],
    addresses: Service[PublicAddresses],
) -> NewSecret:
    """Rotate a channel's webhook secret.

    The previous secret is also accepted until you call `end-rotation`.
    """
    secret = await channels.rotate_secret(tenant, channel_id)
    return NewSecret(webhook_url=addresses.webhook(tenant, channel_id), webhook_secret=secret)


@router.post("/{channel_id}/end-rotation")
async def end_channel_secret_rotation(
    channel_id: ChannelId,
    tenant: Writer,
    channels: Service[ChannelService],
    rows: Service[ChannelQueries],
    addresses: Service[PublicAddresses],
    response: Response,
) -> ChannelResponse:
    """Stop accepting a channel's previous webhook secret."""
    await channels.end_rotation(tenant, channel_id)
    return await get_channel(channel_id, tenant, rows, addresses, response)


def _to_response(row: ChannelRow, tenant: TenantId, addresses: PublicAddresses) -> ChannelResponse:
    webhook_url = addresses.webhook(tenant, row.id, row.kind)
    return ChannelResponse.model_validate(row).model_copy(update={"webhook_url": webhook_url})
