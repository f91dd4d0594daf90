"""Speech-to-text models: behind an HTTP API, or in this process."""

import asyncio
import re
from collections.abc import AsyncIterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import aclosing, asynccontextmanager
from dataclasses import dataclass, replace
from functools import cached_property
from io import BytesIO
from typing import Any, Final, Self

import httpx2
import structlog
from pydantic import AliasPath, BaseModel, Field, ValidationError

from commerce_agent.application.ports.inbound import (
    NO_HINTS,
    TRANSCRIPTION_TIMEOUT,
    SpeechHints,
    Transcriber,
    TranscriberUnavailable,
    TranscriptionRefused,
)
from llm_worker.domain.services.known_models import takes_speech_hints
from llm_worker.infrastructure.llm.providers.bounded_transport import MAX_DOCUMENT_BYTES
from shared.config.settings import TranscriptionSettings
from shared.security.addresses import AddressRefused
from shared.security.outbound import open_client

log = structlog.get_logger()


class TranscriptionResponse(BaseModel):
    text: str
    seconds: float = Field(0, validation_alias=AliasPath("usage", "seconds"), ge=0, le=1e6)


@dataclass(frozen=True, slots=True)
class HttpTranscriber:
    """Implements `HintedTranscriber`. ``client`` has the base URL and the key."""

    client: httpx2.AsyncClient
    model: str
    language: str = ""
    """The operator's choice, which replaces the languages of ``hints``."""
    hints: SpeechHints = NO_HINTS

    def with_hints(self, hints: SpeechHints) -> Self:
        return replace(self, hints=hints)

    async def transcribe(self, audio: bytes, *, filename: str, mimetype: str) -> str:
        return (await self.send(filename, audio, mimetype)).text

    async def send(self, filename: str, audio: bytes, mimetype: str) -> TranscriptionResponse:
        file = (filename, audio, mimetype)
        if takes_speech_hints(self.model):
            try:
                return await self._post(file, self._hint_fields())
            except TranscriptionRefused as error:
                if error.data.get("status") not in (400, 422):
                    raise
                # The limits on hints are not documented, and a gateway may not know them.
                log.info("transcription_hints_dropped", model=self.model)
        return await self._post(file, {"language": self.language} if self.language else {})

    def _hint_fields(self) -> dict[str, list[str]]:
        languages = [self.language] if self.language else list(self.hints.languages)
        # OpenAI refuses the whole request for an angle bracket or a line break.
        names = (re.sub(r"[<>\s]+", " ", name).strip() for name in self.hints.product_names)
        return {"languages[]": languages, "keywords[]": list(dict.fromkeys(filter(None, names)))}

    async def _post(
        self, file: tuple[str, bytes, str], fields: Mapping[str, Any]
    ) -> TranscriptionResponse:
        data = {"model": self.model, "response_format": "json", **fields}
        form = {"data": data, "files": {"file": file}}
        return await post_audio(self.client, "audio/transcriptions", TranscriptionResponse, **form)


async def post_audio[Parsed: BaseModel](
    client: httpx2.AsyncClient, url: str, kind: type[Parsed], **request: Any
) -> Parsed:
    """Send audio and parse the response. Raises: as `Transcriber.transcribe`."""
    body = b""
    try:
        async with client.stream("POST", url, **request) as response:
            async for chunk in response.aiter_bytes():
                if len(body := body + chunk) > MAX_DOCUMENT_BYTES:  # a shop chooses its server
                    raise TranscriptionRefused("the response is too large")
    except (httpx2.HTTPError, AddressRefused) as error:
        cause = f"the server is unreachable ({type(error).__name__})"
        raise TranscriberUnavailable(cause) from error
    if not response.is_success:
        may_pass = response.is_server_error or response.status_code in (408, 429)
        failure = TranscriberUnavailable if may_pass else TranscriptionRefused
        raise failure(f"the server answered {response.status_code}", status=response.status_code)
    try:
        return kind.model_validate_json(body)
    except ValidationError as error:
        raise TranscriptionRefused("the response is not a transcription") from error


_SAMPLE_RATE: Final = 16_000
_MAX_SECONDS: Final = 180
_SILENCE_PEAK: Final = 0.01
"""Quieter audio is not given to Whisper, which invents words for silence."""


class LocalWhisper:
    """Implements `Transcriber`. ``model`` is a Hugging Face name or a folder."""

    def __init__(self, model: str, language: str = "") -> None:
        self._model = model
        self._options = {"language": language} if language else {}
        self._thread = ThreadPoolExecutor(1, "whisper")  # one run already uses every core

    def preload(self) -> None:
        """Start loading the model, which may take longer than a customer can wait.

        A failure is ignored here: the first transcription repeats it and reports it.
        """
        self._thread.submit(lambda: self._pipeline)

    async def transcribe(self, audio: bytes, *, filename: str, mimetype: str) -> str:
        try:
            return await asyncio.wrap_future(self._thread.submit(self._transcribe, audio))
        except ImportError as error:
            raise TranscriptionRefused(
                "a local model needs the extra: pip install 'ai-platform[local-whisper]'"
            ) from error
        except (OSError, ValueError, RuntimeError) as error:
            raise TranscriptionRefused(
                f"{self._model} cannot be run ({type(error).__name__})"
            ) from error

    async def aclose(self) -> None:
        self._thread.shutdown(wait=False, cancel_futures=True)

    def _transcribe(self, audio: bytes) -> str:
        import numpy

        samples = numpy.frombuffer(_decode(audio), dtype="float32")
        if abs(samples).max(initial=0) < _SILENCE_PEAK:
            return ""
        # Whisper needs timestamps to continue past its 30-second window.
        result = self._pipeline(samples, return_timestamps=True, generate_kwargs=self._options)
        return str(result["text"])

    @cached_property
    def _pipeline(self) -> Any:
        from transformers import pipeline

        return pipeline("automatic-speech-recognition", model=self._model, device="cpu")


def _decode(audio: bytes) -> bytearray:
    """Decode audio to mono 32-bit float samples at Whisper's sample rate."""
    import av

    samples = bytearray()
    resampler = av.AudioResampler(format="flt", layout="mono", rate=_SAMPLE_RATE)
    try:
        with av.open(BytesIO(audio)) as container:
            for frame in container.decode(audio=0):
                for part in resampler.resample(frame):
                    samples += part.to_ndarray().tobytes()
                if len(samples) > _MAX_SECONDS * _SAMPLE_RATE * 4:
                    raise TranscriptionRefused(f"the audio is longer than {_MAX_SECONDS} seconds")
    except (av.FFmpegError, IndexError) as error:
        raise TranscriptionRefused("the audio cannot be decoded") from error
    return samples


@asynccontextmanager
async def open_transcriber(settings: TranscriptionSettings) -> AsyncIterator[Transcriber | None]:
    """Yield the configured model, or ``None`` if there is none."""
    model = settings.transcription_model.strip()
    key = settings.transcription_api_key
    language = settings.transcription_language
    if not model:
        yield None
    elif settings.server is None:
        async with aclosing(LocalWhisper(model, language)) as local:
            local.preload()
            yield local
    else:
        headers = {"authorization": f"Bearer {key.get_secret_value()}"} if key else {}
        async with open_client(
            settings.hosts, timeout=TRANSCRIPTION_TIMEOUT, base_url=settings.server, headers=headers
        ) as client:
            yield HttpTranscriber(client, model, language)
