"""The runner of job pipelines: a single agent, or the multi-agent LangGraph graph."""

import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import timedelta
from typing import Any, Literal

from langchain_core.messages import HumanMessage
from langgraph.graph import END, START, StateGraph
from langgraph.graph.state import CompiledStateGraph

from llm_worker.application.dto.processing_dto import RunRecord
from llm_worker.application.services.processing_service import Agent, TextStream
from llm_worker.domain.entities.agent_config import AgentType
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.services.job_retry import time_for_fallback
from llm_worker.domain.value_objects.job_options import NO_OPTIONS, JobOptions
from llm_worker.infrastructure.llm.agent_nodes import (
    as_langchain,
    fallback_agent_node,
    fallback_completion,
    followup_agent_node,
    initial_state,
    main_agent_node,
    moderation_node,
    router_node,
)
from llm_worker.infrastructure.llm.agent_state import AgentState
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.llm.pipeline_run import Monotonic, PipelineRun
from shared.kernel.errors import DomainError

_DEFAULT_DEADLINE = timedelta(minutes=10)
"""The deadline of a run if the caller sets none."""

AfterRouter = Literal["main_agent", "followup_agent", "fallback_agent"]


class LangGraphRunner:
    """Runs job pipelines. One per process: the graph is compiled once and is stateless."""

    def __init__(
        self,
        caller: ModelCaller,
        *,
        monotonic: Monotonic = time.monotonic,
        may_decline: bool = True,
    ) -> None:
        self._caller = caller
        self._monotonic = monotonic
        self._may_decline = may_decline
        self._graph = self._build_multi_agent_workflow()

    async def run(
        self,
        config: LLMConfig,
        system_prompt: str,
        user_prompt: str,
        *,
        fallbacks: Sequence[LLMConfig] = (),
        deadline: timedelta = _DEFAULT_DEADLINE,
        record: RunRecord | None = None,
        stream: TextStream | None = None,
        options: JobOptions = NO_OPTIONS,
    ) -> tuple[str, int]:
        """Run a single agent, without the graph, and return its text and total token count.

        ``fallbacks`` are tried if ``config`` fails. Each attempt is added to ``record``, even if
        this raises. The messages of ``options``, if it has any, take the place of ``user_prompt``.

        Raises:
            InvalidResponse: the text is unusable; includes `CompletionTruncated` and
                `CompletionRefused`.
            ModelUnavailable: all models are temporarily unavailable.
            DomainError: any other error of ``config``.
        """
        record = RunRecord() if record is None else record
        agent = Agent(system_prompt=system_prompt, models=(config, *fallbacks))
        run = self._run({AgentType.MAIN: agent}, deadline, record, stream, options)
        given = options.messages
        messages = as_langchain(given) if given else [HumanMessage(user_prompt)]
        text = await run.answer(AgentType.MAIN, messages)
        return text, record.tokens

    async def run_multi_agent(
        self,
        config: LLMConfig,
        agent_configs: Mapping[AgentType, Agent],
        user_prompt: str,
        context: Mapping[str, Any] | None = None,
        needs_moderation: bool = True,
        *,
        retry_count: int = 0,
        deadline: timedelta = _DEFAULT_DEADLINE,
        record: RunRecord | None = None,
        stream: TextStream | None = None,
        options: JobOptions = NO_OPTIONS,
    ) -> tuple[str, int, AgentType]:
        """Run the graph and return the text, the total token count and the agent that replied.

        Agents missing from ``agent_configs`` use ``config``. The moderation verdict is stored in
        ``record``.

        Raises: as `run`, except that an invalid reply of the main agent goes to the fallback,
            as do the errors that its ``answers_after`` selects.
        """
        record = RunRecord() if record is None else record
        agents = {kind: Agent(system_prompt="", models=(config,)) for kind in AgentType}
        run = self._run({**agents, **agent_configs}, deadline, record, stream, options)
        if run.agents[AgentType.FALLBACK].answers_after is not None:
            run.fallback_seconds = time_for_fallback(deadline).total_seconds()

        state = initial_state(
            user_prompt,
            context or {},
            needs_moderation=needs_moderation,
            retry_count=retry_count,
            messages=options.messages,
        )
        try:
            final_state = await self._graph.ainvoke(state, context=run)
        except DomainError as error:
            text = await _answer_after_error(run, user_prompt, error)
            return text, record.tokens, AgentType.FALLBACK
        return final_state["final_response"], record.tokens, AgentType(final_state["agent_type"])

    def _run(
        self,
        agents: Mapping[AgentType, Agent],
        deadline: timedelta,
        record: RunRecord,
        stream: TextStream | None,
        options: JobOptions,
    ) -> PipelineRun:
        return PipelineRun(
            caller=self._caller,
            agents=agents,
            end=self._monotonic() + deadline.total_seconds(),
            record=record,
            stream=stream,
            monotonic=self._monotonic,
            may_decline=self._may_decline,
            options=options,
        )

    def _build_multi_agent_workflow(self) -> CompiledStateGraph[Any, Any, Any, Any]:
        graph = StateGraph(AgentState, context_schema=PipelineRun)
        graph.add_node("moderation", moderation_node)
        graph.add_node("router", router_node)
        graph.add_node("main_agent", main_agent_node)
        graph.add_node("followup_agent", followup_agent_node)
        graph.add_node("fallback_agent", fallback_agent_node)
        graph.add_edge(START, "moderation")
        graph.add_edge("moderation", "router")
        graph.add_conditional_edges("router", self._route_after_router)
        graph.add_conditional_edges("main_agent", self._route_after_main)
        graph.add_edge("followup_agent", END)
        graph.add_edge("fallback_agent", END)
        return graph.compile()

    @staticmethod
    def _route_after_router(state: AgentState) -> AfterRouter:
        routes: dict[str, AfterRouter] = {
            "followup": "followup_agent",
            "fallback": "fallback_agent",
        }
        return routes.get(state["agent_type"], "main_agent")

    @staticmethod
    def _route_after_main(state: AgentState) -> Literal["fallback_agent", "__end__"]:
        return "fallback_agent" if state["error"] is not None else "__end__"


async def _answer_after_error(run: PipelineRun, user_prompt: str, error: DomainError) -> str:
    """Return the fallback agent's answer. Raise ``error`` if it may not answer, or fails too."""
    answers_after = run.agents[AgentType.FALLBACK].answers_after
    was_asked = any(attempt.agent == AgentType.FALLBACK for attempt in run.record.attempts)
    if answers_after is not None and not was_asked and answers_after(error):
        with suppress(DomainError):  # the job's attempts keep this second error
            return await fallback_completion(run, user_prompt, run.record.moderation)
    raise error
