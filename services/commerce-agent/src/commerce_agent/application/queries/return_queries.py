"""Read models of returns."""

from dataclasses import dataclass

from commerce_agent.domain.entities.order_return import Return


@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnOverview:
    """A return in a list, with the names of its order and customer."""

    order_return: Return
    order_number: str
    is_test: bool
    customer_name: str | None
