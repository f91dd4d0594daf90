"""Queue tasks for alerts: turning a shop's new events into alerts, and sending each one."""

from dataclasses import dataclass
from typing import Final
from uuid import UUID

from commerce_agent.domain.value_objects.alert import AlertKind
from commerce_agent.domain.value_objects.ids import UserId
from shared.channels.attention import Attention
from shared.messaging.port import Claim, Queue, Task

DISPATCH_ALERTS_TASK: Final = "alert.dispatch"
SEND_ALERT_TASK: Final = "alert.send"


def dispatch_alerts_task() -> Task:
    return Task(queue=Queue.CRM_TASKS, kind=DISPATCH_ALERTS_TASK, key="events")


@dataclass(frozen=True, slots=True, kw_only=True)
class Alert:
    """One alert for one device. It holds ids only; the text is written when it is sent."""

    kind: AlertKind | None
    """``None`` for a test."""
    subject_id: UUID
    """The conversation, order or channel."""
    member_id: UserId
    device_id: UUID | None
    """``None`` for the member's WhatsApp number."""
    actor: str = ""
    reason: Attention | None = None
    """Why a chat needs a person, unless it was handed over."""

    def task(self, event_id: UUID) -> Task:
        payload = {
            "kind": self.kind,
            "subject_id": str(self.subject_id),
            "member_id": str(self.member_id),
            "device_id": self.device_id and str(self.device_id),
            "actor": self.actor,
            "reason": self.reason,
        }
        key = f"{event_id} {self.device_id or self.member_id}"
        return Task(queue=Queue.CRM_TASKS, kind=SEND_ALERT_TASK, key=key, payload=payload)

    @classmethod
    def of(cls, claim: Claim) -> "Alert":
        payload = claim.payload
        return cls(
            kind=AlertKind(payload["kind"]) if payload["kind"] else None,
            subject_id=UUID(payload["subject_id"]),
            member_id=UserId(UUID(payload["member_id"])),
            device_id=UUID(payload["device_id"]) if payload["device_id"] else None,
            actor=payload["actor"],
            reason=Attention(payload["reason"]) if payload.get("reason") else None,
        )
