"""Names that the guide fixes are found where the guide says, under the parameters it names.

The others are on the page of original names, with a replacement that exists.
"""

import inspect
import re
from importlib import import_module
from pkgutil import resolve_name

import pytest

from tests.support.original_names import PAGE, ROOT

KEPT = {
    "gateway.domain.entities.job": ("Job",),
    "gateway.domain.value_objects.job_id": ("JobId",),
    "gateway.domain.value_objects.job_status": ("JobStatus",),
    "gateway.domain.value_objects.prompt": ("Prompt",),
    "gateway.domain.events.job_events": ("JobCreated", "JobCompleted", "JobFailed"),
    "gateway.domain.repositories.job_repository": ("JobRepository",),
    "gateway.application.services.job_service": ("JobService",),
    "gateway.application.dto.job_dto": ("JobDTO", "JobStatusDTO"),
    "gateway.application.ports.message_publisher": ("MessagePublisher",),
    "gateway.application.ports.cache_client": ("CacheClient",),
    "gateway.infrastructure.messaging.rabbitmq_publisher": ("RabbitMQPublisher",),
    "gateway.infrastructure.messaging.delayed_publisher": ("DelayedTaskPublisher",),
    "gateway.crm.publishers": ("CRMTaskPublisher", "get_crm_publisher"),
    "gateway.crm.dependencies": (
        "get_tenant_repository",
        "get_customer_repository",
        "get_order_repository",
        "get_product_repository",
        "get_payment_repository",
        "get_order_service",
    ),
    "gateway.infrastructure.persistence.job_repository_impl": ("JobRepositoryImpl",),
    "commerce_agent.main": ("main",),
    "commerce_agent.worker": ("main",),
    **{
        f"commerce_agent.domain.{module}": (module.rpartition(".")[2].title().replace("_", ""),)
        for module in (
            *("entities.tenant", "entities.customer", "entities.product", "entities.order"),
            *("entities.conversation", "entities.payment"),
            *("entities.ticket_board", "entities.ticket_template"),
            *("value_objects.order_status", "value_objects.conversation_state"),
            "value_objects.ticket_status",
        )
    },
    "commerce_agent.application.services": (
        "ConversationService",
        "CustomerService",
        "OrderService",
    ),
    "commerce_agent.application.services.chatbot_orchestrator": ("ChatbotOrchestrator",),
    "commerce_agent.application.handlers.wa_message_handler": ("WAMessageHandler",),
    "commerce_agent.infrastructure.persistence": ("TenantRepositoryImpl", "CustomerRepositoryImpl"),
    "commerce_agent.infrastructure.cache.conversation_cache": ("ConversationCache",),
    "commerce_agent.infrastructure.llm.crm_langgraph_runner": ("CRMLangGraphRunner",),
    "commerce_agent.infrastructure.llm.tools.label_tools": (),
    "commerce_agent.infrastructure.llm.tools.tool_registry": ("get_tools_for_conversation_state",),
    "commerce_agent.infrastructure.payment.midtrans_client": ("MidtransClient",),
    "commerce_agent.infrastructure.payment.xendit_client": ("XenditClient",),
    "commerce_agent.domain.entities.label": ("Label", "ConversationLabel"),
    "commerce_agent.domain.entities.quick_reply": ("QuickReply",),
    "commerce_agent.domain.entities.ticket": ("Ticket",),
    "commerce_agent.application.services.label_service": ("LabelService",),
    "commerce_agent.application.services.quick_reply_service": ("QuickReplyService",),
    "llm_worker.domain.entities.llm_config": ("LLMConfig",),
    "llm_worker.domain.entities.prompt_template": ("PromptTemplate",),
    "llm_worker.domain.entities.agent_config": ("AgentConfig", "AgentType"),
    "llm_worker.domain.value_objects.provider": ("Provider", "ProviderType"),
    "llm_worker.domain.value_objects.model_name": ("ModelName",),
    "llm_worker.domain.value_objects.temperature": ("Temperature",),
    "llm_worker.domain.services.llm_selector": (),
    "llm_worker.application.services.processing_service": ("ProcessingService",),
    "llm_worker.application.dto.processing_dto": ("ProcessingRequest", "ProcessingResult"),
    "llm_worker.infrastructure.llm.llm_factory": ("LLMFactory",),
    "llm_worker.infrastructure.llm.langgraph_runner": ("LangGraphRunner",),
    "llm_worker.infrastructure.llm.agent_state": ("AgentState",),
    "llm_worker.infrastructure.llm.agent_nodes": (
        "moderation_node",
        "router_node",
        "main_agent_node",
        "fallback_agent_node",
        "followup_agent_node",
    ),
    "llm_worker.infrastructure.llm.timeout": ("with_timeout", "LLMTimeoutError"),
    "llm_worker.infrastructure.llm.backoff": ("BackoffConfig", "retry_with_backoff"),
    "llm_worker.infrastructure.llm.circuit_breaker": (
        "CircuitState",
        "CircuitBreaker",
        "CircuitBreakerConfig",
        "CircuitBreakerRegistry",
        "CircuitOpenError",
    ),
    "llm_worker.infrastructure.llm.response_validator": (
        "ResponseQuality",
        "ValidationResult",
        "validate_response",
    ),
    "llm_worker.interface.handlers.message_handler": (),
}
"""Module → names."""

PATHS = {
    "services/gateway/src/gateway": (
        "infrastructure/cache",
        *("interface/routes/api.py", "interface/routes/crm_routes.py", "interface/schemas"),
        *(f"interface/controllers/{name}_controller.py" for name in ("job", "wa")),
        *(
            f"interface/controllers/crm/{name}_controller.py"
            for name in ("tenant", "product", "order", "webhook", "label", "quick_reply")
        ),
    ),
    "services/llm-worker/src/llm_worker": (
        *("domain/repositories", "infrastructure/persistence", "infrastructure/cache"),
    ),
    "services/commerce-agent/src/commerce_agent": (
        "domain/events",
        "domain/repositories",
        "interface",
    ),
    ".": (
        *(".github/workflows/docker.yml", "services/messenger", "shared/config/settings.py"),
        "infra/docker/postgres/init.sql",
        "infra/docker/postgres/migrations/002_add_resilience_columns.sql",
    ),
}
"""Folder → the guide's paths in it that `KEPT` does not import."""

REPLACED = (
    *("TenantId", "Money", "CustomerId", "LabelId", "QuickReplyId", "TicketId", "TicketPriority"),
    *("get_db_session", "AsyncSessionLocal", "engine", "JobModel", "_to_entity", "_add_event"),
    *("get_payment_client", "whatsapp_webhook", "WebhookController", "Tenant.payment_provider"),
    "_load_agent_configs",
    "infrastructure/persistence/database.py",
    "commerce_agent/application/dto/",
    "commerce_agent/infrastructure/messaging/",
    "llm_worker/infrastructure/messaging/",
)

METHODS = {
    ("gateway.application.services.job_service", "JobService.submit_job"): ("dto",),
    ("gateway.application.ports.message_publisher", "MessagePublisher.publish_task"): (),
    ("gateway.domain.repositories.job_repository", "JobRepository.get_by_id"): ("job_id",),
    ("gateway.domain.repositories.job_repository", "JobRepository.save"): ("job",),
    (
        "commerce_agent.application.services.chatbot_orchestrator",
        "ChatbotOrchestrator._register_tool_executors",
    ): (),
    ("gateway.application.services.job_service", "JobService.__init__"): (
        "job_repository",
        "message_publisher",
        "cache_client",
    ),
    (
        "gateway.infrastructure.messaging.delayed_publisher",
        "DelayedTaskPublisher.schedule_retry",
    ): ("job_id", "message", "delay_seconds"),
    ("gateway.crm.publishers", "CRMTaskPublisher.publish_webhook_task"): (),
    ("gateway.domain.entities.job", "Job.mark_for_retry"): ("delay_seconds",),
    ("gateway.domain.value_objects.job_status", "JobStatus.can_transition_to"): (),
    ("llm_worker.domain.entities.prompt_template", "PromptTemplate.render"): ("variables",),
    ("llm_worker.infrastructure.llm.llm_factory", "LLMFactory.create"): ("config",),
    ("llm_worker.infrastructure.llm.langgraph_runner", "LangGraphRunner.run"): (
        "config",
        "system_prompt",
        "user_prompt",
    ),
    ("llm_worker.infrastructure.llm.langgraph_runner", "LangGraphRunner.run_multi_agent"): (
        "config",
        "agent_configs",
        "user_prompt",
        "context",
        "needs_moderation",
    ),
    (
        "llm_worker.infrastructure.llm.langgraph_runner",
        "LangGraphRunner._build_multi_agent_workflow",
    ): (),
    ("llm_worker.infrastructure.llm.langgraph_runner", "LangGraphRunner._route_after_router"): (
        "state",
    ),
    ("llm_worker.infrastructure.llm.langgraph_runner", "LangGraphRunner._route_after_main"): (
        "state",
    ),
    ("llm_worker.infrastructure.llm.timeout", "with_timeout"): (
        "coro",
        "timeout_seconds",
        "operation",
    ),
    ("llm_worker.infrastructure.llm.backoff", "retry_with_backoff"): (
        "coro_factory",
        "max_retries",
        "backoff_config",
        "retryable_exceptions",
    ),
    ("llm_worker.infrastructure.llm.circuit_breaker", "CircuitBreaker.call"): ("coro_factory",),
    ("llm_worker.infrastructure.llm.circuit_breaker", "CircuitBreakerRegistry.get_or_create"): (
        "name",
    ),
    ("llm_worker.infrastructure.llm.response_validator", "validate_response"): (),
    ("llm_worker.application.services.processing_service", "ProcessingService.process"): (),
    (
        "llm_worker.application.services.processing_service",
        "ProcessingService.process_multi_agent",
    ): ("request", "context", "needs_moderation"),
}
"""(module, name) → the first parameters after ``self``."""

FIELDS = {
    ("llm_worker.infrastructure.llm.backoff", "BackoffConfig"): (
        "initial_delay",
        "max_delay",
        "multiplier",
        "jitter_factor",
    ),
    ("llm_worker.infrastructure.llm.circuit_breaker", "CircuitBreakerConfig"): (
        "failure_threshold",
        "success_threshold",
        "timeout_seconds",
    ),
    ("llm_worker.infrastructure.llm.agent_state", "AgentState"): (
        "messages",
        "agent_type",
        "context",
        "needs_moderation",
        "moderation_result",
        "retry_count",
        "final_response",
        "error",
    ),
}


@pytest.mark.parametrize("module", KEPT)
def test_kept_names_are_imported_from_their_paths(module: str) -> None:
    found = import_module(module)
    assert [name for name in KEPT[module] if not hasattr(found, name)] == []


@pytest.mark.parametrize(("module", "name"), METHODS, ids=lambda part: part.rpartition(".")[2])
def test_parameters_keep_their_names_and_their_places(module: str, name: str) -> None:
    found = import_module(module)
    for part in name.split("."):
        found = getattr(found, part)
    assert callable(found)
    names = [each for each in inspect.signature(found).parameters if each != "self"]
    kept = METHODS[module, name]
    assert tuple(names[: len(kept)]) == kept


@pytest.mark.parametrize(("module", "name"), FIELDS, ids=lambda part: part.rpartition(".")[2])
def test_fields_keep_their_names(module: str, name: str) -> None:
    annotated = getattr(import_module(module), name).__annotations__
    assert [field for field in FIELDS[module, name] if field not in annotated] == []


def test_paths_exist() -> None:
    paths = [ROOT / folder / path for folder, paths in PATHS.items() for path in paths]
    assert [path for path in paths if not path.exists()] == []


@pytest.mark.parametrize("name", REPLACED)
def test_the_page_names_a_replacement(name: str) -> None:
    rows = re.findall(r"^\| (.+?) \| (.+?) \|$", PAGE, re.MULTILINE)
    replacement = next(instead for original, instead in rows if f"`{name}`" in original)
    assert _full_names(replacement)


def test_every_full_name_on_the_page_exists() -> None:
    assert all(resolve_name(name) for name in _full_names(PAGE))


def _full_names(text: str) -> list[str]:
    return re.findall(r"`((?:shared|gateway|commerce_agent|llm_worker)\.[\w.]+)`", text)
