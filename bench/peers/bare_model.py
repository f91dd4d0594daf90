"""Two clients for one model: an unmodified ChatOpenAI, built once, and our configuration of it."""

from langchain_openai import ChatOpenAI
from pydantic import SecretStr

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.domain.value_objects.temperature import Temperature

MODEL = "fake"
MAX_TOKENS = 1024
TIMEOUT_SECONDS = 120.0


def bare_model(url: str) -> ChatOpenAI:
    """``url`` is the server's, with ``/v1``."""
    return ChatOpenAI(
        model=MODEL,
        base_url=url,
        api_key=SecretStr("not-needed"),
        temperature=0,
        extra_body={"max_tokens": MAX_TOKENS},
        max_retries=0,
        timeout=TIMEOUT_SECONDS,
        use_responses_api=False,
    )


def our_config(url: str) -> LLMConfig:
    return LLMConfig(
        name="bench",
        provider=ProviderType.OPENAI_COMPATIBLE,
        model=ModelName(MODEL),
        base_url=url,
        temperature=Temperature(0),
        max_tokens=MAX_TOKENS,
    )
