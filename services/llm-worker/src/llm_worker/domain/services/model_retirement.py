"""Announced retirement dates of providers' chat and transcription models.

No installed library publishes these dates for all providers, so they are listed here, from the
providers' deprecation notices as of December 2026. A test compares them with the Anthropic SDK.
"""

import re
from datetime import date

_RETIREMENTS = {
    "openai": {
        "2026-07-23": "gpt-5-chat-latest gpt-5.1-chat-latest gpt-5-codex gpt-5.1-codex",
        "2026-08-10": "gpt-5.2-chat-latest gpt-5.3-chat-latest",
        "2026-10-23": "gpt-3.5-turbo gpt-4 gpt-4-turbo gpt-4.1-nano gpt-4o-2024-05-13"
        " o1 o1-pro o3-mini o4-mini",
        "2026-12-11": "gpt-5 gpt-5-mini gpt-5-nano gpt-5-pro o3 o3-pro",
        "2027-01-14": "gpt-4o gpt-4o-mini gpt-4.1 gpt-4.1-mini",
        "2027-02-26": "whisper-1 gpt-4o-transcribe gpt-4o-mini-transcribe"
        " gpt-4o-transcribe-diarize",
        "2027-04-01": "gpt-5.1 gpt-5.3-codex gpt-5.4-nano",
    },
    "anthropic": {
        "2025-10-28": "claude-3-5-sonnet",
        "2026-01-05": "claude-3-opus",
        "2026-02-19": "claude-3-7-sonnet claude-3-5-haiku",
        "2026-04-20": "claude-3-haiku",
        "2026-06-15": "claude-sonnet-4 claude-sonnet-4-0 claude-opus-4 claude-opus-4-0",
        "2026-06-30": "claude-mythos-preview",
        "2026-08-05": "claude-opus-4-1",
        "2026-11-30": "claude-sonnet-4-5",
        "2027-01-22": "claude-opus-4-5",
    },
    "google": {
        "2026-05-25": "gemini-3.1-flash-lite-preview",
        "2026-12-01": "gemini-2.5-flash gemini-2.5-pro",
        "2027-05-07": "gemini-3.1-flash-lite",
    },
    "deepseek": {
        "2026-07-24": "deepseek-chat deepseek-reasoner",
        "2026-09-10": "deepseek-v4-flash",
    },
    "groq": {
        "2026-07-17": "meta-llama/llama-4-scout-17b-16e-instruct",
        "2026-08-16": "llama-3.1-8b-instant llama-3.3-70b-versatile",
    },
}
_BY_MODEL = {
    (vendor, model): date.fromisoformat(day)
    for vendor, days in _RETIREMENTS.items()
    for day, models in days.items()
    for model in models.split()
}
_SNAPSHOT = re.compile(r"-(\d{4}-\d\d-\d\d|\d{8}|\d{4}|latest)$")


def retirement_date(vendor: str, model: str) -> date | None:
    """Return the day on which ``vendor`` retires the model or its family, if one is announced."""
    name = model.lower().removeprefix("models/")
    if vendor == "openrouter":  # as in anthropic/claude-sonnet-4.5
        vendor, _, name = name.partition("/")
        name = name.replace(".", "-") if vendor == "anthropic" else name
    return _BY_MODEL.get((vendor, name)) or _BY_MODEL.get((vendor, _SNAPSHOT.sub("", name)))
