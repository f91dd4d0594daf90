"""Well-known services that one of the adapters can serve, with their settings."""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from urllib.parse import urlsplit

from llm_worker.domain.value_objects.provider import ProviderType


class Preset(StrEnum):
    """The name of a preset in the database and in REST."""

    AZURE = "azure"
    GEMINI = "gemini"
    DEEPSEEK = "deepseek"
    GROQ = "groq"
    OPENROUTER = "openrouter"
    OLLAMA = "ollama"
    LLAMA_CPP = "llama_cpp"

    @property
    def service(self) -> Service:
        return _SERVICES[self]

    @classmethod
    def find_by_address(cls, address: str) -> Preset | None:
        """Recognise a hosted service by its host name."""
        host = f".{urlsplit(address).hostname}"
        return next((preset for preset in cls if host.endswith(preset.service.domains)), None)

    def base_url(self, given: str | None) -> str | None:
        """Return the preset's address, or the given one; a bare host gets the service's path."""
        if given is None:
            return self.service.base_url
        try:
            is_bare = urlsplit(given).path in ("", "/")
        except ValueError:  # the configuration reports it
            return given
        return given.rstrip("/") + self.service.path if is_bare else given


@dataclass(frozen=True, slots=True, kw_only=True)
class Service:
    """The settings behind a preset."""

    title: str
    provider: ProviderType = ProviderType.OPENAI_COMPATIBLE
    origin: str | None
    """Scheme and host; ``None`` where every account has its own."""
    path: str
    domains: tuple[str, ...] = ()
    """Endings of the host names that belong to the service."""
    needs_key: bool = True

    @property
    def base_url(self) -> str | None:
        return None if self.origin is None else self.origin + self.path


_SERVICES: Mapping[Preset, Service] = {
    Preset.AZURE: Service(
        title="Azure OpenAI",
        provider=ProviderType.OPENAI,
        origin=None,
        path="/openai/v1",
        domains=(".openai.azure.com",),
    ),
    Preset.GEMINI: Service(
        title="Google Gemini",
        origin="https://generativelanguage.googleapis.com",
        path="/v1beta/openai",
        domains=(".generativelanguage.googleapis.com",),
    ),
    Preset.DEEPSEEK: Service(
        title="DeepSeek", origin="https://api.deepseek.com", path="", domains=(".deepseek.com",)
    ),
    Preset.GROQ: Service(
        title="Groq", origin="https://api.groq.com", path="/openai/v1", domains=(".groq.com",)
    ),
    Preset.OPENROUTER: Service(
        title="OpenRouter",
        origin="https://openrouter.ai",
        path="/api/v1",
        domains=(".openrouter.ai",),
    ),
    Preset.OLLAMA: Service(
        title="Ollama", origin="http://localhost:11434", path="/v1", needs_key=False
    ),
    Preset.LLAMA_CPP: Service(
        title="llama.cpp", origin="http://localhost:8080", path="/v1", needs_key=False
    ),
}


def service_hosts() -> list[str]:
    """Return ``host:443`` of every public provider and preset that has a fixed address."""
    addresses = [kind.own_base_url for kind in ProviderType]
    addresses += [service.origin for service in _SERVICES.values()]
    parts = [urlsplit(address) for address in addresses if address]
    return [f"{each.hostname}:443" for each in parts if each.scheme == "https"]
