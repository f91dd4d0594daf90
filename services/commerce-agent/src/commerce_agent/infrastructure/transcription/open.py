"""Opens the transcription model that the settings name."""

from collections.abc import AsyncIterator
from contextlib import aclosing, asynccontextmanager

from commerce_agent.application.ports.inbound.transcriber import TRANSCRIPTION_TIMEOUT, Transcriber
from commerce_agent.infrastructure.transcription.http_transcriber import HttpTranscriber
from commerce_agent.infrastructure.transcription.local_whisper import LocalWhisper
from shared.config.settings import TranscriptionSettings
from shared.security.outbound import open_client


@asynccontextmanager
async def open_transcriber(settings: TranscriptionSettings) -> AsyncIterator[Transcriber | None]:
    """Yield the configured model, or ``None`` if there is none."""
    model, key = settings.transcription_model.strip(), settings.transcription_api_key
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
