"""The response that makes a browser save a spreadsheet."""

from collections.abc import AsyncIterator
from typing import Any

from fastapi.responses import StreamingResponse

from commerce_agent.application.ports.imports.sheets import SheetFormat


def sheet_responses(description: str = "The file") -> dict[int | str, dict[str, Any]]:
    """Return the OpenAPI ``responses`` of a route that can answer with `sheet_download`."""
    content: dict[str, Any] = {form.media_type: {} for form in SheetFormat}
    return {200: {"content": content, "description": description}}


def sheet_download(
    content: AsyncIterator[bytes], name: str, form: SheetFormat
) -> StreamingResponse:
    """Stream a file. ``name`` has no extension and must not come from a user."""
    return StreamingResponse(
        content,
        media_type=form.media_type,
        headers={"content-disposition": f'attachment; filename="{name}.{form}"'},
    )
