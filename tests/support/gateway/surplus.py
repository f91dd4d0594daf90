"""Money that is left over with a ticket, as a provider's or a worker's step leaves it."""

from unittest.mock import patch


def surplus_gets_a_ticket():
    where = "commerce_agent.application.services.payments.escalations.is_staff_request"
    return patch(where, return_value=False)
