"""A shop that takes payments at a provider in memory, with its worker."""

from tests.support.commerce.payments.shop import payment_env as payment_env
