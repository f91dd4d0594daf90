"""The OpenAPI document is built once, while the gateway goes on answering."""

import asyncio
import threading

import httpx2
from fastapi import FastAPI
from pydantic import BaseModel, ConfigDict

from gateway.interface import openapi
from tests.support.waiting import until


async def test_requests_are_answered_while_the_document_is_built_once() -> None:
    may_finish = threading.Event()
    builders: list[threading.Thread] = []

    def describe_slowly(_schema: dict[str, object]) -> None:
        builders.append(threading.current_thread())
        assert threading.current_thread() is not threading.main_thread()
        may_finish.wait()

    class Health(BaseModel):
        model_config = ConfigDict(json_schema_extra=describe_slowly)

    app = FastAPI()
    openapi.install(app)

    @app.get("/health")
    async def health() -> Health:
        return Health()

    transport = httpx2.ASGITransport(app)
    async with httpx2.AsyncClient(transport=transport, base_url="http://gateway") as http:
        documents = asyncio.gather(*(http.get("/openapi.json") for _ in range(3)))
        try:
            await until(lambda: builders)
            assert (await http.get("/health")).status_code == 200
            assert not documents.done()
        finally:
            may_finish.set()
        responses = [*await documents, await http.get("/openapi.json")]

    assert [list(each.json()["paths"]) for each in responses] == [["/health"]] * 4
    assert len(builders) == 1
