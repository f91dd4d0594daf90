"""Download chat attachments from the Cloud API by their media id."""

import re
from dataclasses import dataclass
from typing import Final

from commerce_agent.application.ports.channels.files import FileGone, FileReference
from commerce_agent.application.services.inbound.attachments import MAX_ATTACHMENT_BYTES
from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.infrastructure.whatsapp_cloud.graph_clients import GraphClients
from shared.channels.json_fields import number
from shared.whatsapp_cloud.errors import MetaRefused, MetaUnavailable, Remedy
from shared.whatsapp_cloud.graph import GraphClient

_MEDIA_ID: Final = re.compile(r"[0-9A-Za-z_-]{1,128}")


@dataclass(frozen=True, slots=True)
class CloudChannelFiles:
    """A `ChannelFiles` for Cloud API numbers."""

    clients: GraphClients

    async def fetch(self, tenant: Tenant, channel: Channel, wanted: FileReference) -> bytes:
        if wanted.path is None or not _MEDIA_ID.fullmatch(wanted.path):
            raise FileGone
        async with self.clients.open(tenant, channel) as graph:
            try:
                return await _download(graph, wanted.path)
            except MetaRefused as refusal:
                if refusal.failure.remedy is Remedy.HOLD:  # the shop may still renew its token
                    raise MetaUnavailable(refusal.failure) from refusal
                raise FileGone from refusal


async def _download(graph: GraphClient, media_id: str) -> bytes:
    """Ask for a fresh URL on each attempt, because one is valid for five minutes only."""
    params = {"phone_number_id": graph.account.phone_number_id}
    media = await graph.request("GET", media_id, params=params)
    if (number(media.get("file_size")) or 0) > MAX_ATTACHMENT_BYTES:
        raise FileGone
    return await graph.download(str(media.get("url")), max_bytes=MAX_ATTACHMENT_BYTES)
