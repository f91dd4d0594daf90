"""A dependency for the routes that grant access or decide where a shop's money goes."""

from datetime import timedelta
from typing import Final

from fastapi import Depends, Request


async def refresh_caller(request: Request) -> None:
    """Read the caller of a change from the database instead of the ten-second cache.

    Otherwise a caller whose access has just ended could grant new access, and a confirmation given
    to another gateway would be missed.
    """
    if request.method != "GET":
        state = request.scope["state"]
        state["caller"] = await state["reauthenticate"](timedelta(0))


FRESH_CALLER: Final = (Depends(refresh_caller),)
"""For a router's ``dependencies``, where it precedes the check of the scope."""
