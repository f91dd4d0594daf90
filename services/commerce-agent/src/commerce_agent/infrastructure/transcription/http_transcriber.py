"""A client for any OpenAI-compatible ``/audio/transcriptions`` endpoint."""

import httpx2
from pydantic import BaseModel, ValidationError

from commerce_agent.application.ports.inbound.transcriber import (
    TranscriberUnavailable,
    TranscriptionRefused,
)
from shared.security.addresses import AddressRefused


class _Response(BaseModel):
    text: str


class HttpTranscriber:
    """Implements `Transcriber`. ``client`` has the base URL and the key."""

    def __init__(self, client: httpx2.AsyncClient, model: str, language: str = "") -> None:
        self._client = client
        self._fields = {"model": model, "response_format": "json"}
        if language:
            self._fields["language"] = language

    async def transcribe(self, audio: bytes, *, filename: str, mimetype: str) -> str:
        try:
            response = await self._client.post(
                "audio/transcriptions",
                data=self._fields,
                files={"file": (filename, audio, mimetype)},
            )
        except (httpx2.HTTPError, AddressRefused) as error:
            cause = f"the server is unreachable ({type(error).__name__})"
            raise TranscriberUnavailable(cause) from error
        if not response.is_success:
            may_pass = response.is_server_error or response.status_code in (408, 429)
            failure = TranscriberUnavailable if may_pass else TranscriptionRefused
            raise failure(f"the server answered {response.status_code}")
        try:
            return _Response.model_validate_json(response.content).text
        except ValidationError as error:
            raise TranscriptionRefused("the response is not a transcription") from error
