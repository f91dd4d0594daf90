"""Domain events of customers.

They name changed fields but hold no personal data, so erasure leaves no copies in the event stream.
"""

from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.events import DomainEvent


class CustomerEvent(DomainEvent):
    customer_id: CustomerId


class CustomerCreated(CustomerEvent):
    name = "customer.created"


class CustomerUpdated(CustomerEvent):
    name = "customer.updated"

    fields: tuple[str, ...]


class CustomerForgotten(CustomerEvent):
    """The customer's personal data was erased. Subscribers should delete their copies."""

    name = "customer.forgotten"


class CustomerOptedOut(CustomerEvent):
    name = "customer.opted_out"


class CustomerOptedIn(CustomerEvent):
    name = "customer.opted_in"
