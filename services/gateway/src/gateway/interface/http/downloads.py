"""The response that makes a browser save a spreadsheet."""

from collections.abc import AsyncIterator

from fastapi.responses import StreamingResponse

from commerce_agent.application.ports.sheets import SheetFormat


def sheet_download(
    content: AsyncIterator[bytes], name: str, form: SheetFormat
) -> StreamingResponse:
    """Stream a file. ``name`` has no extension and must not come from a user."""
    return StreamingResponse(
        content,
        media_type=form.media_type,
        headers={"content-disposition": f'attachment; filename="{name}.{form}"'},
    )
