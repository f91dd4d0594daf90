"""The rules by which the modes of a number and a contact apply to their chat."""

from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.value_objects.ai_mode import AiMode


def chat_mode(channel: Channel, customer: Customer) -> AiMode | None:
    """Return the mode of a chat, or ``None`` if nobody has chosen one."""
    return customer.ai_mode or channel.ai_mode


def may_model_read(channel: Channel, customer: Customer) -> bool:
    """Check whether the chat's messages and files may reach a model."""
    return customer.ai_mode is not AiMode.PRIVATE and not channel.awaits_private_contacts
