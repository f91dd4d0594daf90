"""The shop agent's loop: ask the model, carry out what it asks for, check what it wants to say.

The graph is built once and has one node; the loop inside it is plain Python, because a graph of
several nodes costs four times the CPU and three times the memory and gives us nothing: the journal
is what makes a turn resumable, and the caps are counted in it. For the same reason there is no
state: the node is handed its turn and hands back the outcome, in one step.

A run of the graph holds more memory than all the rest of a turn. So in a crowd it ends where the
model has to be asked, the turn waits outside, and another run goes on from the journal.
"""

import time
from base64 import b64encode
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import lru_cache, partial

from commerce_agent.application.agent_tools.context import ToolExecutor
from commerce_agent.application.ports.shop_agent import (
    AgentOutcome,
    Block,
    Draft,
    DraftRejectedStep,
    HandedOver,
    Journal,
    ModelResponseStep,
    ShopInfo,
    ToolRequest,
    Turn,
)
from commerce_agent.domain.services.guardrails.fallback_replies import (
    FallbackReason,
    fallback_reply,
)
from commerce_agent.domain.services.guardrails.reply_check import check_draft, fixed_facts
from commerce_agent.domain.services.intents.language import choose_language
from commerce_agent.domain.services.intents.staff_request import asks_for_staff
from commerce_agent.domain.services.text.blocks import (
    insert_blocks,
    unknown_marks,
    without_mark,
    without_marks,
)
from commerce_agent.domain.services.text.message_text import without_quote
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.facts import Fact
from commerce_agent.infrastructure.llm import journal_view as view
from commerce_agent.infrastructure.llm.conversation_messages import ImageDataUrls, build_messages
from commerce_agent.infrastructure.llm.model_errors import agent_error
from commerce_agent.infrastructure.llm.one_step_graph import OneStepGraph
from commerce_agent.infrastructure.llm.prompts import PROMPT_VERSION
from commerce_agent.infrastructure.llm.tool_calls import ToolCalls
from commerce_agent.infrastructure.llm.tools.hand_over_tools import HAND_OVER
from commerce_agent.infrastructure.llm.tools.order_tools import CONFIRM
from commerce_agent.infrastructure.llm.tools.payment_tools import PAY
from commerce_agent.infrastructure.llm.tools.tool_registry import ToolRegistry
from llm_worker.application.dto.processing_dto import Attempt, RunRecord
from llm_worker.application.ports.llm_settings import TenantLLMSettings
from llm_worker.domain.services.llm_selector import NoModelFits, estimated_tokens
from llm_worker.infrastructure.llm.errors import ContextTooLong, ModelRefused
from llm_worker.infrastructure.llm.model_call import ModelCaller, ModelReply
from llm_worker.infrastructure.llm.provider_data import provider_data_of
from llm_worker.infrastructure.llm.response_validator import (
    InvalidResponse,
    ResponseQuality,
    validate_response,
)
from shared.kernel.errors import DomainError
from shared.media.folder import MediaStore
from shared.media.kinds import image_type

MAX_MODEL_CALLS = 8
MAX_TOOL_CALLS = 12
MAX_FULL_HISTORY_MESSAGES = 12
"""Earlier messages that a model is shown in full; a third of them when it says they are too many.
Of the others it gets a summary: orders, prices and states come from tools, not from memory."""

MAX_TURNS_IN_GRAPH = 32
"""Turns of one process that may wait for their model inside the graph."""

_MOST_PICTURES = 4
_LARGEST_PICTURE = 3_500_000
"""Bytes: what every provider takes, in base64."""

_CONFIRMING = ModelResponseStep(
    text="", tool_calls=(ToolRequest(id="agreed", name=CONFIRM, args={}),)
)
"""What code says in the model's place when the customer has agreed."""
_ASKING_FOR_LINK = ModelResponseStep(
    text="", tool_calls=(ToolRequest(id="placed", name=PAY, args={}),)
)
"""The same when their order was placed: nobody has to think about what comes next."""

_STAFF_REQUESTED = {"id": "Pelanggan minta staf", "en": "The customer asks for staff"}

_CUT_OFF = "the answer is cut off in the middle; write a shorter one"

Monotonic = Callable[[], float]


class _NoAnswer(Exception):
    """The model has nothing to say; ``fault`` chooses the template."""

    def __init__(self, fault: FallbackReason) -> None:
        self.fault = fault


class CRMLangGraphRunner:
    """Answers turns. One per process; it keeps nothing between turns."""

    def __init__(
        self,
        caller: ModelCaller,
        executors: Mapping[str, ToolExecutor],
        *,
        monotonic: Monotonic = time.monotonic,
        media: MediaStore | None = None,
    ) -> None:
        """``media`` holds the customers' pictures; without it no model sees any."""
        self._caller = caller
        self._media = media
        self._tools = ToolRegistry(executors)
        self._monotonic = monotonic
        self._graph = OneStepGraph(self._agent)
        self._inside = 0

    async def run(self, turn: Turn, journal: Journal, setup: TenantLLMSettings) -> AgentOutcome:
        """Go on where the journal stands, until there is something to send or nothing left to say.

        Calls that the model asked for and that have no result are carried out first; a draft that
        was spoken and not judged is judged. At most `MAX_MODEL_CALLS` and `MAX_TOOL_CALLS` are in
        the journal of a turn, however often it is resumed. Each question goes to the models that
        ``setup`` chooses for its size: the turn's own, then those that stand in for it.

        Raises:
            AgentUnavailable: no model can answer at the moment, or the tenant's is set up wrongly.
            Fenced: the conversation is no longer ours.
        """
        loop = _TurnLoop(
            turn, journal, setup, self._caller, self._tools, self._monotonic, self._media
        )
        outcome: AgentOutcome | None = None
        while outcome is None:
            outcome = await self._graph.run(loop) or await loop.speak()
        return outcome

    async def _agent(self, loop: "_TurnLoop") -> AgentOutcome | None:
        """``None``: the model has to speak, and too many wait for theirs in here."""
        while (outcome := await loop.advance()) is None and self._inside < MAX_TURNS_IN_GRAPH:
            self._inside += 1
            try:
                if (excuse := await loop.speak()) is not None:
                    return excuse
            finally:
                self._inside -= 1
        return outcome


class _TurnLoop:
    """One run of one turn."""

    def __init__(
        self,
        turn: Turn,
        journal: Journal,
        setup: TenantLLMSettings,
        caller: ModelCaller,
        tools: ToolRegistry,
        monotonic: Monotonic,
        media: MediaStore | None,
    ) -> None:
        self._media = media
        self._seen: dict[str, str | None] = {}
        self._turn, self._journal, self._setup = turn, journal, setup
        self._caller = caller
        self._monotonic = monotonic
        self._began = monotonic()
        self._language = _language(turn, journal)
        self._calls = ToolCalls(turn, journal, tools, self._language)

    async def advance(self) -> AgentOutcome | None:
        """Do all that needs no model; ``None``: it has to `speak` next."""
        while True:
            exchanges = view.exchanges(self._journal.steps)
            last = exchanges[-1] if exchanges else None
            if last is not None and self._calls.ended_by(last):
                return HandedOver()
            if (request := self._staff_request()) is not None:
                await self._journal.spoken(request)
            elif last is not None and (pending := last.pending()):
                await self._carry_out(*pending[0])
            elif last is not None and last.is_waiting_draft:
                if (judged := await self._judge(last.spoken)) is not None:
                    return judged
            elif self._calls.agreed and not view.called_tool_since_last_message(
                self._journal.steps, CONFIRM
            ):
                await self._journal.spoken(_CONFIRMING)
            elif last is not None and view.has_placed(last):
                await self._journal.spoken(_ASKING_FOR_LINK)
            elif self._is_spent():
                return self._template(FallbackReason.CAPS)
            else:
                return None

    async def speak(self) -> Draft | None:
        """Ask the model and keep what it says; a template where it has nothing to say."""
        try:
            await self._journal.spoken(await self._think())
        except _NoAnswer as error:
            return self._template(error.fault)
        return None

    def _staff_request(self) -> ModelResponseStep | None:
        """The hand-over that code makes in the model's place when the customer asks for staff."""
        steps = self._journal.steps
        texts = [without_quote(each.text) for each in view.customer_messages(steps)]
        if view.called_tool_since_last_message(steps, HAND_OVER) or not asks_for_staff(texts):
            return None
        reason = _STAFF_REQUESTED.get(self._turn.shop.language, _STAFF_REQUESTED["id"])
        said = " ".join(" / ".join(texts).split())[-300:]
        args = {"reason": reason, "summary": f"{reason}: {said}"}
        return ModelResponseStep(
            text="", tool_calls=(ToolRequest(id="staff", name=HAND_OVER, args=args),)
        )

    async def _carry_out(self, call: int, request: ToolRequest) -> None:
        if view.tool_calls(self._journal.steps) < MAX_TOOL_CALLS:
            await self._calls.carry_out(call, request)
        else:  # answered all the same: a turn with open requests could not take in a new message
            await self._calls.refuse(call, request)

    def _is_spent(self) -> bool:
        """Whether the turn may ask the model no more."""
        steps = self._journal.steps
        return view.model_calls(steps) >= MAX_MODEL_CALLS or view.tool_calls(steps) > MAX_TOOL_CALLS

    async def _judge(self, draft: ModelResponseStep) -> Draft | None:
        """The draft, if it may leave; ``None``: the model was asked to mend it."""
        blocks = self._blocks()
        if not insert_blocks(to_whatsapp(draft.text), blocks):
            return self._template(FallbackReason.NO_ANSWER)  # nothing but a picture or a rule
        if validate_response(draft.text).quality is ResponseQuality.REFUSAL:
            return self._template(FallbackReason.REFUSED)
        said, currency = without_marks(draft.text), self._turn.shop.currency
        if (asked := self._turn.asked) is not None:  # a reply may repeat the recap's own code
            said = said.replace(asked.question.recap.code, "YA")
        problems = [
            *([_CUT_OFF] if draft.is_cut_off else ()),
            *unknown_marks(draft.text, blocks),
            *map(str, check_draft(said, self._facts(), currency=currency)),
        ]
        if not problems:
            return Draft(
                text=self._with_repeated_recap_last(draft.text, blocks),
                blocks=blocks,
                images=view.images(self._journal.steps),
                prompt_version=PROMPT_VERSION,
            )
        steps = self._journal.steps
        if view.repairs_since_last_message(steps) or view.model_calls(steps) >= MAX_MODEL_CALLS:
            return self._template(FallbackReason.INVALID_DRAFT)
        await self._journal.checked(DraftRejectedStep(problems=tuple(problems)))
        return None

    def _blocks(self) -> tuple[Block, ...]:
        """The turn's blocks. An order that a notice announced while the turn waited is not owed."""
        steps = self._journal.steps
        sent = "\n".join(each.text for each in self._turn.history if each.by == "ai")
        confirmed = (done for done in view.tool_result_steps(steps) if done.request.name == CONFIRM)
        placed = {each.name for done in confirmed for each in done.blocks if not each.question}
        return tuple(
            replace(each, is_owed=False)
            if each.name in placed and f"*{each.name}*" in sent
            else each
            for each in view.blocks(steps)
        )

    def _with_repeated_recap_last(self, text: str, blocks: Sequence[Block]) -> str:
        """Make a recap that is shown for the second time the end of the reply.

        A model that asks something else after every recap would otherwise never get a valid yes.
        """
        asked = self._turn.asked
        for block in blocks:
            if asked is not None and block.question == asked.question:
                return without_mark(text, block)
        return text

    def _facts(self) -> set[Fact]:
        facts = set(_shop_facts(self._turn.shop))
        for done in view.tool_result_steps(self._journal.steps):
            facts.update(done.facts)
        return facts

    async def _think(self) -> ModelResponseStep:
        attempts: list[Attempt] = []
        try:
            reply = await self._ask(attempts)
        except InvalidResponse as error:  # the caller has tried twice
            raise await self._unanswered(FallbackReason.NO_ANSWER, attempts) from error
        except ModelRefused as error:
            raise await self._unanswered(FallbackReason.REFUSED, attempts) from error
        except (ContextTooLong, NoModelFits) as error:  # waiting makes nothing shorter
            raise _NoAnswer(FallbackReason.CAPS) from error
        except DomainError as error:
            raise agent_error(error) from error
        if reply.answer.is_empty:
            raise await self._unanswered(FallbackReason.NO_ANSWER, attempts)
        spoken = _spoken(reply, attempts)
        left = MAX_TOOL_CALLS - view.tool_calls(self._journal.steps)
        return replace(spoken, tool_calls=spoken.tool_calls[: max(left, 1)])

    async def _unanswered(self, fault: FallbackReason, attempts: Sequence[Attempt]) -> _NoAnswer:
        """Silence and refusals are paid for too: they are kept as an answer without a word."""
        if any(attempt.tokens_in for attempt in attempts):
            last = attempts[-1]
            silence = ModelResponseStep(
                text="",
                model=last.model,
                config_name=last.config_name,
                milliseconds=sum(attempt.milliseconds for attempt in attempts),
            )
            await self._journal.spoken(_with_all(attempts, silence))
        return _NoAnswer(fault)

    async def _ask(self, attempts: list[Attempt]) -> ModelReply:
        """Once more where that can help: with a shorter past, or after a refusal."""
        try:
            return await self._call(MAX_FULL_HISTORY_MESSAGES, attempts)
        except ModelRefused:
            return await self._call(0, attempts)
        except DomainError as error:
            if not _was_too_long(error, attempts):
                raise
            return await self._call(MAX_FULL_HISTORY_MESSAGES // 3, attempts)

    async def _call(self, history: int, attempts: list[Attempt]) -> ModelReply:
        turn = self._turn
        elapsed = self._monotonic() - self._began
        build = partial(build_messages, turn, self._journal.steps, self._language, history=history)
        messages = build()
        size = estimated_tokens(message.text for message in messages)
        chain = self._setup.chain(turn.llm_config_name, prompt_tokens=size)
        if any(config.sees_images for config in chain) and (pictures := await self._look()):
            messages = build(pictures=pictures)
        return await self._caller.call_recorded(
            chain,
            messages,
            tools=self._calls.schemas,
            deadline=turn.deadline - timedelta(seconds=elapsed),
            attempts=attempts,
        )

    async def _look(self) -> ImageDataUrls:
        """The pictures that came in this turn, the latest few, each read once."""
        paths = [
            heard.picture for heard in view.customer_messages(self._journal.steps) if heard.picture
        ]
        for path in paths[-_MOST_PICTURES:]:
            if path not in self._seen:
                data = await self._media.find(path) if self._media else None
                shown = data is not None and len(data) <= _LARGEST_PICTURE
                self._seen[path] = _as_address(data) if data and shown else None
        return {path: shown for path, shown in self._seen.items() if shown}

    def _template(self, fault: FallbackReason) -> Draft:
        """What code has to tell is told all the same; only without it there is an excuse."""
        owed = tuple(block for block in self._blocks() if block.is_owed)
        text = "" if owed else fallback_reply(fault, self._language)
        return Draft(text=text, blocks=owed, fault=fault, prompt_version=PROMPT_VERSION)


def _as_address(picture: bytes) -> str | None:
    mimetype = image_type(picture)
    return mimetype and f"data:{mimetype};base64,{b64encode(picture).decode()}"


@lru_cache(maxsize=1024)
def _shop_facts(shop: ShopInfo) -> frozenset[Fact]:
    """What a shop's own texts let every answer say; read again only when they change."""
    own = (shop.name, shop.about, shop.address, shop.hours, *shop.policies)
    return fixed_facts(own, shop.links, currency=shop.currency)


def _was_too_long(error: DomainError, attempts: Iterable[Attempt]) -> bool:
    """Whether a model would have answered a shorter question, whatever those behind it said."""
    return isinstance(error, NoModelFits) or any(
        attempt.outcome == ContextTooLong.code for attempt in attempts
    )


def _spoken(reply: ModelReply, attempts: Sequence[Attempt]) -> ModelResponseStep:
    """An answer as it may be kept."""
    answer = reply.answer
    spoken = ModelResponseStep(
        text=answer.text,
        tool_calls=tuple(
            ToolRequest(id=call.id, name=call.name, args=call.args, problem=call.problem)
            for call in answer.tool_calls
        ),
        model=reply.record.model,
        config_name=reply.record.config_name,
        milliseconds=reply.record.milliseconds,
        is_cut_off=validate_response(answer.text, ended=reply.ended).quality
        is ResponseQuality.TRUNCATED,
        provider_data=provider_data_of(reply.sent),
    )
    return _with_all(attempts, spoken)


def _with_all(attempts: Sequence[Attempt], spoken: ModelResponseStep) -> ModelResponseStep:
    """With what went wrong, and what was used: attempts that gave no answer are paid for too."""
    used = RunRecord(attempts=list(attempts))
    return replace(
        spoken,
        tokens_in=used.tokens_in,
        tokens_out=used.tokens_out,
        cost_nanos=used.cost_nanos,
        failures=tuple(
            f"{attempt.config_name}: {attempt.outcome}"
            for attempt in attempts
            if attempt.outcome != "ok"
        ),
    )


def _language(turn: Turn, journal: Journal) -> str:
    heard = [each.text for each in view.customer_messages(journal.steps)]
    earlier = [said.text for said in turn.history if said.by == "customer"]
    recent = reversed([*earlier[-5:], *heard])
    return choose_language(turn.customer.language, recent, turn.shop.language)
