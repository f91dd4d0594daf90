"""The models that are known to read images, and the providers that take audio.

The price list has no modalities, so these come from the providers' docs as of December 2026.
"""

import re

from llm_worker.domain.value_objects.preset import Preset
from llm_worker.domain.value_objects.provider import ProviderType

_READS_IMAGES = re.compile(
    r"\b(gpt-(4o|4\.[15]|4-turbo|[5-9])|o[134]\b|claude-|gemini-|deepseek-flash|llama-?4|pixtral)"
    r"|llava|vision|(\b|\d)vl\b"
)
_TEXT_ONLY = re.compile(r"o[13]-(mini|preview)|claude-(2|instant)|audio|transcribe|tts|embedding")
_TRANSCRIPTION_MODELS = {
    ProviderType.OPENAI: "gpt-transcribe",
    Preset.GROQ: "whisper-large-v3",
    Preset.OPENROUTER: "openai/whisper-large-v3",
}


def reads_images(model: str) -> bool:
    """Return whether a model of this name is known to read images, whoever serves it."""
    return bool(_READS_IMAGES.search(model.lower())) and not _TEXT_ONLY.search(model.lower())


def transcription_model(
    provider: ProviderType, preset: Preset | None, base_url: str | None, model: str
) -> str | None:
    """Return the model that transcribes with a configuration's key: Gemini's is ``model``."""
    kind = ProviderType.OPENAI if base_url == ProviderType.OPENAI.own_base_url else provider
    service = preset or Preset.find_by_address(base_url or "") or kind
    return model if service == Preset.GEMINI else _TRANSCRIPTION_MODELS.get(service)
