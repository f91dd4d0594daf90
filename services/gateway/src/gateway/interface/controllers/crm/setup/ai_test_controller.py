"""Routes for a shop's tests of its AI, and their runs."""

from collections.abc import Mapping
from operator import not_
from typing import Annotated, Literal
from uuid import UUID

from fastapi import Depends
from pydantic import AliasChoices, Field, StringConstraints, field_validator

from commerce_agent.application.services.ai_tests.ai_test_service import AiTestService
from commerce_agent.domain.entities.ai_test import AiTest, AiTestRun, Ending, Verdict
from gateway.application.services.llm.configs import LLMConfigs
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.common import PageOf, RequestBody, ResponseBody, from_attributes
from gateway.interface.schemas.money import MoneyInput
from gateway.interface.schemas.units import ExactInput, exact_beside
from shared.kernel import limits
from shared.kernel.errors import Invalid
from shared.kernel.exact import exact, json_number, nearest_count, with_decimals
from shared.kernel.ids import ConversationId, TenantId

router = tenant_router("/ai", tag="knowledge")

Reader = Annotated[TenantId, Depends(PathTenant(Scope.CONVERSATIONS_READ))]
Writer = Annotated[TenantId, Depends(PathTenant(Scope.TENANT_WRITE))]
Text = Annotated[str, StringConstraints(pattern=r"\S", max_length=limits.MESSAGE)]
Sku = Annotated[str, Field(max_length=limits.SKU)]
Count = Annotated[int, Field(ge=0, le=10**12)]


class AiTestCreate(RequestBody):
    """Either `messages` or `conversation_id`. A chat alone expects what happened in it."""

    messages: list[Text] = Field(default=[], max_length=limits.AI_TEST_MESSAGES)
    conversation_id: ConversationId | None = None
    expectation: Text | None = Field(default=None, description="The right reply, in words.")
    order_placed: bool | None = None
    lines: dict[Sku, Count] | None = Field(default=None, description="Quantities by SKU.")
    exact_lines: dict[Sku, ExactInput] = Field(
        default={}, description="`lines` with decimals. Each counts only if it rounds to its line."
    )
    total: Annotated[Count, MoneyInput()] | None = Field(
        default=None, description="Minor units, before payment fees."
    )
    handed_over: bool | None = None

    def expected(self) -> Ending:
        steps = {
            sku: json_number(exact_beside(self.exact_lines.get(sku), whole, least=1))
            for sku, whole in (self.lines or {}).items()
        }
        lines = None if self.lines is None else steps
        but = ("messages", "conversation_id", "expectation", "exact_lines")
        return self.build(Ending, but=but, words=self.expectation or "", lines=lines)


class EndingResponse(ResponseBody):
    """The end of a chat, as expected or as found. An empty field expects nothing."""

    words: str = ""
    order_placed: bool | None = None
    lines: dict[str, int] | None = Field(default=None, description="Steps by SKU, rounded.")
    exact_lines: dict[str, float] = Field(
        default={},
        validation_alias=AliasChoices("exact_lines", "lines"),
        exclude_if=not_,
        description="The `lines` that have decimals.",
    )
    total: int | None = None
    handed_over: bool | None = None

    @field_validator("lines", mode="before")
    @classmethod
    def _round(cls, lines: Mapping[str, float] | None) -> Mapping[str, float] | None:
        return lines and {sku: nearest_count(exact(steps)) for sku, steps in lines.items()}

    @field_validator("exact_lines", mode="before")
    @classmethod
    def _keep_decimals(cls, lines: Mapping[str, float] | None) -> Mapping[str, float]:
        return {sku: steps for sku, steps in (lines or {}).items() if with_decimals(exact(steps))}


class OutcomeResponse(ResponseBody):
    """One play of a test."""

    verdict: Verdict
    cause: str = ""
    reason: str = ""
    chat: list[tuple[str, str]] = []
    found: EndingResponse = EndingResponse()
    cost_nanos: int = 0
    settings: str = ""


class AiTestResponse(ResponseBody):
    id: UUID
    messages: list[str]
    expected: EndingResponse
    conversation_id: ConversationId | None
    is_starter: bool


class AiTestRunCreate(RequestBody):
    """Settings to try without saving them."""

    model: Annotated[str, Field(min_length=1, max_length=limits.CONFIG_NAME)] | None = None
    persona: str | None = Field(default=None, max_length=limits.PERSONA)
    instructions: list[str] | None = Field(default=None, max_length=limits.INSTRUCTIONS)


class AiTestResultResponse(ResponseBody):
    test_id: UUID
    messages: list[str]
    verdict: Verdict | Literal["waiting"]
    is_worse: bool = Field(description="It failed, and passed with the saved settings.")
    outcome: OutcomeResponse | None
    before: OutcomeResponse | None


class AiTestRunResponse(ResponseBody):
    id: UUID
    status: Literal["running", "completed"]
    model: str | None = Field(description="Null for the shop's own.")
    passed: int
    failed: int
    no_verdict: int
    results: list[AiTestResultResponse]

    @classmethod
    def of(cls, run: AiTestRun) -> AiTestRunResponse:
        counts = {name: run.count(name) for name in ("passed", "failed", "no_verdict")}
        return from_attributes(cls, run, **counts)


@router.get("/tests")
async def list_ai_tests(tenant: Reader, tests: Service[AiTestService]) -> PageOf[AiTestResponse]:
    """List all tests: the shop's own, newest first, and then those made from its catalogue."""
    return PageOf(data=list(map(AiTestResponse.model_validate, await tests.sync_and_list(tenant))))


@router.post("/tests", status_code=201)
async def create_ai_test(
    body: AiTestCreate, tenant: Writer, caller: CurrentCaller, tests: Service[AiTestService]
) -> AiTestResponse:
    """Add a test. Returns 422 `incomplete_ai_test` without a message or anything to expect.

    Also needs the scope `conversations:read`.
    """
    caller.require(Scope.CONVERSATIONS_READ)
    expected = body.expected()
    if body.conversation_id is None:
        test = await tests.save(tenant, AiTest(messages=tuple(body.messages), expected=expected))
    elif body.messages:
        raise Invalid("give messages or conversation_id, not both")
    else:
        test = await tests.add_from_chat(tenant, body.conversation_id, expected=expected)
    return AiTestResponse.model_validate(test)


@router.delete("/tests/{test_id}", status_code=204)
async def delete_ai_test(test_id: UUID, tenant: Writer, tests: Service[AiTestService]) -> None:
    """Delete a test and its results."""
    await tests.remove(tenant, test_id)


@router.post("/test-runs", status_code=202)
async def start_ai_test_run(
    tenant: Writer,
    caller: CurrentCaller,
    tests: Service[AiTestService],
    models: Service[LLMConfigs],
    body: AiTestRunCreate | None = None,
) -> AiTestRunResponse:
    """Run all tests in the background. `model` names one of the shop's LLM configurations.

    Also needs the scope `conversations:read`.
    """
    caller.require(Scope.CONVERSATIONS_READ)
    profile = body.model_dump(exclude_none=True) if body else {}
    if model := profile.pop("model", None):
        await models.get(tenant, model)
    run = await tests.save_run(tenant, AiTestRun(model=model, profile=profile), start=True)
    return AiTestRunResponse.of(run)


@router.get("/test-runs/{run_id}")
async def get_ai_test_run(
    run_id: UUID, tenant: Reader, tests: Service[AiTestService]
) -> AiTestRunResponse:
    """Get a run with its results so far. A shop keeps its last 20 runs."""
    return AiTestRunResponse.of(await tests.get_run(tenant, run_id))
