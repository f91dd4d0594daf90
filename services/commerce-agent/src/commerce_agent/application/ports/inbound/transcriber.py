"""Port for the speech-to-text model that transcribes voice notes."""

from datetime import timedelta
from typing import Final, Protocol

from shared.kernel.errors import Invalid, Unavailable

TRANSCRIPTION_TIMEOUT: Final = timedelta(seconds=60)


class TranscriberUnavailable(Unavailable):
    code = "transcriber_unavailable"
    message = "The transcription model is not responding."


class TranscriptionRefused(Invalid):
    """Another attempt would fail too: the format, the key or the model name is wrong."""

    code = "transcription_refused"
    message = "The voice message cannot be transcribed."


class Transcriber(Protocol):
    async def transcribe(self, audio: bytes, *, filename: str, mimetype: str) -> str:
        """Return the spoken words, or an empty string if there are none.

        Raises:
            TranscriberUnavailable: a later attempt may succeed.
            TranscriptionRefused: it will not.
        """
        ...
