"""Asks the shop's chat model for the next completion of a turn."""

from collections.abc import Awaitable, Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from typing import Any

from langchain_core.messages import BaseMessage

from commerce_agent.application.agent_tools.context import ToolOutcome
from commerce_agent.application.ports.turns.shop_agent import (
    Journal,
    ModelResponseStep,
    Turn,
)
from commerce_agent.application.ports.turns.tool_names import REPLY
from commerce_agent.application.services.knowledge.prompt_passages import likely_sources
from commerce_agent.application.services.turns.code_steps import customer_text
from commerce_agent.domain.services.reply_check.fallback_replies import (
    FallbackReason,
)
from commerce_agent.infrastructure.llm.conversation_messages import build_messages
from commerce_agent.infrastructure.llm.input_images import InputImages
from commerce_agent.infrastructure.llm.model_results import agent_error, response_step, with_usage
from llm_worker.application.dto.processing_dto import Attempt
from llm_worker.application.ports.llm_settings import TenantLLMSettings
from llm_worker.domain.services.llm_selector import NoModelFits, estimated_tokens
from llm_worker.infrastructure.llm.errors import ContextTooLong, ModelRefused
from llm_worker.infrastructure.llm.model_call import ModelCaller, ModelReply
from llm_worker.infrastructure.llm.response_validator import (
    CompletionTooLarge,
    InvalidResponse,
)
from shared.kernel.errors import DomainError
from shared.media.folder import MediaStore
from shared.media.shop import ShopMedia

MAX_FULL_HISTORY_MESSAGES = 12
"""Earlier messages that the model sees in full; a third as many if its context overflows.

Older ones are summarised, because orders, prices and states come from tools.
"""


class NoCompletion(Exception):
    """The model gave no usable completion. ``fault`` selects the fallback reply."""

    def __init__(self, fault: FallbackReason) -> None:
        self.fault = fault


@dataclass(eq=False, repr=False)
class ChatModel:
    """The chat model of one turn, with its fallbacks.

    ``build`` makes the prompt, from the arguments of `build_messages`.
    ``images`` are the paths of the images to show, instead of the customer's latest.
    """

    turn: Turn
    journal: Journal
    llm: TenantLLMSettings
    caller: ModelCaller
    media: MediaStore | None
    language: str
    time_left: Callable[[], timedelta]
    build: Callable[..., list[BaseMessage]] = build_messages
    images: Sequence[str] | None = None

    def __post_init__(self) -> None:
        self._loader = InputImages(
            None if self.media is None else ShopMedia(self.media, self.turn.tenant_id)
        )

    async def complete(
        self, overview: ToolOutcome, tools: list[dict[str, Any]]
    ) -> ModelResponseStep:
        """Return the next completion as a step, which the caller journals.

        Raises:
            NoCompletion: the completion is empty or refused, or the prompt fits no model.
            AgentUnavailable: no model is available, or the tenant's model is misconfigured.
        """
        attempts: list[Attempt] = []
        try:
            reply = await _with_retry(
                partial(self._call, overview.result, tools, attempts), attempts
            )
        except InvalidResponse as error:  # the caller has tried twice
            is_at_limit = any(map(self._has_hit_size_limit, attempts))
            fault = FallbackReason.CAPS if is_at_limit else FallbackReason.NO_ANSWER
            raise await self._record_empty_completion(fault, attempts) from error
        except ModelRefused as error:
            raise await self._record_empty_completion(FallbackReason.REFUSED, attempts) from error
        except (ContextTooLong, NoModelFits) as error:  # waiting makes nothing shorter
            raise NoCompletion(FallbackReason.CAPS) from error
        except DomainError as error:
            raise agent_error(error) from error
        if reply.completion.is_empty:
            raise await self._record_empty_completion(FallbackReason.NO_ANSWER, attempts)

        step = response_step(reply, attempts)
        question = customer_text(self.journal.steps)
        replies = (str(call.args.get(REPLY) or "") for call in step.tool_calls)
        sources = likely_sources(overview.passages, question, step.text, *replies)
        return replace(step, passages=sources)

    def _has_hit_size_limit(self, attempt: Attempt) -> bool:
        """Check for a response that was too large, or that spent all its tokens on reasoning."""
        config = self.llm.models.get(attempt.config_name)
        is_spent = config is not None and attempt.tokens_out >= config.max_tokens
        return is_spent or attempt.outcome == CompletionTooLarge.code

    async def _record_empty_completion(
        self, fault: FallbackReason, attempts: Sequence[Attempt]
    ) -> NoCompletion:
        """Journal an empty or refused completion as a step without text, since it is billed."""
        if any(attempt.tokens_in for attempt in attempts):
            last = attempts[-1]
            empty_step = ModelResponseStep(
                text="",
                model=last.model,
                config_name=last.config_name,
                milliseconds=sum(attempt.milliseconds for attempt in attempts),
            )
            await self.journal.record_response(with_usage(attempts, empty_step))
        return NoCompletion(fault)

    async def _load_images(self) -> dict[str, str]:
        if self.images is None:
            return await self._loader.load(self.turn.history, self.journal.steps)
        return await self._loader.load_paths(self.images)

    async def _call(
        self, overview: str, tools: list[dict[str, Any]], attempts: list[Attempt], history: int
    ) -> ModelReply:
        turn = self.turn
        steps = self.journal.steps
        build = partial(self.build, turn, steps, self.language, history=history, overview=overview)
        messages = build()
        size = estimated_tokens(message.text for message in messages)
        chain = self.llm.chain(turn.llm_config_name, prompt_tokens=size)
        if not turn.allows_demo_model:
            chain = tuple(config for config in chain if not config.provider.is_offline)
        sees = any(config.sees_images for config in chain)
        if sees and (images := await self._load_images()):
            messages = build(images=images)
        return await self.caller.call_recorded(
            chain,
            messages,
            tools=tools,
            deadline=self.time_left(),
            attempts=attempts,
            end_user=self.llm.pseudonym(turn.customer_id),
        )


async def _with_retry(
    call: Callable[[int], Awaitable[ModelReply]], attempts: Sequence[Attempt]
) -> ModelReply:
    """Call the model, and retry once with less history after a refusal or an overflow."""
    try:
        return await call(MAX_FULL_HISTORY_MESSAGES)
    except ModelRefused:
        return await call(0)
    except DomainError as error:
        if not _was_too_long(error, attempts):
            raise
        return await call(MAX_FULL_HISTORY_MESSAGES // 3)


def _was_too_long(error: DomainError, attempts: Iterable[Attempt]) -> bool:
    """Check whether any model in the chain failed because the prompt was too long."""
    return isinstance(error, NoModelFits) or any(
        attempt.outcome == ContextTooLong.code for attempt in attempts
    )
