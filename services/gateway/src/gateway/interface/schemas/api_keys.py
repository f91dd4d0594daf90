"""Response schema for API keys."""

from datetime import datetime
from uuid import UUID

from pydantic import Field

from gateway.interface.schemas.common import ResponseBody


class ApiKeyResponse(ResponseBody):
    id: UUID
    name: str
    prefix: str = Field(description="The part of the key after `aip_`. The rest is not stored.")
    scopes: list[str]
    active: bool = Field(description="Neither revoked nor expired.")
    created_at: datetime
    last_used_at: datetime | None
    expires_at: datetime | None
    revoked_at: datetime | None
