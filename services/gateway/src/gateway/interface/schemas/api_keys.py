"""Request and response schemas for API keys."""

from datetime import datetime
from uuid import UUID

from pydantic import AwareDatetime, Field

from gateway.interface.schemas.common import RequestBody, ResponseBody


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
    created_by: UUID | None = Field(
        default=None, description="The member or key whose loss of access revokes this key."
    )


class ApiKeyCreate(RequestBody):
    name: str = Field(min_length=1, max_length=80, description="Recorded as the actor of changes.")
    scopes: list[str] = Field(min_length=1, max_length=50, examples=[["orders:read"]])
    expires_at: AwareDatetime | None = None


class NewApiKeyResponse(ApiKeyResponse):
    key: str = Field(description="Shown only in this response.")
