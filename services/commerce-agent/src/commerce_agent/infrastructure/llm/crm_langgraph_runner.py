"""The shop agent's LangGraph graph: call the model, run the tools it requests, check its draft.

The turn's journal takes the place of a checkpointer. Each node writes its work there, and the
turn's policy chooses the next node from it, so a resumed turn enters where the last worker stopped.
"""

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, replace
from datetime import timedelta
from functools import partial
from typing import Literal, TypedDict, cast

from langgraph.graph import START, StateGraph
from langgraph.graph.state import CompiledStateGraph
from langgraph.types import Command

from commerce_agent.application.agent_tools.context import ToolExecutor, ToolOutcome
from commerce_agent.application.agent_tools.order_results import CURRENT_ORDERS
from commerce_agent.application.agent_tools.sale_overview import NAMED_GOODS
from commerce_agent.application.ports.turns.actions import CORRECTED
from commerce_agent.application.ports.turns.shop_agent import (
    AgentOutcome,
    Block,
    Draft,
    Journal,
    ModelResponseStep,
    Silence,
    ToolRequest,
    Turn,
)
from commerce_agent.application.ports.turns.tool_names import CONFIRM, HAND_OVER, REPLY, WITHDRAW
from commerce_agent.application.services.turns import journal_view as view
from commerce_agent.application.services.turns.policy import MAX_TOOL_CALLS, Work, next_action
from commerce_agent.application.services.turns.recap_answer import has_agreed_in_vain
from commerce_agent.application.services.turns.situation import Situation
from commerce_agent.domain.services.intents.language import choose_language
from commerce_agent.domain.services.reply_check.fallback_replies import (
    FallbackReason,
)
from commerce_agent.domain.services.text.blocks import (
    insert_blocks,
    strip_placeholder,
    strip_placeholders,
)
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.replies import STAFF_NOTIFIED
from commerce_agent.infrastructure.llm.chat_model import ChatModel, NoCompletion
from commerce_agent.infrastructure.llm.checking_model import CheckingModel
from commerce_agent.infrastructure.llm.draft_check import DraftCheck, is_bare_refusal
from commerce_agent.infrastructure.llm.prompts import PROMPT_VERSION
from commerce_agent.infrastructure.llm.tool_calls import ToolCalls
from commerce_agent.infrastructure.llm.tools.tool_registry import ToolRegistry
from llm_worker.application.ports.llm_settings import TenantLLMSettings
from llm_worker.infrastructure.llm.model_call import ModelCaller
from shared.media.folder import MediaStore

_PARTING_CHECK_TIME = timedelta(seconds=15)
"""The longest that checking the model's words may delay a hand-over."""

Monotonic = Callable[[], float]


@dataclass(eq=False, repr=False)
class CRMLangGraphRunner:
    """Runs conversation turns. One instance per process; it holds no per-turn state.

    ``media`` stores the customers' images. Without it, the model gets no images.
    """

    caller: ModelCaller
    executors: Mapping[str, ToolExecutor]
    _: KW_ONLY
    monotonic: Monotonic = time.monotonic
    media: MediaStore | None = None

    def __post_init__(self) -> None:
        self._tools = ToolRegistry(self.executors)
        self._graph = _build_graph()

    async def run(
        self, turn: Turn, journal: Journal, model_settings: TenantLLMSettings
    ) -> AgentOutcome:
        """Resume the turn from its journal and run until it has an outcome.

        Pending tool calls run first, and a pending draft is validated. The limits on model and
        tool calls apply to the whole turn, however often it is resumed. Each prompt goes to
        the chain that ``model_settings`` selects for its size: the turn's model, then its
        fallbacks.

        Raises:
            AgentUnavailable: no model is available, or the tenant's model is misconfigured.
            Fenced: this worker has lost the conversation's lease.
        """
        run = _AgentRun(
            turn, journal, model_settings, self.caller, self._tools, self.monotonic, self.media
        )
        await run.read_overview()
        state = await self._graph.ainvoke({"run": run, "outcome": None})
        outcome = cast(AgentOutcome, state["outcome"])
        if isinstance(outcome, Draft):
            outcome = replace(outcome, has_agreed=run.has_agreed())
        if isinstance(outcome, Draft | Silence):
            return replace(outcome, prompt_version=PROMPT_VERSION)
        return outcome


class _State(TypedDict):
    run: _AgentRun
    outcome: AgentOutcome | None
    """Set by the node that ends the turn."""


_Node = Literal["model", "tools", "reply"]
_Next = Command[Literal["model", "tools", "reply", "__end__"]]


def _build_graph() -> CompiledStateGraph[_State]:
    async def model(state: _State) -> _Next:
        return _go_on(state, await state["run"].call_model())

    async def tools(state: _State) -> _Next:
        await state["run"].run_tools()
        return _go_on(state, None)

    async def reply(state: _State) -> _Next:
        return _go_on(state, await state["run"].reply())

    # async, because LangGraph runs a plain function in a thread
    async def enter(state: _State) -> _Node:
        return state["run"].next_node()

    graph = StateGraph(_State)
    graph.add_node(model).add_node(tools).add_node(reply).add_conditional_edges(START, enter)
    return graph.compile(checkpointer=False)


def _go_on(state: _State, outcome: AgentOutcome | None) -> _Next:
    """Go to the next node, or end with the outcome. It is cheaper than a conditional edge."""
    if outcome is None:
        return Command(goto=state["run"].next_node())
    return Command(goto="__end__", update={"outcome": outcome})


class _AgentRun:
    """One run of one turn: the work of the graph's nodes."""

    def __init__(
        self,
        turn: Turn,
        journal: Journal,
        llm: TenantLLMSettings,
        caller: ModelCaller,
        tools: ToolRegistry,
        monotonic: Monotonic,
        media: MediaStore | None,
    ) -> None:
        self._turn = turn
        self._journal = journal
        self._monotonic = monotonic
        self._started_at = monotonic()
        self._is_too_long = False
        self._language = reply_language(turn, journal)
        self._model = ChatModel(turn, journal, llm, caller, media, self._language, self._time_left)
        checker = CheckingModel(turn, journal, llm, caller)
        self._is_checked = checker.is_on()
        config = llm.models.get(turn.llm_config_name)
        self._is_offline = bool(config and config.provider.is_offline)  # its calls cost nothing
        self._calls = ToolCalls(
            turn,
            journal,
            tools,
            self._language,
            has_checking_model=self._is_checked,
            sees_images=bool(config and config.sees_images),
            ask_consent=partial(checker.consent, left=self._time_left),
            ask_cancellation=partial(checker.cancellation, left=self._time_left),
            ask_dropped=partial(checker.dropped, left=self._time_left),
            ask_safety=partial(checker.safety, left=self._time_left),
            ask_silence=partial(checker.silence, left=self._time_left),
        )
        self._overview = ToolOutcome(result="")
        read_orders = partial(self._calls.read, CURRENT_ORDERS)
        self._check = DraftCheck(turn, journal, llm, caller, read_orders)

    async def read_overview(self) -> None:
        """Read the basket and the earlier products, which the prompt shows and replies may cite."""
        self._overview = await self._calls.read_overview()

    def next_node(self) -> _Node:
        """Return the node that carries out the policy's next action."""
        action = next_action(self._situation())
        if action is Work.CALL_MODEL:
            return "model"
        is_call = action is Work.RUN_TOOL or isinstance(action, ModelResponseStep)
        return "tools" if is_call else "reply"

    async def call_model(self) -> Draft | None:
        """Call the model and journal its completion. Return a fallback draft if there is none."""
        try:
            step = await self._model.complete(self._overview, self._calls.schemas)
        except NoCompletion as error:
            self._is_too_long = error.fault is FallbackReason.CAPS
            return None if self._is_too_long else self._situation().fallback(error.fault)
        left = max(MAX_TOOL_CALLS - view.tool_calls(self._journal.steps), 1)
        await self._journal.record_response(replace(step, tool_calls=step.tool_calls[:left]))
        return None

    async def run_tools(self) -> None:
        """Run the tool calls that the model or code requests, one at a time."""
        while True:
            now = self._situation()
            action = next_action(now)
            if isinstance(action, ModelResponseStep):
                await self._journal.record_response(action)
            elif action is Work.RUN_TOOL and now.last is not None:
                await self._run_tool(now.last.spoken, *now.last.pending()[0])
            else:
                return

    async def reply(self) -> AgentOutcome | None:
        """Return the turn's outcome, or ``None`` if the check has rejected its draft."""
        now = self._situation()
        action = next_action(now)
        if isinstance(action, AgentOutcome):
            return action
        assert now.unchecked_draft is not None
        return await self._check_draft(now.unchecked_draft, now)

    def has_agreed(self) -> bool:
        return has_agreed_in_vain(self._situation())

    def _situation(self) -> Situation:
        return Situation(
            turn=self._turn,
            steps=tuple(self._journal.steps),
            language=self._language,
            is_too_long=self._is_too_long,
            has_checking_model=self._is_checked,
            named_goods=() if self._is_offline else self._overview.details.get(NAMED_GOODS, ()),
        )

    async def _run_tool(self, response: ModelResponseStep, call: int, request: ToolRequest) -> None:
        # Code's own calls and a hand-over still run, or staff could not be told of the limit.
        is_limited = bool(response.config_name) and request.name != HAND_OVER
        if is_limited and view.tool_calls(self._journal.steps) >= MAX_TOOL_CALLS:
            # still needs a result: a turn with pending calls cannot take a new message
            await self._calls.refuse(call, request)
            return
        words = await self._parting_words(response, request) if request.name == HAND_OVER else ""
        await self._calls.execute_call(call, request, words)
        if self._outdates_overview(request):
            await self.read_overview()

    def _outdates_overview(self, request: ToolRequest) -> bool:
        """Check for a call that changes a listed order, or ends the basket before another."""
        *_, done = view.tool_result_steps(self._journal.steps)
        if CORRECTED in done.details:
            return True
        if request.name == CONFIRM:
            return self._turn.background.more_follows
        return request.action in (WITHDRAW, "withdraw_return")

    async def _parting_words(self, response: ModelResponseStep, request: ToolRequest) -> str:
        """Return a hand-over's blocks, with the model's text if it passes the check unrepaired."""
        reply = request.args.get(REPLY)
        text = (reply.strip() if isinstance(reply, str) else "") or response.text
        now = self._situation()
        if not any(map(str.isalnum, strip_placeholders(text))) or is_bare_refusal(text):
            return now.parting_words()
        blocks = [replace(each, text="") if each.question else each for each in now.blocks]
        shown = replace(self._overview, facts=(*self._overview.facts, STAFF_NOTIFIED))
        draft = replace(response, text=text, tool_calls=())
        left = min(self._time_left() / 2, _PARTING_CHECK_TIME)
        if problems := await self._check.problems(draft, blocks, shown, left):
            await self._check.reject(draft, problems)
        return now.parting_words("" if problems else to_whatsapp(text))

    async def _check_draft(self, draft: ModelResponseStep, now: Situation) -> Draft | None:
        """Return the reply of a draft that passes the check, and journal a refusal otherwise."""
        if not insert_blocks(to_whatsapp(draft.text), now.blocks):
            return now.fallback(FallbackReason.NO_ANSWER)  # only an image or a divider
        if is_bare_refusal(draft.text):
            return now.fallback(FallbackReason.REFUSED)
        problems = await self._check.problems(draft, now.blocks, self._overview, self._time_left())
        if not problems:
            text = self._with_repeated_recap_last(draft.text, now.blocks)
            return now.draft(now.completed(text))
        answer = self._check.answer(draft, problems, self._language)
        await self._check.reject(draft, problems, answer)
        return None

    def _time_left(self) -> timedelta:
        return self._turn.deadline - timedelta(seconds=self._monotonic() - self._started_at)

    def _with_repeated_recap_last(self, text: str, blocks: Sequence[Block]) -> str:
        """Make a recap that is shown for the second time the end of the reply.

        A model that asks something else after every recap would otherwise never get a valid yes.
        """
        asked = self._turn.asked
        for block in blocks:
            if asked is not None and block.question == asked.question:
                return strip_placeholder(text, block)
        return text


def reply_language(turn: Turn, journal: Journal) -> str:
    current = [
        each.words for each in view.customer_messages(journal.steps) if not each.is_untranscribed
    ]
    earlier = [text.text for text in turn.history if text.by == "customer"]
    recent = reversed([*earlier, *current])
    return choose_language(turn.customer.language, recent, turn.shop.language)
