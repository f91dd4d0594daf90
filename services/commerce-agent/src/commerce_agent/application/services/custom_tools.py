"""A shop's custom tools: managing them, and calling one with a signed request.

They are stored with the tenant, which every turn reads.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Any, Final
from urllib.parse import urlsplit
from uuid import UUID, uuid5

from commerce_agent.application.ports.custom_tools import ToolEndpoints, ToolResponse
from commerce_agent.application.ports.turns.shop_agent import EffectKey
from commerce_agent.application.ports.webhooks import ROTATION_OVERLAP
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.custom_tools import check_arguments
from commerce_agent.domain.value_objects.custom_tool import (
    BadToolAuth,
    BadToolUrl,
    CustomTool,
    ToolDefinition,
)
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.health.service_calls import (
    UNWATCHED,
    OutsideService,
    ServiceCall,
    ServiceWatch,
    cause_of_status,
)
from shared.kernel import limits
from shared.kernel.ids import TenantId, new_id
from shared.kernel.json_codec import encode_json
from shared.security.addresses import is_plain_url
from shared.security.crypto import KeyRing
from shared.security.signatures import new_standard_secret, standard_signature

SECRET_COLUMN: Final = {"table": "tenants", "column": "custom_tools.secret"}
AUTH_COLUMN: Final = {"table": "tenants", "column": "custom_tools.auth"}
_HEADER_VALUE: Final = re.compile(rf"[!-~](?:[ -~]{{0,{limits.TOOL_CREDENTIAL - 2}}}[!-~])?")


@dataclass(frozen=True, slots=True)
class CustomToolService:
    uow: UnitOfWorkFactory
    keys: KeyRing
    endpoints: ToolEndpoints

    async def list(self, tenant_id: TenantId) -> Sequence[CustomTool]:
        async with self.uow(tenant_id) as uow:
            return (await uow.tenants.get(tenant_id)).custom_tools

    async def get(self, tenant_id: TenantId, tool_id: UUID) -> CustomTool:
        async with self.uow(tenant_id) as uow:
            return (await uow.tenants.get(tenant_id)).get_tool(tool_id)

    async def create(
        self, tenant_id: TenantId, definition: ToolDefinition, *, auth_value: str | None = None
    ) -> tuple[str, CustomTool]:
        """Add a tool. Returns it with its signing secret, which cannot be read again.

        Raises:
            BadToolUrl, BadToolAuth, ToolNameTaken, TooManyTools: nothing is changed.
        """
        self._check_url(definition.url)
        tool_id = new_id()
        secret = new_standard_secret()
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tool = CustomTool(
                id=tool_id,
                definition=definition,
                secret_ciphertext=self._encrypt_secret(tenant, tool_id, secret),
                auth_ciphertext=self._encrypt_auth(tenant, tool_id, definition, auth_value),
            )
            tenant.save_tool(tool, at=await uow.now())
            await uow.commit()
        return secret, tool

    async def update(
        self,
        tenant_id: TenantId,
        tool_id: UUID,
        definition: ToolDefinition,
        *,
        auth_value: str | None = None,
    ) -> CustomTool:
        """Replace a tool's definition.

        Without ``auth_value`` the saved one is kept, but only for the same host: otherwise anyone
        who may edit the tool could have it sent to them.
        """
        self._check_url(definition.url)
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tool = tenant.get_tool(tool_id)
            auth = tool.auth_ciphertext
            is_same_host = urlsplit(definition.url)[:2] == urlsplit(tool.definition.url)[:2]
            if auth_value or not (auth and definition.auth_header and is_same_host):
                auth = self._encrypt_auth(tenant, tool_id, definition, auth_value)
            tool = replace(tool, definition=definition, auth_ciphertext=auth)
            tenant.save_tool(tool, at=await uow.now())
            await uow.commit()
        return tool

    async def rotate_secret(self, tenant_id: TenantId, tool_id: UUID) -> tuple[str, CustomTool]:
        """Issue a new signing secret. Calls are signed with the old one too for a day."""
        secret = new_standard_secret()
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            now = await uow.now()
            tool = tenant.get_tool(tool_id)
            tool = replace(
                tool,
                secret_ciphertext=self._encrypt_secret(tenant, tool_id, secret),
                previous_secret_ciphertext=tool.secret_ciphertext,
                previous_valid_until=now + ROTATION_OVERLAP,
            )
            tenant.save_tool(tool, at=now)
            await uow.commit()
        return secret, tool

    async def delete(self, tenant_id: TenantId, tool_id: UUID) -> None:
        async with self.uow(tenant_id) as uow:
            (await uow.tenants.get(tenant_id)).remove_tool(tool_id, at=await uow.now())
            await uow.commit()

    def _check_url(self, url: str) -> None:
        if not is_plain_url(url):
            raise BadToolUrl
        if reason := self.endpoints.rejection_reason(url):
            raise BadToolUrl(reason)

    def _encrypt_secret(self, tenant: Tenant, tool_id: UUID, secret: str) -> bytes:
        cipher = self.keys.tenant(tenant.id, tenant.wrapped_key)
        return cipher.encrypt(secret, row=tool_id, **SECRET_COLUMN)

    def _encrypt_auth(
        self, tenant: Tenant, tool_id: UUID, definition: ToolDefinition, value: str | None
    ) -> bytes | None:
        if definition.auth_header is None:
            if value:
                raise BadToolAuth("the header's value needs a header name")
            return None
        if not value:
            raise BadToolAuth("enter the header's value; a new host needs it again")
        if not _HEADER_VALUE.fullmatch(value):
            raise BadToolAuth("the header's value must be one line of ASCII text")
        cipher = self.keys.tenant(tenant.id, tenant.wrapped_key)
        return cipher.encrypt(value, row=tool_id, **AUTH_COLUMN)


def call_id_of(key: EffectKey) -> UUID:
    """Derive an idempotency key from a call's position in the journal."""
    return uuid5(key.turn_id, f"{key.step}.{key.call}")


@dataclass(frozen=True, slots=True)
class CustomToolCaller:
    uow: UnitOfWorkFactory
    keys: KeyRing
    endpoints: ToolEndpoints
    watch: ServiceWatch = UNWATCHED

    async def call(
        self,
        tool: CustomTool,
        arguments: Mapping[str, Any],
        *,
        customer_id: CustomerId,
        language: str,
        key: EffectKey,
        call_id: UUID,
    ) -> ToolResponse:
        """Call a tool in a turn. The caller has journaled the request and journals the result.

        ``call_id`` is the idempotency key. A resumed turn must pass the same one.

        Raises:
            BadToolArguments, Fenced, EffectAlreadyApplied: nothing was sent.
        """
        async with self.uow(key.tenant_id, key) as uow:
            tenant = await uow.tenants.get(key.tenant_id)
            now = await uow.now()
            customer = await uow.customers.get(customer_id)
            is_test = await uow.conversations.is_test_customer(customer_id)
        context = {
            "test": is_test,
            "conversation_id": str(key.conversation_id),
            "customer": {"id": str(customer.id), "phone": customer.phone, "language": language},
        }
        response = await self._post(tenant, tool, arguments, context, call_id=call_id, at=now)

        name = tool.definition.name
        call = ServiceCall(tenant.id, OutsideService.CUSTOM_TOOL, subject_id=tool.id, name=name)
        if response.is_outage:
            await self.watch.record(call, cause_of_status(response.status))
        else:
            await self.watch.clear(call)
        return response

    async def try_out(
        self, tenant_id: TenantId, tool_id: UUID, arguments: Mapping[str, Any]
    ) -> ToolResponse:
        """Make a test call without a customer. Raises `CustomToolNotFound`, `BadToolArguments`."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            now = await uow.now()
        context = {"test": True, "conversation_id": None, "customer": None}
        tool = tenant.get_tool(tool_id)
        return await self._post(tenant, tool, arguments, context, call_id=new_id(), at=now)

    async def _post(
        self,
        tenant: Tenant,
        tool: CustomTool,
        arguments: Mapping[str, Any],
        context: Mapping[str, Any],
        *,
        call_id: UUID,
        at: datetime,
    ) -> ToolResponse:
        definition = tool.definition
        check_arguments(definition.parameters, arguments)
        call = {"id": str(call_id), "tool": definition.name, "tenant_id": str(tenant.id)}
        body = encode_json({**call, **context, "arguments": dict(arguments)})
        headers = self._headers(tenant, tool, body, str(call_id), at)
        timeout = timedelta(seconds=definition.timeout_seconds)
        return await self.endpoints.post(definition.url, headers, body, timeout=timeout)

    def _headers(
        self, tenant: Tenant, tool: CustomTool, body: bytes, call_id: str, at: datetime
    ) -> dict[str, str]:
        cipher = self.keys.tenant(tenant.id, tenant.wrapped_key)
        timestamp = int(at.timestamp())
        secrets = [
            cipher.decrypt(each, row=tool.id, **SECRET_COLUMN)
            for each in tool.signing_ciphertexts(at)
        ]
        headers = {
            "content-type": "application/json",
            "user-agent": "ai-platform",
            "idempotency-key": call_id,
            "webhook-id": call_id,
            "webhook-timestamp": str(timestamp),
            "webhook-signature": standard_signature(
                secrets, message_id=call_id, timestamp=timestamp, body=body
            ),
        }
        if (name := tool.definition.auth_header) and tool.auth_ciphertext:
            headers[name] = cipher.decrypt(tool.auth_ciphertext, row=tool.id, **AUTH_COLUMN)
        return headers
