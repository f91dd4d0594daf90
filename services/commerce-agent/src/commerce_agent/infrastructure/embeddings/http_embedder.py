"""A client for any OpenAI-compatible ``/embeddings`` endpoint."""

from collections.abc import Sequence
from typing import Final

import httpx2
from pydantic import BaseModel, Field, FiniteFloat, ValidationError

from commerce_agent.application.ports.knowledge.embeddings import EmbeddingFailed, Vector
from shared.security.addresses import AddressRefused

MAX_DIMENSIONS: Final = 8192


class _Embedding(BaseModel):
    index: int = 0
    embedding: list[FiniteFloat] = Field(min_length=1, max_length=MAX_DIMENSIONS)


class _Response(BaseModel):
    data: list[_Embedding]


class HttpEmbedder:
    """Implements `Embedder`. ``client`` has the base URL and the key."""

    def __init__(self, client: httpx2.AsyncClient, model: str) -> None:
        self._client = client
        self.model = model

    async def embed(self, texts: Sequence[str]) -> Sequence[Vector]:
        body = {"model": self.model, "input": list(texts)}
        try:
            response = await self._client.post("embeddings", json=body)
        except (httpx2.HTTPError, AddressRefused) as error:
            raise EmbeddingFailed(f"the server is unreachable ({type(error).__name__})") from error
        if not response.is_success:
            raise EmbeddingFailed(f"the server answered {response.status_code}")
        try:
            data = _Response.model_validate_json(response.content).data
        except ValidationError as error:
            raise EmbeddingFailed("the response is not a list of embeddings") from error
        if len(data) != len(texts):
            raise EmbeddingFailed(f"the response has {len(data)} embeddings for {len(texts)} texts")
        return [each.embedding for each in sorted(data, key=lambda each: each.index)]
