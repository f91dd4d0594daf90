"""The conditions under which a customer waits for staff, for open work and for the messenger."""

NEEDS_PERSON_SQL = (
    "status = 'open' and (attention is not null or coalesce(waiting_since, first_unanswered_at)"
    " is not null and (owner <> 'ai' or trouble is not null))"
)
"""The chat needs attention, or the customer waits and the AI will not or cannot answer.

A partial index has this condition.
"""

HAS_REPLY_TARGET_SQL = (
    "status = 'open' and promised_at is not null"
    " and promised_at >= coalesce(attended_at, promised_at)"
)
"""The customer waits for an answer that the AI promised. A partial index has this condition.

A promise from before ``attended_at`` counts as kept.
"""

HAS_WAITING_DEAL = "status in ('draft', 'confirmed') and (deal ->> 'status') = 'waiting'"
HAS_WAITING_REQUEST = (
    "requested is not null and coalesce(requested ->> 'status', 'waiting') = 'waiting'"
)
AWAITS_APPROVAL = "status = 'draft' and approval_requested_at is not null"
CUSTOMER_AWAITS_DECISION = f"({HAS_WAITING_DEAL}) or ({HAS_WAITING_REQUEST}) or ({AWAITS_APPROVAL})"
