"""Calls a custom tool with a signed request, for a turn or as a test."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID, uuid5

import orjson

from commerce_agent.application.ports.turns.shop_agent import EffectKey
from commerce_agent.application.ports.turns.tool_endpoints import ToolEndpoints, ToolResponse
from commerce_agent.application.services.custom_tools.tool_service import (
    AUTH_COLUMN,
    SECRET_COLUMN,
)
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.custom_tools.schema import check_arguments
from commerce_agent.domain.value_objects.custom_tool import CustomTool
from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import TenantId, new_id
from shared.security.crypto import KeyRing
from shared.security.signatures import standard_signature


def call_id_of(key: EffectKey) -> UUID:
    """Derive an idempotency key from a call's position in the journal."""
    return uuid5(key.turn_id, f"{key.step}.{key.call}")


@dataclass(frozen=True, slots=True)
class CustomToolCaller:
    uow: UnitOfWorkFactory
    keys: KeyRing
    endpoints: ToolEndpoints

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
            tenant, now = await uow.tenants.get(key.tenant_id), await uow.now()
            customer = await uow.customers.get(customer_id)
            is_test = await uow.conversations.is_test_customer(customer_id)
        context = {
            "test": is_test,
            "conversation_id": str(key.conversation_id),
            "customer": {"id": str(customer.id), "phone": customer.phone, "language": language},
        }
        return await self._post(tenant, tool, arguments, context, call_id=call_id, at=now)

    async def try_out(
        self, tenant_id: TenantId, tool_id: UUID, arguments: Mapping[str, Any]
    ) -> ToolResponse:
        """Make a test call without a customer. Raises `CustomToolNotFound`, `BadToolArguments`."""
        async with self.uow(tenant_id) as uow:
            tenant, now = await uow.tenants.get(tenant_id), await uow.now()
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
        body = orjson.dumps({**call, **context, "arguments": dict(arguments)})
        headers = self._headers(tenant, tool, body, str(call_id), at)
        timeout = timedelta(seconds=definition.timeout_seconds)
        return await self.endpoints.post(definition.url, headers, body, timeout=timeout)

    def _headers(
        self, tenant: Tenant, tool: CustomTool, body: bytes, call_id: str, at: datetime
    ) -> dict[str, str]:
        cipher, timestamp = self.keys.tenant(tenant.id, tenant.wrapped_key), int(at.timestamp())
        secrets = [
            cipher.open(each, row=tool.id, **SECRET_COLUMN) for each in tool.signing_ciphertexts(at)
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
            headers[name] = cipher.open(tool.auth_ciphertext, row=tool.id, **AUTH_COLUMN)
        return headers
