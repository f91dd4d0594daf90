"""Id types of the commerce context. Ids shared with other contexts are in the kernel."""

from typing import NewType
from uuid import UUID

CustomerId = NewType("CustomerId", UUID)
MessageId = NewType("MessageId", UUID)
TurnId = NewType("TurnId", UUID)
ReplyId = NewType("ReplyId", UUID)
ProductId = NewType("ProductId", UUID)
VoucherId = NewType("VoucherId", UUID)
PriceListId = NewType("PriceListId", UUID)
VariantId = NewType("VariantId", UUID)
ProposalId = NewType("ProposalId", UUID)
OrderId = NewType("OrderId", UUID)
LineId = NewType("LineId", UUID)
PaymentId = NewType("PaymentId", UUID)
RefundId = NewType("RefundId", UUID)
ShipmentId = NewType("ShipmentId", UUID)
TicketId = NewType("TicketId", UUID)
PaymentAccountId = NewType("PaymentAccountId", UUID)
MoneyAccountId = NewType("MoneyAccountId", UUID)
CourierPayoutId = NewType("CourierPayoutId", UUID)
BoardId = NewType("BoardId", UUID)
TicketTemplateId = NewType("TicketTemplateId", UUID)
UserId = NewType("UserId", UUID)
NoteId = NewType("NoteId", UUID)
LabelId = NewType("LabelId", UUID)
QuickReplyId = NewType("QuickReplyId", UUID)
KnowledgeId = NewType("KnowledgeId", UUID)
QuestionId = NewType("QuestionId", UUID)
WhatsAppTemplateId = NewType("WhatsAppTemplateId", UUID)
FollowUpId = NewType("FollowUpId", UUID)
BroadcastId = NewType("BroadcastId", UUID)
ReturnId = NewType("ReturnId", UUID)

CUSTOM_PRODUCT = ProductId(UUID(int=0))
"""The product id of every custom order line. No product has it."""

WALK_IN = CustomerId(UUID("00000000-0000-4000-8000-000000000001"))
"""In every shop, the customer of the counter sales that name nobody."""
