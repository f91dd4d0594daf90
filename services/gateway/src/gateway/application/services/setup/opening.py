"""The one-time set-up link, and the opening of the first shop through it."""

import hashlib
import re
import secrets
import string
import unicodedata
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import chain, count
from typing import Final

from commerce_agent.application.services.channels.channel_service import new_webhook_secret
from commerce_agent.application.services.channels.secrets import WEBHOOK_SECRET, ChannelSecrets
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.member import Member, normalize_email
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.deposits import ROUNDING_STEP
from commerce_agent.domain.value_objects.tenants.role import Role
from commerce_agent.domain.value_objects.text import line
from gateway.application.ports.auth import Accounts
from gateway.application.ports.setup import SetupStore
from gateway.application.services.auth.passwords import Passwords
from gateway.domain.entities.staff import check_password
from shared.channels.capabilities import ChannelKind
from shared.kernel import limits
from shared.kernel.clock import Clock
from shared.kernel.errors import NotFound
from shared.kernel.ids import ChannelId, TenantId, new_id
from shared.security.crypto import KeyRing

SETUP_PATH: Final = "/console/setup"
LINK_LIFETIME: Final = timedelta(days=7)
_TOKEN_LENGTH: Final = 32
"""Letters only, which chat apps and the log's redaction leave whole. 182 bits."""


@dataclass(frozen=True, slots=True)
class SetupLinks:
    """Issues set-up links. Each opens one shop."""

    store: SetupStore
    base_url: str

    async def issue(self) -> str:
        """Return the URL of a new link."""
        token = _new_token()
        await self.store.add_link(digest_of(token), LINK_LIFETIME)
        return self._url(token)

    async def issue_first(self, *, demo_slug: str | tuple[str, ...] | None = None) -> str | None:
        """Return a new link if the installation has no shop other than the demo's.

        Every start writes one to the log, so each replaces the last of its kind.
        """
        if await self.store.has_shop(besides=demo_slug):
            return None
        token = _new_token()
        await self.store.replace_link(digest_of(token), LINK_LIFETIME)
        return self._url(token)

    def _url(self, token: str) -> str:
        return f"{self.base_url.rstrip('/')}{SETUP_PATH}?token={token}"


def _new_token() -> str:
    return "".join(secrets.choice(string.ascii_letters) for _ in range(_TOKEN_LENGTH))


def digest_of(token: str) -> bytes:
    return hashlib.sha256(token.encode(errors="replace")).digest()


_MAX_SLUG_LENGTH = 30
"""Shorter than a UUID, which a URL would take for a shop's id."""


class SetupLinkInvalid(NotFound):
    code = "setup_link_invalid"
    message = "This set-up link has been used, has expired or was replaced by a newer one."


@dataclass(frozen=True, slots=True, kw_only=True)
class NewShop:
    shop_name: str
    owner_name: str
    email: str
    password: str = field(repr=False)
    timezone: str = "Asia/Jakarta"
    language: str = "id"
    currency: str = "IDR"


@dataclass(frozen=True, slots=True)
class ShopOpening:
    """Redeems set-up links."""

    store: SetupStore
    accounts: Accounts
    passwords: Passwords
    keys: KeyRing
    now: Clock

    async def check(self, token: str) -> None:
        """Raise `SetupLinkInvalid` unless the link can be used. Does not use it up."""
        if not await self.store.has_link(digest_of(token)):
            raise SetupLinkInvalid

    async def open(self, token: str, shop: NewShop) -> Tenant:
        """Create the shop with its owner and a test channel, and use up the link.

        Raises:
            SetupLinkInvalid: the link cannot be used.
            Invalid: a field is invalid; the link stays valid.
        """
        await self.check(token)
        tenant_id = TenantId(new_id())
        at = self.now()
        tenant = Tenant.create(
            tenant_id=tenant_id,
            slug=await self._free_slug(shop.shop_name),
            name=line(shop.shop_name, field="shop_name"),
            wrapped_key=self.keys.new_wrapped_key(tenant_id),
            currency=shop.currency,
            timezone=shop.timezone,
            language=shop.language,
            forgets_quiet_chats=True,
            at=at,
        )
        if tenant.currency == "IDR":
            tenant.start_rounding_deposits(ROUNDING_STEP)
        name = line(shop.owner_name, field="owner_name", max_length=limits.MEMBER_NAME)
        email = normalize_email(shop.email)
        hashed = await self.passwords.hash(check_password(shop.password))
        owner = Member.add(
            await self.accounts.ensure(email, hashed),
            tenant_id=tenant_id,
            name=name,
            email=email,
            role=Role.OWNER,
            password_hash=hashed,
            at=at,
        )
        if not await self.store.open_shop(digest_of(token), tenant, owner, self._simulator(tenant)):
            raise SetupLinkInvalid
        return tenant

    async def _free_slug(self, name: str) -> str:
        plain = unicodedata.normalize("NFKD", name).encode("ascii", "ignore").decode().lower()
        stem = "-".join(re.findall(r"[a-z0-9]+", plain))[:_MAX_SLUG_LENGTH].strip("-") or "toko"
        taken = await self.store.slugs_like(stem)
        slugs = chain([stem], (f"{stem}-{number}" for number in count(2)))
        return next(slug for slug in slugs if slug not in taken)

    def _simulator(self, tenant: Tenant) -> Channel:
        channel_id = ChannelId(new_id())
        secret = ChannelSecrets.of(tenant, self.keys).encrypt(
            new_webhook_secret(), column=WEBHOOK_SECRET, channel_id=channel_id
        )
        return Channel.create(
            channel_id=channel_id,
            tenant_id=tenant.id,
            kind=ChannelKind.SIMULATOR,
            name="Simulator",
            session="simulator",
            webhook_secret_ciphertext=secret,
            is_test=True,
            at=self.now(),
        )
