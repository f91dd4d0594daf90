"""The code examples of the original design run, with the changes that the docs name."""

import asyncio
import json
import os
import re
import runpy
from dataclasses import FrozenInstanceError
from datetime import timedelta
from importlib import import_module

import httpx2
import pytest

from commerce_agent.domain.entities.label import ConversationLabel, Label
from gateway.application.dto.job_dto import JobStatusDTO
from gateway.domain.entities.job import Job
from gateway.domain.events.job_events import JobCompleted
from gateway.domain.value_objects.job_status import JobStatus
from gateway.domain.value_objects.prompt import Prompt
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.provider import Provider
from llm_worker.domain.value_objects.temperature import Temperature
from llm_worker.infrastructure.llm.backoff import BackoffConfig, retry_with_backoff
from llm_worker.infrastructure.llm.circuit_breaker import (
    CircuitBreakerConfig,
    CircuitBreakerRegistry,
    CircuitOpenError,
    CircuitState,
)
from llm_worker.infrastructure.llm.langgraph_runner import LangGraphRunner
from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.llm.response_validator import ResponseQuality, validate_response
from llm_worker.infrastructure.llm.timeout import LLMTimeoutError, with_timeout
from shared.config.settings import LlmSettings
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support.original_names import PAGE


def a_running_job():
    job = Job.create(
        prompt=Prompt(content="Describe this batik shirt"),
        config_name="default-fast",
        tenant_id=new_id(),
        template_name="main-agent",
    )
    job.start(at=utc_now())
    return job


def test_the_imports_of_the_page():
    names = {}
    exec(re.findall(r"```python\n(.*?)```", PAGE, re.DOTALL)[0], names)
    assert names["TenantRepositoryImpl"].__name__ == "SqlTenantRepository"


def test_labelling_a_conversation():
    tenant_id = new_id()
    label = Label.create(
        tenant_id=tenant_id, name="Follow Up", color="#e74c3c", description="Needs follow-up"
    )
    applied = ConversationLabel.create(
        conversation_id=new_id(), label_id=label.id, tenant_id=tenant_id, applied_by="ai"
    )
    assert (applied.label_id, applied.applied_by) == (label.id, "ai")


def test_a_value_object_validates_itself_and_is_immutable():
    with pytest.raises(ValueError, match="Temperature must be between"):
        Temperature(2.1)
    with pytest.raises(FrozenInstanceError):
        Temperature(1.0).value = 2.0


def test_a_job_completes_once_and_records_it():
    job = a_running_job()
    job.complete("Soft cotton.")
    assert isinstance(job.pull_events()[-1], JobCompleted)
    assert job.pull_events() == []
    assert JobStatusDTO.of(job).status.value == "COMPLETED"
    with pytest.raises(ValueError, match="cannot go from"):
        job.complete("Again")


def test_a_job_is_written_as_json():
    job = a_running_job()
    stored = json.loads(json.dumps(job.to_dict()))
    assert (stored["id"], stored["status"]) == (str(job.id), "PROCESSING")
    assert stored["prompt"] == "Describe this batik shirt"


def test_a_job_is_marked_for_retry():
    job = a_running_job()
    job.mark_for_retry(30)
    assert (job.status, job.retry_count, job.can_retry) == (JobStatus.RETRYING, 1, True)
    assert job.next_retry_at == job.updated_at + timedelta(seconds=30)


async def test_the_original_factory_answers_through_the_runner(monkeypatch):
    from langchain_openai import ChatOpenAI

    asked = []

    def openai(request):
        asked.append(json.loads(request.content))
        message = {"role": "assistant", "content": "We have it in size M."}
        usage = {"prompt_tokens": 9, "completion_tokens": 6, "total_tokens": 15}
        choices = [{"index": 0, "message": message, "finish_reason": "stop"}]
        return httpx2.Response(200, json={"model": "gpt-4o", "choices": choices, "usage": usage})

    transport = httpx2.MockTransport(openai)

    class OriginalFactory(LLMFactory):
        @staticmethod
        def create(config):
            assert config.provider.is_openai
            return ChatOpenAI(
                model=str(config.model_name),
                api_key=os.getenv(config.api_key_env),
                temperature=float(config.temperature),
                http_async_client=httpx2.AsyncClient(transport=transport),
            )

    monkeypatch.setenv("OPENAI_API_KEY", "sk-test")
    config = LLMConfig(
        name="mine",
        provider=Provider.OPENAI,
        model=ModelName("gpt-4o"),
        api_key_env="OPENAI_API_KEY",
        temperature=Temperature(0.3),
    )
    settings = LlmSettings(llm_max_retries=0)
    factory = OriginalFactory(settings, transport=lambda: transport)
    runner = LangGraphRunner(ModelCaller(factory, CircuitBreakerRegistry(), settings))
    assert await runner.run(config, "You sell shirts.", "Size M?") == ("We have it in size M.", 15)
    assert [(each["model"], each["temperature"]) for each in asked] == [("gpt-4o", 0.3)]


async def test_a_breaker_takes_a_coroutine_and_opens_on_timeouts():
    config = CircuitBreakerConfig(failure_threshold=1)
    breaker = CircuitBreakerRegistry().get_or_create("mine", config)
    assert await breaker.call(asyncio.sleep(0, "answer")) == "answer"
    with pytest.raises(LLMTimeoutError):
        await breaker.call(with_timeout(asyncio.sleep(60), 0.001, operation="LLM call"))
    assert breaker.state is CircuitState.OPEN
    refused = asyncio.sleep(0)
    with pytest.raises(CircuitOpenError):
        await breaker.call(refused)
    assert refused.cr_frame is None  # closed, so Python does not warn of it


async def test_a_call_is_retried_with_backoff():
    errors = [ConnectionError(), ConnectionError()]

    async def flaky():
        if errors:
            raise errors.pop()
        return "answer"

    backoff = BackoffConfig(initial_delay=0.001, max_delay=0.01, multiplier=2.0, jitter_factor=0.1)
    assert await retry_with_backoff(flaky, 3, backoff, (ConnectionError,)) == "answer"


@pytest.mark.parametrize(
    ("response", "quality"),
    [
        (None, "empty"),
        ("  ", "whitespace_only"),
        ("Yes.", "too_short"),
        ("Error: connection refused", "error_indicator"),
        ("We have it in size M.", "valid"),
    ],
)
def test_a_response_is_validated(response, quality):
    assert validate_response(response, min_length=10).quality is ResponseQuality(quality)


def test_the_deprecated_entry_point_runs_the_worker(monkeypatch):
    started = []
    monkeypatch.setattr("commerce_agent.worker.run_service", lambda name, _: started.append(name))
    runpy.run_path(import_module("commerce_agent.main").__file__, run_name="__main__")
    assert started == ["commerce-agent"]
