"""Customers who stop a shop's marketing messages in WhatsApp itself."""

from commerce_agent.application.services.inbound.result import IngestResult, ignored, stored_result
from commerce_agent.application.unit_of_work import UnitOfWork
from shared.channels.events import MarketingPreferenceEvent


async def apply_marketing_preference(
    uow: UnitOfWork, event: MarketingPreferenceEvent, addresses: tuple[str, ...]
) -> IngestResult:
    """Withdraw consent on a stop. Resuming only lifts Meta's block, and is no consent."""
    if event.allowed:
        return ignored("not_used")
    now = await uow.now()
    customers = await uow.customers.find_by_addresses(addresses)
    for customer in customers:
        customer.withdraw_marketing_consent(at=min(event.sent_at or now, now))
    return stored_result() if customers else ignored("unknown_address")
