"""The offline model's fixed reply to LLM jobs, which it cannot carry out."""

from collections.abc import Mapping, Sequence

from langchain_core.messages import BaseMessage, SystemMessage

from offline_model.dialogue import Dialogue

_DISCLAIMERS: Mapping[str, str] = {
    "id": "Ini jawaban dari model demo offline. Model ini bekerja dengan aturan sederhana tanpa "
    "model bahasa, jadi permintaan ini tidak benar-benar dikerjakan. Pilih konfigurasi dengan "
    "penyedia model untuk mendapatkan jawaban yang sesungguhnya.",
    "en": "This answer comes from the offline demo model. It follows simple rules and has no "
    "language model behind it, so this request was not really worked on. Choose a configuration "
    "with a model provider to get a real answer.",
}


def is_job(messages: Sequence[BaseMessage], dialogue: Dialogue) -> bool:
    """Detect a job: there is a system prompt, and it names no shop."""
    has_instructions = any(isinstance(message, SystemMessage) for message in messages[:1])
    return has_instructions and not dialogue.shop.name


def answer_job(language: str) -> str:
    """Return the demo disclaimer. It repeats nothing from the request."""
    return _DISCLAIMERS[language]
