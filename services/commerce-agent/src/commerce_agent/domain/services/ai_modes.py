"""The rules by which the modes of a number and a contact apply to their chat."""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.delivery.schedule import opening_hours
from commerce_agent.domain.value_objects.ai_mode import AiMode

STAFF_ACTIVE_FOR: Final = timedelta(minutes=15)
"""For this long after staff wrote in an assisted chat, the AI does not start to answer it."""


def chat_mode(channel: Channel, customer: Customer) -> AiMode | None:
    """Return the mode of a chat, or ``None`` if nobody has chosen one."""
    return customer.ai_mode or channel.ai_mode


def privacy_allows_reading(channel: Channel, customer: Customer) -> bool:
    """Check the number's and the contact's part of `may_reach_model`, which is the whole rule."""
    if channel.is_own(customer.addresses):
        return False
    return customer.ai_mode is not AiMode.PRIVATE and not channel.awaits_private_contacts


def has_mode(channel: Channel, customer: Customer | None) -> bool:
    """Check whether any choice of the owner may keep the AI from answering a chat."""
    mode = chat_mode(channel, customer) if customer else channel.ai_mode
    return mode is not None or channel.awaits_private_contacts


def may_demo_model_answer(channel: Channel) -> bool:
    """Check whether the offline model may answer. A simulated number reaches no real person."""
    return channel.ai_mode is None or channel.allows_demo_model or channel.capabilities.simulated


def has_simulated_owner(channel: Channel, customer: Customer) -> bool:
    """Check for the simulator's "I answer myself", the only chat that the offline model reads."""
    return channel.capabilities.simulated and customer.ai_mode is AiMode.ASSIST


def ai_answers_from(
    channel: Channel, customer: Customer, tenant: Tenant, *, has_demo_model: bool, at: datetime
) -> datetime | None:
    """Return ``at`` if the AI answers a chat now, else the time at which it starts, if it does."""
    mode = chat_mode(channel, customer)
    if mode is AiMode.ASSIST or not privacy_allows_reading(channel, customer):
        return None
    if has_demo_model and not may_demo_model_answer(channel):
        return None
    if mode is AiMode.AFTER_HOURS:
        return opening_hours(tenant.business_hours, tenant.profile.hours).next_closing(at)
    return at
