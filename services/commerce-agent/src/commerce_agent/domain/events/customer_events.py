"""Domain events of customers.

They name changed fields but hold no personal data, so erasure leaves no copies in the event stream.
"""

from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.events import DomainEvent


class CustomerCreated(DomainEvent):
    name = "customer.created"

    customer_id: CustomerId


class CustomerUpdated(DomainEvent):
    name = "customer.updated"

    customer_id: CustomerId
    fields: tuple[str, ...]


class CustomerForgotten(DomainEvent):
    """The customer's personal data was erased. Subscribers should delete their copies."""

    name = "customer.forgotten"

    customer_id: CustomerId


class CustomerOptedOut(DomainEvent):
    name = "customer.opted_out"

    customer_id: CustomerId


class CustomerOptedIn(DomainEvent):
    name = "customer.opted_in"

    customer_id: CustomerId
