"""A clothes shop's chat with the real agent and a scripted model."""

from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.exchange_chat import shop_chat as shop_chat
from tests.support.commerce.exchange_chat import staff as staff
