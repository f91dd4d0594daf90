"""An embedding model in this process, from the optional extra ``local-embeddings``."""

import asyncio
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import cached_property
from typing import Any, Final

from commerce_agent.application.ports.knowledge.embeddings import EmbeddingFailed, Vector

_BATCH_SIZE: Final = 8
"""Small, so that a customer's query never waits long behind a document."""


class LocalEmbedder:
    """Implements `Embedder`. ``model`` is a Hugging Face name or a folder, loaded on first use."""

    def __init__(self, model: str) -> None:
        self.model = model
        self._thread = ThreadPoolExecutor(1, "embeddings")  # the tokenizer is not thread-safe

    async def embed(self, texts: Sequence[str]) -> Sequence[Vector]:
        vectors: list[Vector] = []
        for start in range(0, len(texts), _BATCH_SIZE):
            batch = list(texts[start : start + _BATCH_SIZE])
            vectors += await asyncio.wrap_future(self._thread.submit(self._encode, batch))
        return vectors

    async def aclose(self) -> None:
        self._thread.shutdown(wait=False, cancel_futures=True)

    def _encode(self, texts: list[str]) -> list[Vector]:
        try:
            return list(self._transformer.encode(texts, show_progress_bar=False).tolist())
        except ImportError as error:
            raise EmbeddingFailed(
                "a local model needs the extra: pip install 'ai-platform[local-embeddings]'"
            ) from error
        except (OSError, ValueError, RuntimeError) as error:
            raise EmbeddingFailed(f"{self.model} cannot be run ({type(error).__name__})") from error

    @cached_property
    def _transformer(self) -> Any:
        from sentence_transformers import SentenceTransformer

        return SentenceTransformer(self.model, device="cpu")
