"""The check for a retired transcription model."""

from collections.abc import Iterator
from datetime import date
from urllib.parse import urlsplit

from ai_platform.doctor.report import Finding, note
from llm_worker.domain.services.model_retirement import retirement_date
from shared.config.settings import TranscriptionSettings


def check_transcription(settings: TranscriptionSettings, today: date) -> Iterator[Finding]:
    """Warn of a model that OpenAI retires. Other servers use the same names for their own."""
    model = settings.transcription_model
    is_openai = urlsplit(settings.server or "").hostname == "api.openai.com"
    if is_openai and (end := retirement_date("openai", model)) is not None:
        yield note(
            "Voice notes",
            f"{model} {'was' if end <= today else 'will be'} retired on {end}:"
            " set TRANSCRIPTION_MODEL to another, such as gpt-transcribe",
        )
