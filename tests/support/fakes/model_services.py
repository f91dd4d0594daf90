"""Each supported model service as a fake server, with the configuration that a shop would save."""

from uuid import uuid4

from gateway.interface.schemas.llm.models import LLMConfigBody
from shared.kernel.ids import TenantId
from tests.support.fakes import fake_llm_services as services
from tests.support.fakes.fake_llm import FakeLlm

SERVICES = {
    "openai": (services.OpenAiReasoning, {"provider": "openai", "model": "gpt-5.6-terra"}),
    "claude": (services.Claude, {"provider": "anthropic", "model": "claude-sonnet-5-5"}),
    "azure": (services.Azure, {"preset": "azure", "model": "my-deployment"}),
    "gemini": (services.Gemini, {"preset": "gemini", "model": "gemini-3.5-flash-lite"}),
    "deepseek": (services.DeepSeek, {"preset": "deepseek", "model": "deepseek-flash"}),
    "groq": (services.Groq, {"preset": "groq", "model": "openai/gpt-oss-120b"}),
    "openrouter": (
        services.OpenRouter,
        {"preset": "openrouter", "model": "google/gemini-3.5-flash-lite"},
    ),
    "ollama": (services.Ollama, {"preset": "ollama", "model": "qwen3:8b"}),
    "llama_cpp": (services.LlamaCpp, {"preset": "llama_cpp", "model": "qwen3"}),
}


def serving(name):
    """Return a server that enforces this service's rules."""
    return FakeLlm(service=SERVICES[name][0]())


def config_for(name, llm, **changes):
    """Return the configuration of this service at ``llm``, as REST reads it."""
    return config_at(name, url_of(name, llm), **changes)


def url_of(name, llm):
    return llm.anthropic_url if name == "claude" else llm.openai_url


def config_at(name, url, **changes):
    """Return the configuration of this service at ``url``, or at its own address."""
    body = {**SERVICES[name][1], "base_url": url, "api_key": "sk-test", **changes}
    return LLMConfigBody.model_validate(body).config(TenantId(uuid4()), name)
