"""Routes that test and register a Cloud API number at Meta."""

from typing import Annotated

from fastapi import Depends
from pydantic import Field

from commerce_agent.application.services.channels.cloud_numbers import CloudSetup
from gateway.crm.dependencies import PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel import limits
from shared.kernel.ids import ChannelId, TenantId

router = tenant_router("/channels", tag="channels")

Writer = Annotated[TenantId, Depends(PathTenant(Scope.CHANNELS_WRITE))]


class NumberRegistration(RequestBody):
    pin: str = Field(
        max_length=limits.PIN, description="Six digits: the two-step verification PIN."
    )


class NumberCheckResponse(ResponseBody):
    phone: str | None
    verified_name: str | None
    problem: str | None = Field(description="`null` if the number can send and receive.")
    detail: str | None = Field(description="Meta's explanation of the problem.")


@router.post("/{channel_id}/check", responses=errors(409))
async def check_cloud_number(
    channel_id: ChannelId, tenant: Writer, setup: Service[CloudSetup]
) -> NumberCheckResponse:
    """Test a Cloud API number's token, ids and app secret at Meta.

    It also subscribes the app to the account's events, and updates the channel's `state`. Returns
    409 `not_cloud_number` for another kind of channel.

    `problem` is null if the check passes. `token_refused` and `permission_missing` mean that the
    token has expired or may not use this account. `wrong_number_id`, `wrong_account_id` and
    `wrong_app_secret` name a wrong setting. For `number_not_registered`, call `register`. With
    `billing_problem` or `account_restricted`, Meta says that the number cannot send. The check also
    reads the number's messaging limit.
    """
    return NumberCheckResponse.model_validate(await setup.check(tenant, channel_id))


@router.post("/{channel_id}/register", responses=errors(409))
async def register_cloud_number(
    channel_id: ChannelId, body: NumberRegistration, tenant: Writer, setup: Service[CloudSetup]
) -> NumberCheckResponse:
    """Register a number for the Cloud API, and test it.

    Needed once, if `check` reports `number_not_registered`. Returns 422 `meta_refused` for a wrong
    PIN.
    """
    return NumberCheckResponse.model_validate(await setup.register(tenant, channel_id, body.pin))
