"""Management of a shop's custom tools. They are stored with the tenant, which every turn reads."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final
from urllib.parse import urlsplit
from uuid import UUID

from commerce_agent.application.ports.turns.tool_endpoints import ToolEndpoints
from commerce_agent.application.ports.webhooks.secrets import ROTATION_OVERLAP
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.custom_tool import (
    BadToolAuth,
    BadToolUrl,
    CustomTool,
    ToolDefinition,
)
from shared.kernel.ids import TenantId, new_id
from shared.security.addresses import is_plain_url
from shared.security.crypto import KeyRing
from shared.security.signatures import new_standard_secret

SECRET_COLUMN: Final = {"table": "tenants", "column": "custom_tools.secret"}
AUTH_COLUMN: Final = {"table": "tenants", "column": "custom_tools.auth"}
_HEADER_VALUE: Final = re.compile(r"[!-~](?:[ -~]{0,1998}[!-~])?")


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
        tool_id, secret = new_id(), new_standard_secret()
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tool = CustomTool(
                id=tool_id,
                definition=definition,
                secret_ciphertext=self._seal_secret(tenant, tool_id, secret),
                auth_ciphertext=self._seal_auth(tenant, tool_id, definition, auth_value),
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
                auth = self._seal_auth(tenant, tool_id, definition, auth_value)
            tool = replace(tool, definition=definition, auth_ciphertext=auth)
            tenant.save_tool(tool, at=await uow.now())
            await uow.commit()
        return tool

    async def rotate_secret(self, tenant_id: TenantId, tool_id: UUID) -> tuple[str, CustomTool]:
        """Issue a new signing secret. Calls are signed with the old one too for a day."""
        secret = new_standard_secret()
        async with self.uow(tenant_id) as uow:
            tenant, now = await uow.tenants.get(tenant_id), await uow.now()
            tool = tenant.get_tool(tool_id)
            tool = replace(
                tool,
                secret_ciphertext=self._seal_secret(tenant, tool_id, secret),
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
        if reason := self.endpoints.refusal(url):
            raise BadToolUrl(reason)

    def _seal_secret(self, tenant: Tenant, tool_id: UUID, secret: str) -> bytes:
        cipher = self.keys.tenant(tenant.id, tenant.wrapped_key)
        return cipher.seal(secret, row=tool_id, **SECRET_COLUMN)

    def _seal_auth(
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
        return cipher.seal(value, row=tool_id, **AUTH_COLUMN)
