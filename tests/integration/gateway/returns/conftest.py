"""A clothes shop, and its members in the console."""

from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.returns import dresses as dresses
