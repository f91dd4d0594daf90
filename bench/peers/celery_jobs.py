"""A typical LLM job worker: threaded Celery, with RabbitMQ as broker and Redis for results.

It uses quorum queues, publisher confirms and late acknowledgement, as Celery's manual advises.
Events and rate limits are off, and each chat model is built once. It sends the same messages and
settings as our worker, through one of two clients: ``same`` is our worker's client, on an event
loop shared by the threads; ``stock`` is an unmodified ChatOpenAI in each thread.
"""

import asyncio
import json
import os
import threading
from functools import cache
from typing import Any

import uvloop
from celery import Celery
from celery.result import AsyncResult
from celery.signals import worker_init
from langchain_core.messages import AIMessage, BaseMessage, HumanMessage, SystemMessage

from bench.peers.bare_model import bare_model, our_config
from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from llm_worker.infrastructure.llm.prepared import PreparedModel, ToolSet
from shared.config.settings import LlmSettings
from shared.security.outbound import safe_transport

app = Celery(
    "bench",
    broker=os.environ["RABBITMQ_URL"].replace("amqp://", "pyamqp://"),
    backend=os.environ["REDIS_URL"].replace("unix://", "redis+socket://"),
)
app.conf.update(
    task_default_queue="bench.jobs",
    task_default_queue_type="quorum",
    task_acks_late=True,
    task_track_started=False,
    broker_connection_retry_on_startup=True,
    broker_transport_options={"confirm_publish": True},
    broker_pool_limit=100,
    redis_max_connections=1000,
    result_expires=3600,
    worker_disable_rate_limits=True,
    worker_prefetch_multiplier=1,
    worker_send_task_events=False,
)
_URLS: dict[str, str] = json.loads(os.environ["BENCH_MODELS"])
_STOCK = {name: bare_model(url) for name, url in _URLS.items()}
_SYSTEM_PROMPT = os.environ["BENCH_SYSTEM_PROMPT"]
_NO_TOOLS = ToolSet(())
_LOOP = uvloop.new_event_loop()


@worker_init.connect
def _run_loop(**_: Any) -> None:
    threading.Thread(target=_LOOP.run_forever, daemon=True).start()


@cache
def _same(config_name: str) -> PreparedModel:
    factory = LLMFactory(
        LlmSettings(), transport=lambda: safe_transport(["127.0.0.1"], max_connections=None)
    )
    return factory.prepare(our_config(_URLS[config_name]))


async def _ask(config_name: str, messages: list[BaseMessage]) -> AIMessage:
    return await _same(config_name).ask(messages, _NO_TOOLS)


@app.task
def run_job(prompt: str, config_name: str, client: str) -> dict[str, Any]:
    messages = [SystemMessage(_SYSTEM_PROMPT), HumanMessage(prompt)]
    if client == "stock":
        message = _STOCK[config_name].invoke(messages)
    else:
        message = asyncio.run_coroutine_threadsafe(_ask(config_name, messages), _LOOP).result()
    tokens = message.usage_metadata["total_tokens"] if message.usage_metadata else 0
    return {"result": message.text, "tokens": tokens}


def as_told(job: AsyncResult) -> dict[str, Any]:
    """The job as its API tells it."""
    state = job.state
    return {"job_id": job.id, "status": state, **(job.result if state == "SUCCESS" else {})}
