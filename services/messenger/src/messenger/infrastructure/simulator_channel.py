"""The simulator channel, which stores outgoing messages in ``simulator_messages``."""

from collections.abc import Collection
from datetime import datetime
from typing import Any

from sqlalchemy import text
from sqlalchemy.dialects.postgresql import insert

from messenger.domain import OutgoingMessage
from messenger.infrastructure.media import path_of
from shared.cache.port import Cache
from shared.channels.errors import SendUnknown
from shared.kernel.errors import Unavailable
from shared.kernel.ids import ChannelId, TenantId, new_id
from shared.kernel.json_codec import encode_json
from shared.persistence.database import Database
from shared.persistence.tables import simulator_messages
from shared.persistence.unit_of_work import Transaction

# For a broadcast's report, it is delivered at once, and read when the customer has written back.
_MARK_DELIVERED = text("UPDATE sends SET ack = 2 WHERE tenant_id = :tenant AND id = :send")
_MARK_READ = text(
    """
    WITH seen AS (
        UPDATE simulator_messages SET seen_at = platform_now()
        WHERE tenant_id = :tenant AND channel_id = :channel AND address = :address
          AND from_customer AND seen_at IS NULL
    )
    UPDATE sends SET ack = 3
    WHERE tenant_id = :tenant AND conversation_id = :conversation AND kind = 'broadcast'
      AND ack = 2 AND created_at < (
          SELECT max(received_at) FROM messages
          WHERE tenant_id = :tenant AND conversation_id = :conversation AND direction = 'in')
    """
)
_FIND = text(
    """
    SELECT native_id FROM simulator_messages
    WHERE tenant_id = :tenant AND channel_id = :channel AND native_id = :native_id
    """
)


class SimulatorChannel:
    """Sends to the simulated phone. Sending is idempotent by native id."""

    def __init__(
        self, database: Database, cache: Cache, tenant_id: TenantId, channel_id: ChannelId
    ) -> None:
        self.state = "working"
        self._database = database
        self._cache = cache
        self._tenant_id = tenant_id
        self._channel_id = channel_id

    async def ready(self) -> None:
        return None

    async def mark_read(self, send: OutgoingMessage) -> None:
        async with Transaction(self._database, self._tenant_id) as tx:
            chat = {"address": send.chat, "conversation": send.conversation_id}
            await tx.connection.execute(_MARK_READ, self._channel_params() | chat)
            await tx.commit()
        await self._publish(send, {"type": "changed"})

    async def typing(self, send: OutgoingMessage, *, on: bool) -> None:
        await self._publish(send, {"type": "typing", "on": on})

    async def reserve_id(self, send: OutgoingMessage) -> str | None:
        return f"SIM{new_id().hex.upper()}"

    async def send(self, send: OutgoingMessage, reserved_id: str | None) -> str | None:
        path_of(send)  # rejects a foreign file, as the real channels do
        native_id = reserved_id or f"SIM{send.id.hex.upper()}"
        row = {
            "tenant_id": self._tenant_id,
            "channel_id": self._channel_id,
            "native_id": native_id,
            "address": send.chat,
            "from_customer": False,
            "body": send.body,
            "content": dict(send.attachment or {}) | _choices(send),
        }
        try:
            async with Transaction(self._database, self._tenant_id) as tx:
                await tx.connection.execute(
                    insert(simulator_messages).values(row).on_conflict_do_nothing()
                )
                if send.is_broadcast:
                    key = {"tenant": self._tenant_id, "send": send.id}
                    await tx.connection.execute(_MARK_DELIVERED, key)
                await tx.commit()
        except Unavailable as error:
            raise SendUnknown("the database connection was lost during the commit") from error
        await self._publish(send, {"type": "changed"})
        return native_id

    async def leave_chat(self, send: OutgoingMessage) -> None:
        """Do nothing: a simulated number has no phone."""

    async def send_alert(self, chat: str, text: str) -> None:
        """Do nothing: members have no simulated phone."""

    async def find(
        self, send: OutgoingMessage, since: datetime, taken: Collection[str]
    ) -> str | None:
        native_id = send.reserved_id or f"SIM{send.id.hex.upper()}"
        async with Transaction(self._database, self._tenant_id) as tx:
            result = await tx.connection.execute(
                _FIND, self._channel_params() | {"native_id": native_id}
            )
            found: str | None = result.scalar_one_or_none()
        return found

    def _channel_params(self) -> dict[str, Any]:
        return {"tenant": self._tenant_id, "channel": self._channel_id}

    async def _publish(self, send: OutgoingMessage, message: dict[str, Any]) -> None:
        topic = f"chat:{self._tenant_id}:{self._channel_id}:{send.chat}"
        await self._cache.publish(topic, encode_json(message))


def _choices(send: OutgoingMessage) -> dict[str, Any]:
    return {"choices": send.choices.to_json()["options"]} if send.choices else {}
