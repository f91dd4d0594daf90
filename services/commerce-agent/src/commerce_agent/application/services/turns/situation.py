"""The state of a running turn as the policy reads it, and the replies that code builds from it."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from commerce_agent.application.agent_tools.confirmation import NotAgreed
from commerce_agent.application.agent_tools.knowledge import NEEDS_PERSON
from commerce_agent.application.agent_tools.order_results import HAS_OPEN_LINES, NEEDS_DELIVERY
from commerce_agent.application.ports.turns.shop_agent import (
    Block,
    CustomerMessageStep,
    Draft,
    DraftRejectedStep,
    JournalStep,
    ModelResponseStep,
    Turn,
    have_staff_just_answered,
)
from commerce_agent.application.services.turns import journal_view as view
from commerce_agent.application.services.turns.code_steps import (
    CONFIRM_CHANGED,
    SHOW_RECAP,
    customer_text,
)
from commerce_agent.domain.services.customer_texts.consent import GO_ON_LINES
from commerce_agent.domain.services.customer_texts.delivery import method_question
from commerce_agent.domain.services.customer_texts.open_lines import open_lines_question
from commerce_agent.domain.services.customer_texts.orders import not_found_text
from commerce_agent.domain.services.customer_texts.system import hand_over_after
from commerce_agent.domain.services.intents.consent import is_quote
from commerce_agent.domain.services.reply_check.fallback_replies import (
    FallbackReason,
    fallback_reply,
)
from commerce_agent.domain.services.text.blocks import insert_blocks, strip_placeholders
from commerce_agent.domain.value_objects.conversation_state import ConversationState

_SHORT_FORM = r"(?<=\b\w\w)\."  # as in "Jl.", which ends no sentence
_CLOSING_QUESTION = re.compile(rf"(?:\A|(?<=[.!?]) |\n)(?:[^.!?\n]|\.\d|{_SHORT_FORM})+\?\W*\Z")


@dataclass(frozen=True, kw_only=True)
class Situation:
    """A turn and its journal at one moment."""

    turn: Turn
    steps: Sequence[JournalStep]
    language: str
    has_checking_model: bool
    is_too_long: bool = False
    """The prompt or the completion has exceeded the model's size limit in this run."""
    named_goods: Sequence[str] = ()
    """The goods that the customer names and that the prompt does not show."""

    @cached_property
    def last(self) -> view.Exchange | None:
        """The latest completion of the model or call of code, with what followed from it."""
        exchanges = view.exchanges(self.steps)
        return exchanges[-1] if exchanges else None

    @property
    def has_new_message(self) -> bool:
        """True if no completion or call of code has followed the customer's last message."""
        return self.last is None or bool(self.last.customer_messages)

    @cached_property
    def messages(self) -> list[CustomerMessageStep]:
        """The customer's unanswered messages."""
        return list(view.customer_messages(self.steps))

    @cached_property
    def blocks(self) -> tuple[Block, ...]:
        blocks = view.reply_blocks(self.steps, self.turn.history)
        return tuple(
            self._staff_asked(each) if each.name == NEEDS_PERSON else each for each in blocks
        )

    def _staff_asked(self, block: Block) -> Block:
        """Name all of the turn's questions to staff in one block, unless staff have answered."""
        if self._is_question_answered():
            return replace(block, text="", is_owed=False)
        written = (each for done in view.tool_result_steps(self.steps) for each in done.blocks)
        questions = [each.text.partition("\n")[0] for each in written if each.name == NEEDS_PERSON]
        lines = dict.fromkeys((*questions, *block.text.splitlines()))
        return replace(block, text="\n".join(lines))

    def _is_question_answered(self) -> bool:
        """Check that staff answered before this turn could say that they are asked."""
        if not have_staff_just_answered(self.turn.history):
            return False
        for exchange in reversed(view.exchanges(self.steps)):
            if exchange.discarded and not exchange.customer_messages:
                return True
            if any(each.name == NEEDS_PERSON for each in view.blocks([*exchange.done.values()])):
                return False
        return False

    @cached_property
    def owed_blocks(self) -> tuple[Block, ...]:
        return tuple(block for block in self.blocks if block.is_owed)

    @property
    def unchecked_draft(self) -> ModelResponseStep | None:
        """The model's latest draft, or the reply that came with its tool calls."""
        if self.last is None:
            return None
        exchange = view.exchanges(self.steps)[-2] if _keeps_draft(self.last) else self.last
        if exchange.is_waiting_draft:
            return exchange.spoken
        text = view.prepared_reply(exchange)
        return replace(exchange.spoken, text=text, tool_calls=()) if text else None

    @property
    def refusal(self) -> DraftRejectedStep | None:
        """The refusal of the latest draft, unless the customer has written since."""
        if self.last is None or self.last.customer_messages or self.last.discarded:
            return None
        return self.last.checked

    @property
    def reply_from_facts(self) -> str | None:
        """The reply built from the facts for the last refused draft."""
        refusals = [step for step in self.steps if isinstance(step, DraftRejectedStep)]
        return refusals[-1].answer if refusals else None

    def has_called(self, tool: str) -> bool:
        """Check whether a tool was requested since the customer's last message."""
        return view.called_tool_since_last_message(self.steps, tool)

    def draft(self, text: str) -> Draft:
        """Build the reply of this text with the turn's blocks and images."""
        images = view.images(self.steps)
        return Draft(text=text, blocks=self.blocks, images=images, shows=view.shows(self.steps))

    def completed(self, text: str) -> str:
        """Add what a basket needs if the model gave it no words: missing goods and a question."""
        results = list(view.tool_result_steps(self.steps))
        if not results or strip_placeholders(text):
            return self._with_question_last(text)

        lines = [text]
        searches = [done for done in results if done.action == "search_products"]
        missing = searches[-1].details.get("not_found", ()) if searches else ()
        if missing:
            # the model wrote the queries, and only the customer's own words may go out unchecked
            written = customer_text(self.steps)
            names = [query for query in missing if is_quote(query, written)]
            lines.insert(0, not_found_text(len(missing), names, self.language))
        if results[-1].details.get(HAS_OPEN_LINES):
            lines.append(open_lines_question(self.language))
        if results[-1].details.get(NEEDS_DELIVERY):
            lines.append(method_question(self.turn.shop.shipping, self.language))
        return "\n".join(lines)

    def _with_question_last(self, text: str) -> str:
        """Say that staff are asked before the model's closing question, which she is to answer."""
        marks = [block.mark for block in self.owed_blocks if block.name == NEEDS_PERSON]
        question = _CLOSING_QUESTION.search(text) if marks and marks[0] not in text else None
        if question is None:
            return text
        return f"{text[: question.start()].strip()}\n{marks[0]}\n{question[0].strip()}".strip()

    def parting_words(self, text: str = "") -> str:
        """Build a hand-over's message with the turn's blocks, so that it mentions staff once.

        ``text`` is the model's checked announcement. Without it, code's follows the blocks.
        """
        sent = [block for block in view.hand_over_blocks(self.steps) if block.name != NEEDS_PERSON]
        words = insert_blocks(text, sent)
        return words if text else hand_over_after(words, self.language)

    def fallback(self, fault: FallbackReason, answer: str | None = None) -> Draft:
        """Build the reply of a failed turn: ``answer`` and the owed blocks, or an apology."""
        owed = self.owed_blocks
        lines = [answer or ("" if owed else fallback_reply(fault, self.language))]
        # the line that staff are asked goes first, so that a question is the end of the reply
        lines += [block.mark for block in owed if block.name == NEEDS_PERSON]
        if self.turn.asked and [block.name for block in owed] == [NEEDS_PERSON]:
            lines.append(GO_ON_LINES[self.language])
        results = view.tool_result_steps(self.steps)
        payments = [done for done in results if done.state is ConversationState.PAYMENT]
        return Draft(
            text="\n".join(filter(None, lines)),
            blocks=owed,
            images=view.images(payments) if owed else (),
            fault=fault,
            parting_words=self.parting_words(),
        )


def _keeps_draft(exchange: view.Exchange) -> bool:
    """Check that code only added a recap, or tried a change as a yes in vain."""
    if exchange.customer_messages or exchange.checked or exchange.discarded:
        return False
    results = exchange.done.values()
    return any(
        done.request == SHOW_RECAP
        or (done.request == CONFIRM_CHANGED and done.error == NotAgreed.code)
        for done in results
    )
