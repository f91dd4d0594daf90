"""Execute the model's tool calls and record their results in the journal."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any, Final, cast

import httpx2
import structlog
from langchain_core.tools import BaseTool, StructuredTool
from pydantic import ValidationError

from commerce_agent.application.agent_tools.confirmation import agreed_recap, unquoted_customer_text
from commerce_agent.application.agent_tools.context import (
    AgentContext,
    AskCancellation,
    AskConsent,
    AskDropped,
    AskSafety,
    AskSilence,
    ErrorResult,
    ToolOutcome,
    always_unsure,
    as_result,
    error_result,
    refusal,
)
from commerce_agent.application.agent_tools.custom_tools import CALL_CUSTOM_TOOL
from commerce_agent.application.agent_tools.handles import HandleRegistry
from commerce_agent.application.agent_tools.sale_overview import SALE_OVERVIEW
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.ports.turns.shop_agent import (
    Effect,
    EffectAlreadyApplied,
    EffectKey,
    Journal,
    ToolRequest,
    ToolResultStep,
    Turn,
)
from commerce_agent.application.services.turns import journal_view as view
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.custom_tool import CustomTool
from commerce_agent.domain.value_objects.replies import Question, TurnFacts
from commerce_agent.infrastructure.llm.input_images import images_in_view
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments, UnknownTool
from commerce_agent.infrastructure.llm.tools.custom_tools import (
    MAX_CUSTOM_CALLS,
    custom_results,
    repeated_call,
    schemas_with,
)
from commerce_agent.infrastructure.llm.tools.decoding import decode_arguments
from commerce_agent.infrastructure.llm.tools.offer import ToolSettings
from commerce_agent.infrastructure.llm.tools.tool_registry import ToolRegistry, arguments_of
from shared.kernel.errors import DomainError, Invalid, Unavailable
from shared.kernel.json_codec import decode_json
from shared.persistence.database import Contended, DatabaseUnavailable

log = structlog.get_logger()


TOOL_TIMEOUT_SECONDS: Final = 50
"""Above three timeouts of a provider's client, and below a turn's default deadline."""
_OUTAGE_NOTE: Final = (
    "A service that this tool needs is not responding. Do not call it again now. Say that you"
    " cannot do this at the moment, and answer the rest. If it cannot wait, call"
    " hand_over_to_human."
)


class WrongState(UnknownTool):
    """The model called a tool that may not run in this conversation state."""

    code = "wrong_state"


class BadArguments(Invalid):
    """The model called a tool with invalid arguments."""

    code = "bad_arguments"
    message = "These arguments cannot be used."


@dataclass(eq=False, repr=False)
class ToolCalls:
    """The tool calls of one run of a turn."""

    turn: Turn
    journal: Journal
    tools: ToolRegistry
    language: str
    ask_consent: AskConsent = always_unsure
    has_checking_model: bool = False
    ask_cancellation: AskCancellation = always_unsure
    ask_safety: AskSafety = always_unsure
    ask_silence: AskSilence = always_unsure
    sees_images: bool = False
    ask_dropped: AskDropped = always_unsure

    def __post_init__(self) -> None:
        self._prompt_passages: list[str] = []
        shown = (
            each for done in view.tool_result_steps(self.journal.steps) for each in done.handles
        )
        self._handles = HandleRegistry((*self.turn.handles, *shown), self.turn.background.catalogue)

    @property
    def state(self) -> ConversationState:
        """The conversation state, including changes made by this turn's tool results."""
        return self._states[-1]

    @property
    def _states(self) -> list[ConversationState]:
        moves = (done.state for done in view.tool_result_steps(self.journal.steps) if done.state)
        return [self.turn.state, *moves]

    @property
    def schemas(self) -> list[dict[str, Any]]:
        """The schemas of the tools on offer."""
        shop = self.turn.shop
        background = self.turn.background
        settings = ToolSettings.of(
            shop,
            has_large_knowledge=background.has_large_knowledge,
            has_orders=background.may_have_orders or self._handles.has_orders,
        )
        return schemas_with(self.tools, shop.custom_tools, settings)

    async def read_overview(self) -> ToolOutcome:
        """Read the basket and the products shown earlier. Nothing is journaled."""
        overview = await self.read(SALE_OVERVIEW)
        self._prompt_passages = [passage.full_text for passage in overview.passages]
        return overview

    async def read(self, name: str) -> ToolOutcome:
        """Run an executor that only reads and is no tool, if there is one."""
        read = self.tools.executors.get(name)
        outcome = (read and await read(self.context_for(name))) or ToolOutcome(result="")
        self._handles.restore_new(outcome.handles)
        return outcome

    def context_for(self, name: str) -> AgentContext:
        """Return the context for code that reads, outside any call of the model."""
        request = ToolRequest(id=name, name=name, args={})
        return self._context(_EffectRecorder(self.journal, request, 0))

    @property
    def agreed(self) -> Question | None:
        """The recap that the customer's pending messages confirm, if any."""
        incoming = list(view.customer_messages(self.journal.steps))
        return agreed_recap(self.turn, incoming)

    async def execute_call(self, call: int, request: ToolRequest, parting_words: str = "") -> None:
        """Execute a tool call and journal its result. ``parting_words`` go with a hand-over.

        A domain error, an outage and a timeout become error results, so that the turn goes on.

        Raises:
            Fenced: this worker has lost the conversation's lease.
            DatabaseUnavailable, Contended: nothing was journaled.
        """
        request = self._decoded(request)
        change = _EffectRecorder(self.journal, request, call, parting_words)
        try:
            async with asyncio.timeout(TOOL_TIMEOUT_SECONDS * self.turn.slowness):
                outcome = await self._run(request, change)
        except DatabaseUnavailable, Contended:
            raise  # not reported to the model: the turn is retried later
        except (Unavailable, OSError, httpx2.HTTPError) as error:
            if change.step is not None:
                raise  # its change may be committed; the retry reads the journal
            log.warning("tool_unavailable", tool=request.name, cause=type(error).__name__)
            outcome = ToolOutcome(result=error_result("tool_unavailable", _OUTAGE_NOTE))
        except EffectAlreadyApplied as earlier:
            await self.journal.adopt(earlier.done, call=call)
            return
        except DomainError as error:
            outcome = refusal(error)
        if outcome is None:
            assert change.step is not None
            await self.journal.adopt(change.step, call=call)
        elif outcome.committed:
            await self.journal.adopt(_result_step(request, outcome), call=call)
        else:
            await self.journal.record_result(_result_step(request, outcome), call=call)

    async def refuse(self, call: int, request: ToolRequest) -> None:
        """Journal an error result for a call over the limit, without executing it."""
        result = error_result("too_many_calls", "This reply has used up its tool calls.")
        step = _result_step(request, ToolOutcome(result=result))
        await self.journal.record_result(step, call=call)

    async def _run(self, request: ToolRequest, change: _EffectRecorder) -> ToolOutcome | None:
        if custom := self._find_custom(request.name):
            return await self._run_custom(custom, request, change)
        tool = self._find(request.name)
        arguments = parse_arguments(arguments_of(tool), request).given()
        assert isinstance(tool, StructuredTool)
        assert tool.coroutine is not None
        returned = await tool.coroutine(self._context(change), **arguments)
        if isinstance(returned, ToolOutcome) or change.step is not None:
            return cast("ToolOutcome | None", returned)
        return _plain_outcome(returned)

    def _decoded(self, request: ToolRequest) -> ToolRequest:
        """Return the request as it is run and stored. The model's step keeps the spelling."""
        if custom := self._find_custom(request.name):
            schema = decode_json(custom.definition.parameters)
            return replace(request, args=decode_arguments(request.args, schema))
        return replace(request, args=self.tools.decode(request.name, request.args))

    def _find_custom(self, name: str) -> CustomTool | None:
        tools = self.turn.shop.custom_tools
        return next((tool for tool in tools if tool.definition.prompt_name == name), None)

    def _find(self, name: str) -> BaseTool:
        """Return a tool that any state of this turn allows. Raises `UnknownTool`, `WrongState`.

        A look at a payment moves the state, though the basket and its recap are still there.
        """
        states = self._states
        if self.turn.asked is not None:
            states.append(ConversationState.CHECKOUT)
        for state in states:
            if tool := self.tools.find(name, state):
                return tool
        error = WrongState if name in self.tools else UnknownTool
        raise error(self.tools.explain_missing(name))

    async def _run_custom(
        self, tool: CustomTool, request: ToolRequest, change: _EffectRecorder
    ) -> ToolOutcome | None:
        """Call one of the shop's own tools. They may run in every state."""
        _check_readable(request)
        if len(custom_results(self.journal.steps)) >= MAX_CUSTOM_CALLS:
            message = "This reply has used up its calls to the shop's own tools."
            return ToolOutcome(result=error_result("too_many_calls", message))
        execute = self.tools.executors[CALL_CUSTOM_TOOL]
        repeats = repeated_call(self.journal.steps, request)
        return await execute(
            self._context(change), tool=tool, arguments=request.args, repeats=repeats
        )

    def _context(self, change: _EffectRecorder) -> AgentContext:
        turn = self.turn
        incoming = tuple(view.customer_messages(self.journal.steps))
        text = unquoted_customer_text(incoming)
        before = (each.text for each in turn.history if each.by == "customer")
        steps = list(view.tool_result_steps(self.journal.steps))
        passages = (text for done in steps for text in done.known.knowledge)
        return AgentContext(
            tenant_id=turn.tenant_id,
            customer_id=turn.customer_id,
            conversation_id=turn.conversation_id,
            state=self.state,
            language=self.language,
            is_foreign=self.language != turn.shop.language,
            currency=turn.shop.currency,
            timezone=turn.shop.timezone,
            now=turn.now,
            shipping=turn.shop.shipping,
            handles=self._handles,
            customer_text=text,
            written="\n".join((*before, text)),
            agreed=self.agreed,
            effect=change.key,
            change=change,
            asked=turn.asked,
            last_recap=turn.last_recap,
            open_question=turn.open_question,
            customer_messages=incoming,
            history=turn.history,
            background=turn.background,
            shop_texts=(turn.shop.about, *turn.shop.policies, *self._prompt_passages, *passages),
            payment_settings=turn.shop.payment_settings,
            delivery=turn.shop.delivery,
            opening_hours=turn.shop.opening_hours,
            last_delivery=turn.customer.last_delivery,
            has_confirmed=view.has_placed_order(steps),
            has_image=self.sees_images and bool(images_in_view(turn.history, incoming)),
            has_price_list=turn.customer.has_price_list,
            has_phone=turn.customer.has_phone,
            shop_address=turn.shop.address,
            storefront_url=turn.shop.storefront_url,
            ask_consent=self.ask_consent,
            ask_cancellation=self.ask_cancellation,
            ask_dropped=self.ask_dropped,
            ask_safety=self.ask_safety,
            ask_silence=self.ask_silence,
            requested_tools=view.requested_tools(self.journal.steps),
            listed=view.listed_lines(steps),
            images=view.images(self.journal.steps),
            next_change=view.next_change(self.journal.steps),
            has_checking_model=self.has_checking_model,
            blocks=view.reply_blocks(self.journal.steps, turn.history),
            parting_words=change.parting_words,
            pointed_at=view.pointed_at(self.journal.steps, turn.history),
        )


class _EffectRecorder:
    """Builds the `Effect` that journals a tool's result in the tool's own transaction."""

    def __init__(self, journal: Journal, request: ToolRequest, call: int, words: str = "") -> None:
        self._journal = journal
        self._request = request
        self._call = call
        self.parting_words = words
        self.step: ToolResultStep | None = None

    def key(self) -> EffectKey:
        return self._journal.effect(self._request, call=self._call)

    def __call__[T](self, describe: Callable[[T], ToolOutcome], /) -> Effect[T]:
        def journaled(outcome: T) -> ToolResultStep:
            self.step = _result_step(self._request, describe(outcome))
            return self.step

        return Effect(self.key(), journaled)


def _plain_outcome(returned: object) -> ToolOutcome:
    """Wrap an executor's text or JSON value. The reply may repeat it like the shop's own text."""
    result = as_result({"result": returned})
    text = returned if isinstance(returned, str) else result
    return ToolOutcome(result=result, known=TurnFacts(knowledge=(text,)))


def _result_step(request: ToolRequest, outcome: ToolOutcome) -> ToolResultStep:
    error = None
    details = outcome.details
    if isinstance(outcome.result, ErrorResult):
        error = outcome.result.code
        details = {**details, **outcome.result.data}

    return ToolResultStep(
        request=request,
        result=str(outcome.result),
        outcome=CallOutcome.of_error(error) if error else outcome.kind,
        error=error,
        details=details,
        facts=outcome.facts,
        handles=outcome.handles,
        state=outcome.state,
        blocks=outcome.blocks,
        images=outcome.images,
        shows=outcome.shows,
        known=outcome.known,
    )


def _check_readable(request: ToolRequest) -> None:
    if request.problem is not None:
        raise BadArguments(f"The arguments could not be read: {request.problem}")


def parse_arguments[A: ToolArguments](schema: type[A], request: ToolRequest) -> A:
    """Validate a call's decoded arguments. Raises `BadArguments`."""
    _check_readable(request)
    try:
        return schema.model_validate(dict(request.args))
    except ValidationError as error:
        raise BadArguments(_describe_errors(error)) from error


def _describe_errors(error: ValidationError) -> str:
    """Describe which arguments are invalid and why, without repeating their values."""
    problems = error.errors(include_url=False, include_input=False, include_context=False)
    return "; ".join(
        f"{'.'.join(map(str, each['loc']))[:40] or 'arguments'}: {each['msg']}"
        for each in problems[:3]
    )
