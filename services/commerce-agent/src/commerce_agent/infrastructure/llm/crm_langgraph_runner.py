"""The shop agent's LangGraph graph: call the model, run the tools it requests, check its draft.

The turn's journal takes the place of a checkpointer. Each node writes its work there, and the next
node is chosen from it, so a resumed turn enters the graph where the last worker stopped.
"""

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Literal, TypedDict, cast

from langgraph.graph import START, StateGraph
from langgraph.graph.state import CompiledStateGraph
from langgraph.types import Command

from commerce_agent.application.agent_tools.confirmation import unconfirming_tap
from commerce_agent.application.agent_tools.context import ToolExecutor, ToolOutcome
from commerce_agent.application.agent_tools.knowledge import NEEDS_PERSON, SOURCE_BLOCK
from commerce_agent.application.agent_tools.order_results import CURRENT_ORDERS
from commerce_agent.application.ports.turns.shop_agent import (
    AgentOutcome,
    Block,
    Draft,
    HandedOver,
    Journal,
    ModelResponseStep,
    ToolRequest,
    Turn,
)
from commerce_agent.domain.services.customer_texts.consent import GO_ON_LINES
from commerce_agent.domain.services.customer_texts.orders import reply_to_tap
from commerce_agent.domain.services.customer_texts.system import please_type_line
from commerce_agent.domain.services.intents.language import choose_language
from commerce_agent.domain.services.reply_check.evidence import Problem
from commerce_agent.domain.services.reply_check.fallback_replies import (
    FallbackReason,
    fallback_reply,
)
from commerce_agent.domain.services.text.blocks import insert_blocks, strip_placeholder
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.replies import STAFF_NOTIFIED
from commerce_agent.infrastructure.llm import journal_view as view
from commerce_agent.infrastructure.llm.chat_model import ChatModel, NoCompletion
from commerce_agent.infrastructure.llm.checking_model import CheckingModel
from commerce_agent.infrastructure.llm.code_steps import (
    CONFIRM_STEP,
    UNANSWERED,
    asks_about_safety,
    cart_step,
    escalation_step,
    is_answered_by_block,
    payment_step,
    proof_step,
    safety_step,
    staff_step,
)
from commerce_agent.infrastructure.llm.draft_check import NO_VERDICT, DraftCheck, is_bare_refusal
from commerce_agent.infrastructure.llm.prompts import PROMPT_VERSION
from commerce_agent.infrastructure.llm.tool_calls import ToolCalls
from commerce_agent.infrastructure.llm.tools.hand_over_tools import HAND_OVER
from commerce_agent.infrastructure.llm.tools.order_tools import CONFIRM, REPLY
from commerce_agent.infrastructure.llm.tools.payment_tools import PAY
from commerce_agent.infrastructure.llm.tools.tool_registry import ToolRegistry
from llm_worker.application.ports.llm_settings import TenantLLMSettings
from llm_worker.infrastructure.llm.model_call import ModelCaller
from shared.media.folder import MediaStore

MAX_MODEL_CALLS = 8
MAX_TOOL_CALLS = 30

_PARTING_CHECK_TIME = timedelta(seconds=15)
"""The longest that checking the model's words may delay a hand-over."""

Monotonic = Callable[[], float]


class CRMLangGraphRunner:
    """Runs conversation turns. One instance per process; it holds no per-turn state."""

    def __init__(
        self,
        caller: ModelCaller,
        executors: Mapping[str, ToolExecutor],
        *,
        monotonic: Monotonic = time.monotonic,
        media: MediaStore | None = None,
    ) -> None:
        """``media`` stores the customers' images. Without it, the model gets no images."""
        self._caller = caller
        self._media = media
        self._tools = ToolRegistry(executors)
        self._monotonic = monotonic
        self._graph = _build_graph()

    async def run(self, turn: Turn, journal: Journal, setup: TenantLLMSettings) -> AgentOutcome:
        """Resume the turn from its journal and run until it has an outcome.

        Pending tool calls run first, and a pending draft is validated. `MAX_MODEL_CALLS` and
        `MAX_TOOL_CALLS` apply to the whole turn, however often it is resumed. Each prompt goes to
        the chain that ``setup`` selects for its size: the turn's model, then its fallbacks.

        Raises:
            AgentUnavailable: no model is available, or the tenant's model is misconfigured.
            Fenced: this worker has lost the conversation's lease.
        """
        run = _AgentRun(
            turn, journal, setup, self._caller, self._tools, self._monotonic, self._media
        )
        await run.read_overview()
        state = await self._graph.ainvoke({"run": run, "outcome": None})
        return cast(AgentOutcome, state["outcome"])


class _State(TypedDict):
    run: "_AgentRun"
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
        self._turn, self._journal = turn, journal
        self._monotonic = monotonic
        self._started_at = monotonic()
        self._language = _language(turn, journal)
        self._model = ChatModel(turn, journal, llm, caller, media, self._language, self._time_left)
        checker = CheckingModel(turn, journal, llm, caller)
        consent = partial(checker.consent, left=self._time_left)
        cancellation = partial(checker.cancellation, left=self._time_left)
        self._is_checked = checker.is_on()
        self._calls = ToolCalls(
            turn, journal, tools, self._language, consent, self._is_checked, cancellation
        )
        self._overview = ToolOutcome(result="")
        read_orders = partial(self._calls.read, CURRENT_ORDERS)
        self._check = DraftCheck(turn, journal, llm, caller, read_orders)

    async def read_overview(self) -> None:
        """Read the basket and the earlier products, which the prompt shows and replies may cite."""
        self._overview = await self._calls.read_overview()

    def next_node(self) -> _Node:
        """Choose the next node from the journal. The model comes last, if nothing else is due."""
        last = self._last_exchange()
        if last is not None and self._calls.ended_by(last):
            return "reply"
        if (last is not None and last.pending()) or self._step_by_code(last):
            return "tools"
        return "reply" if _unchecked_draft(last) or self._reply_by_code(last) else "model"

    async def call_model(self) -> Draft | None:
        """Call the model and journal its completion. Return a fallback draft if there is none."""
        try:
            step = await self._model.complete(self._overview.result, self._calls.schemas)
        except NoCompletion as error:
            return self._fallback_draft(error.fault)
        left = max(MAX_TOOL_CALLS - view.tool_calls(self._journal.steps), 1)
        await self._journal.record_response(replace(step, tool_calls=step.tool_calls[:left]))
        return None

    async def run_tools(self) -> None:
        """Run the tool calls that the model or code requests, one at a time."""
        while (last := self._last_exchange()) is None or not self._calls.ended_by(last):
            if (step := self._step_by_code(last)) is not None:
                await self._journal.record_response(step)
            elif last is not None and (pending := last.pending()):
                await self._run_tool(last.spoken, *pending[0])
            else:
                return

    async def reply(self) -> AgentOutcome | None:
        """Return the turn's outcome, or ``None`` if the check has rejected its draft."""
        last = self._last_exchange()
        if last is not None and self._calls.ended_by(last):
            return HandedOver()
        if (draft := _unchecked_draft(last)) is not None:
            return await self._validate_draft(draft)
        return self._reply_by_code(last)

    def _last_exchange(self) -> view.Exchange | None:
        exchanges = view.exchanges(self._journal.steps)
        return exchanges[-1] if exchanges else None

    def _step_by_code(self, last: view.Exchange | None) -> ModelResponseStep | None:
        """Return the tool call that code makes next. Only a hand-over precedes pending calls."""
        steps = self._journal.steps
        if step := staff_step(self._turn, steps):
            return step
        if last is not None and last.pending():
            return None
        turn = self._turn
        if step := safety_step(turn, steps) or cart_step(steps) or proof_step(steps):
            return step
        if last is not None and last.is_waiting_draft:
            return None
        if self._calls.agreed and not view.called_tool_since_last_message(steps, CONFIRM):
            return CONFIRM_STEP
        return payment_step(last)

    def _reply_by_code(self, last: view.Exchange | None) -> Draft | None:
        """Return the reply of a turn that needs no model call, or may make no more."""
        if last is None and self._has_only_untranscribed():
            return Draft(text=please_type_line(self._language), prompt_version=PROMPT_VERSION)
        if last is not None and UNANSWERED in last.done and not (last.heard or last.discarded):
            return self._fallback_draft(FallbackReason.INVALID_DRAFT)
        is_unguarded = not self._is_checked and any(e.name == NEEDS_PERSON for e in self._blocks())
        if is_unguarded and asks_about_safety(self._turn, self._journal.steps):
            return replace(self._fallback_draft(FallbackReason.UNCHECKED), fault=None)
        has_returns = self._turn.background.has_returns
        if last is not None and is_answered_by_block(self._journal.steps, has_returns=has_returns):
            blocks = self._blocks()
            if any(each.is_owed for each in blocks):
                return self._draft("", blocks)
        if last is None and (line := self._reply_to_tap()):
            return Draft(text=line, prompt_version=PROMPT_VERSION)
        return self._fallback_draft(FallbackReason.CAPS) if self._is_over_limit() else None

    def _reply_to_tap(self) -> str | None:
        """Answer a tap on Change or on an outdated Confirm button, which needs no model."""
        asked = self._turn.asked
        tapped = unconfirming_tap(asked, list(view.customer_messages(self._journal.steps)))
        return tapped and reply_to_tap(tapped, asked.question if asked else None, self._language)

    async def _run_tool(self, response: ModelResponseStep, call: int, request: ToolRequest) -> None:
        if view.tool_calls(self._journal.steps) >= MAX_TOOL_CALLS:
            # still needs a result: a turn with pending calls cannot take a new message
            await self._calls.refuse(call, request)
            return
        words = await self._parting_words(response, request) if request.name == HAND_OVER else ""
        await self._calls.execute_call(call, request, words)
        if request.args.get("withdraw"):  # the overview still lists the request as waiting
            await self.read_overview()

    async def _parting_words(self, response: ModelResponseStep, request: ToolRequest) -> str:
        """Return a hand-over's blocks, with the model's text if it passes the check unrepaired."""
        reply = request.args.get(REPLY)
        text = (reply.strip() if isinstance(reply, str) else "") or response.text
        sent = view.hand_over_blocks(self._journal.steps)
        if not any(map(str.isalnum, text)) or is_bare_refusal(text):
            return insert_blocks("", sent)
        blocks = [replace(each, text="") if each.question else each for each in self._blocks()]
        shown = replace(self._overview, facts=(*self._overview.facts, STAFF_NOTIFIED))
        draft = replace(response, text=text, tool_calls=())
        left = min(self._time_left() / 2, _PARTING_CHECK_TIME)
        if problems := await self._check.problems(draft, blocks, shown, left):
            await self._check.reject(draft, problems)
        return insert_blocks("" if problems else to_whatsapp(text), sent)

    def _has_only_untranscribed(self) -> bool:
        messages = view.customer_messages(self._journal.steps)
        return bool(messages) and all(each.is_untranscribed for each in messages)

    def _is_over_limit(self) -> bool:
        """Check whether the turn has used up its model or tool calls."""
        steps = self._journal.steps
        return view.model_calls(steps) >= MAX_MODEL_CALLS or view.tool_calls(steps) > MAX_TOOL_CALLS

    async def _validate_draft(self, draft: ModelResponseStep) -> Draft | None:
        """Validate a draft. Return ``None`` if the model has to repair it."""
        blocks = self._blocks()
        if not insert_blocks(to_whatsapp(draft.text), blocks):
            return self._fallback_draft(FallbackReason.NO_ANSWER)  # only an image or a divider
        if is_bare_refusal(draft.text):
            return self._fallback_draft(FallbackReason.REFUSED)
        problems = await self._check.problems(draft, blocks, self._overview, self._time_left())
        if not problems:
            return self._draft(self._with_repeated_recap_last(draft.text, blocks), blocks)
        steps = self._journal.steps
        is_last = (
            view.repairs_since_last_message(steps) or view.model_calls(steps) >= MAX_MODEL_CALLS
        )
        await self._check.reject(draft, problems)
        if is_last or NO_VERDICT in problems:  # a repaired draft could not be checked either
            return await self._replace_draft(draft, problems)
        return None

    async def _replace_draft(
        self, draft: ModelResponseStep, problems: Sequence[Problem]
    ) -> Draft | None:
        """Send the mandatory blocks or an answer from the facts, or else turn to staff."""
        is_unchecked = NO_VERDICT in problems
        fault = FallbackReason.UNCHECKED if is_unchecked else FallbackReason.INVALID_DRAFT
        fallback = self._fallback_draft(fault)
        answer = self._check.answer(draft, problems, self._language)
        if is_unchecked:
            answer = next((each.text for each in self._blocks() if each.name == SOURCE_BLOCK), None)
        step = escalation_step(self._turn, self._journal.steps, problems, has_answer=bool(answer))
        if step is None:
            is_due = answer and (is_unchecked or not fallback.blocks)
            return replace(fallback, text=str(answer)) if is_due else fallback
        await self._journal.record_response(step)
        return None

    def _time_left(self) -> timedelta:
        return self._turn.deadline - timedelta(seconds=self._monotonic() - self._started_at)

    def _blocks(self) -> tuple[Block, ...]:
        return view.reply_blocks(self._journal.steps, self._turn.history)

    def _with_repeated_recap_last(self, text: str, blocks: Sequence[Block]) -> str:
        """Make a recap that is shown for the second time the end of the reply.

        A model that asks something else after every recap would otherwise never get a valid yes.
        """
        asked = self._turn.asked
        for block in blocks:
            if asked is not None and block.question == asked.question:
                return strip_placeholder(text, block)
        return text

    def _draft(self, text: str, blocks: tuple[Block, ...]) -> Draft:
        images, shows = view.images(self._journal.steps), view.shows(self._journal.steps)
        return Draft(
            text=text, blocks=blocks, images=images, shows=shows, prompt_version=PROMPT_VERSION
        )

    def _fallback_draft(self, fault: FallbackReason) -> Draft:
        """Build a fallback draft: the mandatory blocks if there are any, otherwise an apology."""
        owed = tuple(block for block in self._blocks() if block.is_owed)
        text = "" if owed else fallback_reply(fault, self._language)
        if self._turn.asked and [each.name for each in owed] == [NEEDS_PERSON]:
            text = f"{owed[0].mark}\n{GO_ON_LINES[self._language]}"
        results = view.tool_result_steps(self._journal.steps)
        qr_codes = view.images([each for each in results if owed and each.request.name == PAY])
        words = insert_blocks("", view.hand_over_blocks(self._journal.steps))
        draft = Draft(text=text, blocks=owed, images=qr_codes, prompt_version=PROMPT_VERSION)
        return replace(draft, fault=fault, parting_words=words)


def _unchecked_draft(last: view.Exchange | None) -> ModelResponseStep | None:
    """Return the model's latest draft, or the reply that came with its tool calls."""
    if last is None:
        return None
    if last.is_waiting_draft:
        return last.spoken
    text = view.prepared_reply(last)
    return replace(last.spoken, text=text, tool_calls=()) if text else None


def _language(turn: Turn, journal: Journal) -> str:
    current = [
        each.words for each in view.customer_messages(journal.steps) if not each.is_untranscribed
    ]
    earlier = [text.text for text in turn.history if text.by == "customer"]
    recent = reversed([*earlier, *current])
    return choose_language(turn.customer.language, recent, turn.shop.language)
