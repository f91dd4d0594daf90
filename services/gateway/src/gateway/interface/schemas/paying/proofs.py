"""Request and response schemas for payment proofs."""

from datetime import datetime

from pydantic import Field

from commerce_agent.application.queries.payment_checks import ProofOverview
from commerce_agent.domain.entities.payment_proof import ProofStatus
from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from gateway.interface.schemas.common import RequestBody, ResponseBody


class ProofRejection(RequestBody):
    reason: str = Field(min_length=1, max_length=200, description="The customer reads this.")


class PaymentProofResponse(ResponseBody):
    id: MessageId = Field(description="The id of the chat message that carried the file.")
    order_id: OrderId
    status: ProofStatus
    mimetype: str
    also_sent_for: list[OrderId] = Field(
        default=[], description="Other orders for which the same file was sent."
    )
    decided_by: str
    decided_at: datetime | None
    reason: str
    created_at: datetime

    @classmethod
    def of(cls, overview: ProofOverview) -> "PaymentProofResponse":
        others = {"also_sent_for": list(overview.also_sent_for)}
        return cls.model_validate(overview.proof).model_copy(update=others)
