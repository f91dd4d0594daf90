from tests.support.gateway.activity import erring as erring
from tests.support.gateway.console import owner as owner
