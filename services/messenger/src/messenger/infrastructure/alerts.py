"""The handler that sends an alert to a member's own phone, outside any conversation."""

from dataclasses import dataclass
from uuid import UUID

import structlog

from messenger.application.ports import Channels
from shared.alerts import MAX_ALERT_AGE
from shared.channels.errors import SendRefused, SendUnknown
from shared.kernel.ids import ChannelId
from shared.kernel.tasks import Claim
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class WhatsAppAlerts:
    """Handles ``alert.whatsapp`` tasks. An alert is sent at most once."""

    database: Database
    channels: Channels

    async def handle(self, claim: Claim) -> None:
        """Send the alert. Raises `NotSent`, which defers the task without counting an attempt."""
        # after a counted attempt, such as a crash, the alert may have gone out
        if claim.attempts == 0 and claim.age < MAX_ALERT_AGE:
            await self._send(claim)
        async with Transaction(self.database, claim.tenant_id) as tx:
            tx.finish_with_commit(claim)
            await tx.commit()

    async def _send(self, claim: Claim) -> None:
        channel_id = ChannelId(UUID(claim.payload["channel_id"]))
        channel = await self.channels.open(claim.tenant_id, channel_id)
        try:
            await channel.send_alert(claim.payload["chat"], claim.payload["text"])
        except (SendRefused, SendUnknown) as error:
            log.warning("alert_not_sent", code=error.code, tenant_id=str(claim.tenant_id))
