"""Request and response schemas for tenants (shops)."""

from typing import Annotated, Any

from pydantic import Field

from commerce_agent.domain.entities.tenant import ShopProfile
from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel.ids import TenantId

Line = Annotated[str, Field(max_length=500)]
Paragraph = Annotated[str, Field(max_length=4000)]


class ProfileBody(RequestBody):
    """Facts about the shop that the AI may tell customers."""

    about: Paragraph = ""
    address: Line = ""
    hours: Line = ""
    persona: Paragraph = ""
    policies: list[Line] = Field(default=[], max_length=30)
    links: list[Line] = Field(default=[], max_length=20)

    def profile(self) -> ShopProfile:
        """Build the profile. Raises the validation errors of `ShopProfile`."""
        return ShopProfile(
            about=self.about,
            address=self.address,
            hours=self.hours,
            persona=self.persona,
            policies=tuple(self.policies),
            links=tuple(self.links),
        )


class ProfileUpdate(RequestBody):
    """Changes to the profile. Omitted fields keep their values; null or empty clears one."""

    about: Paragraph | None = None
    address: Line | None = None
    hours: Line | None = None
    persona: Paragraph | None = None
    policies: list[Line] | None = Field(default=None, max_length=30)
    links: list[Line] | None = Field(default=None, max_length=20)

    def changes(self) -> dict[str, Any]:
        empty = ShopProfile()
        return {name: value or getattr(empty, name) for name, value in super().changes().items()}


class TenantCreate(RequestBody):
    slug: str = Field(max_length=63, examples=["kopi-senja"])
    name: Line
    currency: str = Field(default="IDR", max_length=3)
    timezone: str = Field(default="Asia/Jakarta", max_length=64)
    language: str = Field(default="id", max_length=2)
    profile: ProfileBody = ProfileBody()
    llm_config_name: str = Field(default="offline", max_length=100)


class TenantUpdate(RequestBody):
    """Changes to a shop. Omitted fields keep their values."""

    name: Line | None = None
    timezone: str | None = Field(default=None, max_length=64)
    language: str | None = Field(default=None, max_length=2)
    profile: ProfileUpdate | None = None
    llm_config_name: str | None = Field(default=None, max_length=100)


class ProfileResponse(ResponseBody):
    about: str
    address: str
    hours: str
    persona: str
    policies: list[str]
    links: list[str]


class TenantResponse(ResponseBody):
    id: TenantId
    slug: str
    name: str
    status: str
    currency: str
    timezone: str
    language: str
    profile: ProfileResponse
    llm_config_name: str
    version: int
