"""Download the image of a click-to-WhatsApp ad from Meta's servers."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final

import httpx2

from commerce_agent.application.ports.channels import FileGone
from commerce_agent.application.services.inbound.attachments import MAX_ATTACHMENT_BYTES
from commerce_agent.domain.entities.channels.channel import Channel
from shared.channels.capabilities import ChannelKind
from shared.kernel.errors import DomainError
from shared.security.outbound import open_client
from shared.waha.client import read_limited

_META_HOSTS: Final = (".fbcdn.net", ".cdninstagram.com", ".fbsbx.com", ".whatsapp.net")
_TIMEOUT: Final = timedelta(seconds=10)


@dataclass(frozen=True, slots=True)
class HttpAdImages:
    """HTTP implementation of `AdImages`. It sends no credentials.

    The customer's device supplies the URL, so only Meta or its configured stand-in is asked.
    """

    allow_hosts: Sequence[str] = ()

    async def fetch(self, channel: Channel, url: str) -> bytes:
        try:
            address = httpx2.URL(url)
            own = httpx2.URL(channel.base_url or "")
            is_meta = address.scheme == "https" and address.host.endswith(_META_HOSTS)
            is_stand_in = (
                channel.kind is ChannelKind.WHATSAPP_CLOUD and address.netloc == own.netloc
            )
            if not (is_meta or is_stand_in):
                raise FileGone
            async with (
                asyncio.timeout(_TIMEOUT.total_seconds()),
                open_client(self.allow_hosts, timeout=_TIMEOUT) as client,
                client.stream("GET", address) as response,
            ):
                return await read_limited(response.raise_for_status(), MAX_ATTACHMENT_BYTES)
        except (
            TimeoutError,
            ValueError,
            httpx2.HTTPError,
            httpx2.InvalidURL,
            DomainError,
        ) as error:
            raise FileGone from error
