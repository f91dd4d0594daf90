"""Idempotency keys of the console: a change that is sent again acts once.

The keys share the REST API's store. Unlike there, a refusal releases the key, so that the corrected
form can use it, and a server failure keeps it, because the change may have been made.
"""

import hashlib
import hmac
from contextlib import suppress
from typing import Final

from fastapi import Request, Response
from starlette.datastructures import UploadFile

from gateway.application.ports.idempotency import (
    IdempotencyKeyReused,
    IdempotentRequest,
    OutcomeUnknown,
    RequestInProgress,
    StoredResponse,
)
from gateway.crm.dependencies import get_container
from gateway.interface.errors import HandledError
from gateway.interface.http.api_route import Handler
from gateway.interface.http.console_session import ConsoleSession
from shared.kernel.errors import Conflict, Unavailable

_UNKNOWN: Final = StoredResponse(status=500, body=b"")


class FormInProgress(Conflict):
    code = "form_in_progress"
    message = "This is still being saved. Try again in a moment."


class FormAlreadySaved(Conflict):
    code = "form_already_saved"
    message = "Your first attempt was saved, without your later changes. Check it first."


class FormOutcomeUnknown(Conflict):
    code = "form_outcome_unknown"
    message = "This was interrupted and may have gone through. Check before you send it again."


async def handle_once(
    request: Request, session: ConsoleSession, handle: Handler, *, refusal: type[Exception]
) -> Response:
    """Handle a request, or replay the response to an earlier one with the same key.

    ``refusal`` is a further error that means that nothing has changed.

    Raises `FormInProgress`, `FormAlreadySaved`, `FormOutcomeUnknown`.
    """
    key = request.headers.get("idempotency-key")
    if not key or request.method in ("GET", "HEAD"):
        return await handle(request)
    store = get_container(request).idempotency
    attempt = await _idempotent_request(request, session, key.encode())
    try:
        stored = await store.begin(attempt)
    except RequestInProgress as error:
        raise FormInProgress from error
    except IdempotencyKeyReused as error:
        raise FormAlreadySaved from error
    except OutcomeUnknown as error:
        raise FormOutcomeUnknown from error
    if stored == _UNKNOWN:
        raise FormOutcomeUnknown
    if stored:
        return Response(stored.body, stored.status, stored.headers)
    # If the store is down, the key stays claimed, and a retry is told that the outcome is unknown.
    try:
        response = await handle(request)
    except Exception as error:
        is_refusal = isinstance(error, HandledError | refusal)
        with suppress(Unavailable):
            if is_refusal and not isinstance(error, Unavailable):
                await store.forget(attempt)
            else:
                await store.finish(attempt, _UNKNOWN)
        raise
    headers = {name: value for name, value in response.headers.items() if name != "set-cookie"}
    stored = StoredResponse(status=response.status_code, body=bytes(response.body), headers=headers)
    is_secret = headers.get("cache-control") == "no-store"
    with suppress(Unavailable):
        await store.finish(attempt, _UNKNOWN if is_secret else stored)
    return response


async def _idempotent_request(
    request: Request, session: ConsoleSession, key: bytes
) -> IdempotentRequest:
    """A form may hold a password, so the fingerprint is keyed, and the key is stored hashed."""
    address = (request.method, request.url.path, request.url.query)
    content = hmac.new(key, repr((address, request.headers.get("x-caption"))).encode(), "sha256")
    if request.headers.get("content-type", "").startswith("multipart/"):
        # The raw body differs each time, because the browser chooses a new boundary.
        for name, value in (await request.form()).multi_items():
            part = (value.filename, value.size) if isinstance(value, UploadFile) else value
            content.update(repr((name, part)).encode())
    else:
        content.update(await request.body())
    return IdempotentRequest(
        holder=session.tenant_id,
        tenant_id=session.tenant_id,
        route="console",
        key=f"{session.session.user_id} {hashlib.sha256(key).hexdigest()}",
        fingerprint=content.digest(),
    )
