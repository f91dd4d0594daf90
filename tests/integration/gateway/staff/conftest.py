"""Members who are added and sign in over HTTP."""

from tests.support.gateway.staff import api as api
