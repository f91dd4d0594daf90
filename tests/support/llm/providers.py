"""Fake model servers in the shape of each adapter."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from uuid import uuid4

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.api_key import ApiKey
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.preset import Preset
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from shared.kernel.ids import TenantId
from tests.support.fakes.fake_llm import FakeLlm

KEY = "sk-canary-4711"

ADAPTERS = {
    "openai": ProviderType.OPENAI_COMPATIBLE,
    "responses": ProviderType.OPENAI,
    "anthropic": ProviderType.ANTHROPIC,
}
"""By the name of the API in the fake's ledger."""

SEARCH = {
    "type": "function",
    "function": {
        "name": "search_products",
        "description": "Find products.",
        "parameters": {
            "type": "object",
            "properties": {"query": {"type": "string"}},
            "required": ["query"],
        },
    },
}

STOCK = {
    "type": "function",
    "function": {
        "name": "get_product_details",
        "description": "Look up stock.",
        "parameters": {
            "type": "object",
            "properties": {"product": {"type": "string"}},
            "required": ["product"],
        },
    },
}


@dataclass(frozen=True)
class Provider:
    """A fake server and how it is configured."""

    llm: FakeLlm
    shape: str

    def config(self, **changes: Any) -> LLMConfig:
        is_openai = self.shape != "anthropic"
        values: dict[str, Any] = {
            "name": f"fake-{self.shape}",
            "tenant_id": TenantId(uuid4()),
            "provider": ADAPTERS[self.shape],
            "base_url": self.llm.openai_url if is_openai else self.llm.anthropic_url,
            "model": ModelName("fake-model"),
            # away from OpenAI's address, the preset selects the Responses API for any model name
            "preset": Preset.AZURE if self.shape == "responses" else None,
            "api_key": ApiKey(KEY),
            "timeout": timedelta(seconds=5),
        }
        return LLMConfig(**{**values, **changes})


MakeFactory = Callable[..., LLMFactory]
