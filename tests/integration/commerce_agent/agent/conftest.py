"""A coffee shop with the real agent over the real database; a test chooses only the model."""

from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
