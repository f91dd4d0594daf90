"""Reads a chat with the agent's facts, lookups and reply check, but without its effects."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import cache, cached_property, partial
from time import monotonic
from typing import Any, Final

from langchain_core.messages import BaseMessage
from langchain_core.tools import StructuredTool

from commerce_agent.application.agent_tools.context import (
    Consent,
    ToolExecutor,
    ToolOutcome,
    error_result,
)
from commerce_agent.application.agent_tools.order_results import CURRENT_ORDERS
from commerce_agent.application.ports.readings import (
    ChatToRead,
    PurchaseSign,
    Reading,
    ReadingFailed,
)
from commerce_agent.application.ports.turns.shop_agent import (
    AgentMisconfigured,
    AgentUnavailable,
    DraftRejectedStep,
    EffectKey,
    JournalStep,
    ModelResponseStep,
    ToolRequest,
    ToolResultStep,
)
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.turns import journal_view as view
from commerce_agent.application.services.turns.silence import is_plain
from commerce_agent.domain.entities.proposals.content import ProposedReply
from commerce_agent.domain.services.proposals.transcript import UnreadReason
from commerce_agent.domain.services.text.blocks import insert_blocks
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.infrastructure.llm.budgeted_model import MeteredCaller
from commerce_agent.infrastructure.llm.chat_model import (
    MAX_FULL_HISTORY_MESSAGES,
    ChatModel,
    NoCompletion,
)
from commerce_agent.infrastructure.llm.checking_model import CheckingModel
from commerce_agent.infrastructure.llm.conversation_messages import NO_IMAGES, ImageDataUrls
from commerce_agent.infrastructure.llm.crm_langgraph_runner import reply_language
from commerce_agent.infrastructure.llm.draft_check import DraftCheck
from commerce_agent.infrastructure.llm.proposals.arguments import (
    PROPOSE,
    EndingArguments,
    ProposeArguments,
)
from commerce_agent.infrastructure.llm.proposals.images import (
    IMAGES_HINT,
    ProposeWithPictures,
    ReadingPictures,
)
from commerce_agent.infrastructure.llm.proposals.prompt import reading_messages
from commerce_agent.infrastructure.llm.proposals.resolver import Resolver
from commerce_agent.infrastructure.llm.tool_calls import BadArguments, ToolCalls, parse_arguments
from commerce_agent.infrastructure.llm.tools.decoding import decode_arguments
from commerce_agent.infrastructure.llm.tools.offer import ToolSettings, offered
from commerce_agent.infrastructure.llm.tools.tool_registry import ToolRegistry, compact_schemas
from llm_worker.application.ports.llm_settings import (
    LLMSettingsSource,
    TenantLLMSettings,
    settings_with_model,
)
from llm_worker.domain.entities.llm_budget import LLMBudgetSpent
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.llm.concurrency_limit import BulkCapacity
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.persistence.model_usage import ModelUsage
from shared.kernel.errors import Conflict
from shared.media.folder import MediaStore
from shared.persistence.database import Database

_LOOKUPS: Final = ("search_products", "get_product_details", "search_knowledge", "quote_shipping")
_SENDING_ARGUMENTS: Final = ("action", "reply", "send_image")
_MAX_MODEL_CALLS: Final = 5
_MAX_CALLS_AT_ONCE: Final = 10
_PURPOSE: Final = "End the reading. Without arguments, nothing is new."
_REPAIR: Final = "Nothing was stored. Call propose again with all that holds."


class OnlyLookups(Conflict):
    code = "only_lookups"
    message = "Nothing was found, and staff cannot be asked here."


@dataclass(slots=True)
class _ReadingJournal:
    """A `Journal` in memory. It gives out no effect key, without which no tool changes anything."""

    steps: list[JournalStep]

    async def record_response(self, response: ModelResponseStep) -> None:
        self.steps.append(response)

    async def record_result(self, done: ToolResultStep, *, call: int) -> None:
        self.steps.append(done)

    async def record_rejection(self, refused: DraftRejectedStep) -> None:
        self.steps.append(refused)

    def effect(self, request: ToolRequest, *, call: int) -> EffectKey:
        raise OnlyLookups

    async def adopt(self, done: ToolResultStep, *, call: int) -> None:
        raise OnlyLookups


@dataclass(frozen=True, kw_only=True)
class ModelChatReader:
    """Implements `ChatReader`."""

    database: Database
    settings: LLMSettingsSource
    caller: ModelCaller
    executors: Mapping[str, ToolExecutor]
    products: ProductQueries
    media: MediaStore | None = None

    @cached_property
    def tools(self) -> ToolRegistry:
        return ToolRegistry(self.executors)

    @cached_property
    def _capacity(self) -> BulkCapacity:
        return BulkCapacity(self.caller.limiter)

    async def read(self, chat: ChatToRead) -> Reading | None:
        turn = chat.turn
        llm = await settings_with_model(self.settings, turn.tenant_id, turn.llm_config_name)
        usable = {
            name: each
            for name, each in llm.models.items()
            if each.provider is not ProviderType.OFFLINE
        }
        if turn.llm_config_name in llm.models.keys() - usable.keys():
            if chat.ending or not chat.allows_demo_model:
                return None
            usable = {turn.llm_config_name: llm.models[turn.llm_config_name]}
        usage = ModelUsage(self.database, turn.tenant_id)
        if await usage.is_over_budget():
            raise AgentMisconfigured(LLMBudgetSpent.message, cause=LLMBudgetSpent.code)
        caller = MeteredCaller(self.caller, usage, is_spare=False)
        if not chat.is_requested:
            caller.limiter = self._capacity
        return await _ReadingRun(self, chat, replace(llm, models=usable), caller).run()


@cache
def _propose_schema(arguments: type[ProposeArguments | EndingArguments]) -> dict[str, Any]:
    tool = StructuredTool(name=PROPOSE, description=_PURPOSE, args_schema=arguments)
    return compact_schemas([tool])[0]


class _ReadingRun:
    """One reading. The model may correct a refused proposal once."""

    def __init__(
        self, reader: ModelChatReader, chat: ChatToRead, llm: TenantLLMSettings, caller: ModelCaller
    ) -> None:
        turn = chat.turn
        journal = _ReadingJournal([*chat.unanswered])
        language = reply_language(turn, journal)
        self._pictures = ReadingPictures(chat.transcript)
        self._llm = llm
        self._reader = reader
        self._chat = chat
        self._journal = journal
        self._started_at = monotonic()
        self._model = ChatModel(
            turn,
            journal,
            llm,
            caller,
            reader.media,
            language,
            self._time_left,
            self._prompt,
            self._pictures.paths,
        )
        self._checker = CheckingModel(turn, journal, llm, caller)
        self._calls = ToolCalls(
            turn, journal, reader.tools, language, has_checking_model=self._checker.is_on()
        )
        self._check = DraftCheck(
            turn, journal, llm, caller, partial(self._calls.read, CURRENT_ORDERS)
        )
        self._overview = ToolOutcome(result="")
        self._has_refused_amount = False

    async def run(self) -> Reading:
        self._overview = await self._calls.read_overview()
        first: Reading | None = None
        for _ in range(_MAX_MODEL_CALLS):
            try:
                response = await self._model.complete(self._overview, self._schemas())
            except NoCompletion:
                break
            response = replace(response, tool_calls=response.tool_calls[:_MAX_CALLS_AT_ONCE])
            await self._journal.record_response(response)
            if not self._llm.models[response.config_name].sees_images:  # it may be a fallback
                self._pictures.mark_seen((), others=UnreadReason.NO_VISION)
            if [request.name for request in response.tool_calls] != [PROPOSE]:
                await self._look_up(response)
                continue

            [request] = response.tool_calls
            try:
                reading, problems = await self._propose(request, response)
            except BadArguments as error:
                self._refuse(request, error.detail)
                continue
            if not problems or first is not None:
                return reading
            first = reading
            if self._has_refused_amount and self._pictures.has_shops:
                problems.append(IMAGES_HINT)
            self._refuse(request, "\n".join((*problems, _REPAIR)))
        if first is None:
            raise ReadingFailed
        return first

    def _prompt(
        self, *args: Any, history: int, overview: str, images: ImageDataUrls = NO_IMAGES
    ) -> list[BaseMessage]:
        """Build the prompt. After an overflow or a refusal it has no pictures, a likely cause."""
        is_short = history < MAX_FULL_HISTORY_MESSAGES
        shown = NO_IMAGES if is_short else images
        reason = UnreadReason.UNSUPPORTED if is_short else UnreadReason.NOT_LOADED
        self._pictures.mark_seen(shown, others=reason)
        return reading_messages(
            self._chat, *args, history=history, overview=overview, image_urls=shown
        )

    def _schemas(self) -> list[dict[str, Any]]:
        lookups = [e for e in self._reader.tools.all_schemas if e["function"]["name"] in _LOOKUPS]
        without = [f"{tool}.{argument}" for tool in _LOOKUPS for argument in _SENDING_ARGUMENTS]
        settings = ToolSettings.of(self._chat.turn.shop)
        arguments = ProposeWithPictures if self._pictures.has_shops else ProposeArguments
        propose = _propose_schema(EndingArguments if self._chat.ending else arguments)
        return [*offered(lookups, settings, without), propose]

    async def _look_up(self, response: ModelResponseStep) -> None:
        for call, request in enumerate(response.tool_calls):
            if request.name in _LOOKUPS:
                args = {k: v for k, v in request.args.items() if k not in _SENDING_ARGUMENTS}
                await self._calls.execute_call(call, replace(request, args=args))
            else:
                self._refuse(request, "You can only look up, and then call propose once, alone.")

    def _refuse(self, request: ToolRequest, note: str) -> None:
        result = error_result("refused", note)
        self._journal.steps.append(ToolResultStep(request=request, result=result, error="refused"))

    async def _propose(
        self, request: ToolRequest, response: ModelResponseStep
    ) -> tuple[Reading, list[str]]:
        """Return what holds of a call, and the problems of the rest. Raises `BadArguments`."""
        schema = _propose_schema(ProposeWithPictures)["function"]["parameters"]
        decoded = replace(request, args=decode_arguments(request.args, schema, ()))
        arguments = parse_arguments(ProposeWithPictures, decoded)
        if self._chat.ending:  # payments and hand-overs are the turn's work
            arguments = ProposeWithPictures(orders=arguments.orders, withdraw=arguments.withdraw)
        chat = replace(self._chat, transcript=self._pictures.with_amounts(arguments.pictures))
        context = self._calls.context_for(PROPOSE)
        resolver = Resolver(chat, context, self._reader.products, self._has_refused_amount)
        reading = await resolver.resolve(arguments)
        reading = replace(reading, unread_images=self._pictures.unseen())
        self._has_refused_amount = resolver.has_refused_amount
        if chat.ending and not reading.proposals:
            reading = replace(reading, is_doubted=await self._doubts_ending(response))
        if resolver.problems or not chat.may_reply:
            return reading, resolver.problems
        try:
            return await self._with_reply(reading, arguments, response)
        except AgentUnavailable:
            if chat.must_reply:
                raise
            return reading, []  # orders and payments need no checking model

    async def _with_reply(
        self, reading: Reading, arguments: ProposeArguments, response: ModelResponseStep
    ) -> tuple[Reading, list[str]]:
        """Add the reply if it passes its check. Raises `AgentUnavailable`."""
        chat = self._chat
        blocks = [replace(each, is_owed=False) for each in view.blocks(self._journal.steps)]
        is_wanted = chat.drafts_reply and (chat.must_reply or not reading.is_personal)
        text = insert_blocks(to_whatsapp(arguments.reply), blocks) if is_wanted else ""
        if not text:
            needs_none = arguments.needs_no_reply and await self._confirms_no_reply(response)
            return replace(reading, needs_no_reply=needs_none), []
        draft = replace(response, text=arguments.reply, tool_calls=())
        if problems := await self._check.problems(draft, blocks, self._overview, self._time_left()):
            # A repair costs two more calls, which only a reply that staff wait for is worth.
            return reading, [f"reply: {each}" for each in problems] if chat.must_reply else []
        reply = chat.proposal(ProposedReply(text), [each.message_id for each in chat.unanswered])
        return replace(reading, proposals=[*reading.proposals, reply]), []

    async def _confirms_no_reply(self, response: ModelResponseStep) -> bool:
        """Veto the model's view after a recap or a file.

        The checking model must agree about a question, or with a model that failed its test.
        """
        messages = self._chat.unanswered
        if self._chat.basket is not None or not all(map(is_plain, messages)):
            return False
        has_question = any("?" in message.text for message in messages)
        if not has_question and await self._is_believed(response):
            return True
        return await self._checker.silence(left=self._time_left) is Consent.YES

    async def _doubts_ending(self, response: ModelResponseStep) -> bool:
        """Check that only a model which failed its test finds no order where one was under way."""
        ending = self._chat.ending
        if ending is None or ending.sign < PurchaseSign.BUYING or await self._is_believed(response):
            return False
        return await self._checker.ending(ending.lines, left=self._time_left) is not Consent.YES

    async def _is_believed(self, response: ModelResponseStep) -> bool:
        config = self._llm.models[response.config_name]
        return await self._checker.has_passed(config, self._time_left())

    def _time_left(self) -> timedelta:
        return self._chat.turn.deadline - timedelta(seconds=monotonic() - self._started_at)
