"""The response header that gives a console confirmation its Undo button."""

from fastapi import Request, Response

from gateway.crm.dependencies import get_container
from gateway.interface.http.api_route import Handler
from gateway.interface.http.console_session import ConsoleSession
from shared.kernel.audit_actor import current_actor


async def offer_undo(request: Request, *, session: ConsoleSession, handle: Handler) -> Response:
    """Give the confirmation of a request an Undo button, if it has taken a step that has one."""
    response = await handle(request)
    activity_id = current_actor().request_id
    activity = get_container(request).activity_queries
    is_confirmation = response.headers.get("x-done")
    if not (activity_id and is_confirmation):
        return response
    if await activity.has_steps(session.tenant_id, activity_id):
        response.headers["x-undo"] = f"/console/activity/{activity_id}/undo"
    elif await activity.standing_parts(session.tenant_id, activity_id):
        response.headers["x-undo"] = f"/console/activity/batches/{activity_id}/undo"
    return response
