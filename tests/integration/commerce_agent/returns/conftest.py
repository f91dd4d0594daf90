"""A clothes shop whose parcels come back. The audit runs after each test."""

from tests.support.commerce.payments.methods import shop as shop
from tests.support.commerce.payments.shop import payment_env as payment_env
from tests.support.commerce.returns import boutique as boutique
from tests.support.commerce.returns import said as said
