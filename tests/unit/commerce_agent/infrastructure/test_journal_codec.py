"""Journal steps survive their way through JSON."""

from datetime import UTC

from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    DraftDiscardedStep,
    DraftRejectedStep,
    Fact,
    FactKind,
    Handle,
    JournalStep,
    ModelResponseStep,
    OrderHandle,
    ToolRequest,
    ToolResultStep,
)
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.ids import MessageId, ProductId, VariantId
from commerce_agent.domain.value_objects.orders.selling import Recap
from commerce_agent.domain.value_objects.questions import CancelQuestion, Question, RegionQuestion
from commerce_agent.domain.value_objects.replies import Block
from commerce_agent.infrastructure.persistence.turns.journal_codec import (
    from_json,
    kind_of,
    to_json,
)
from shared.kernel.json_codec import decode_json, encode_json

TEXT = st.text(st.characters(exclude_categories=["Cs"]), max_size=30)
JSON = st.recursive(
    st.none() | st.booleans() | st.integers(-(2**53), 2**53) | TEXT,
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(TEXT, inner, max_size=3),
    max_leaves=8,
)
REQUESTS = st.builds(
    ToolRequest,
    id=TEXT,
    name=TEXT,
    args=st.dictionaries(TEXT, JSON, max_size=3),
    problem=st.none() | TEXT,
)
HANDLES = st.builds(
    Handle,
    code=TEXT,
    product_id=st.uuids().map(ProductId),
    variant_id=st.none() | st.uuids().map(VariantId),
) | st.builds(OrderHandle, code=TEXT, order_id=st.uuids())
QUESTIONS = st.one_of(
    st.none(),
    st.builds(Question, order_id=st.uuids(), recap=st.builds(Recap, TEXT)),
    st.builds(CancelQuestion, order_id=st.uuids()),
    st.just(RegionQuestion(codes=("32.73",), quantity=0.5)),
)
BLOCKS = st.builds(Block, name=TEXT, text=TEXT, question=QUESTIONS)
STEPS: st.SearchStrategy[JournalStep] = st.one_of(
    st.builds(
        CustomerMessageStep,
        message_id=st.uuids().map(MessageId),
        text=TEXT,
        at=st.datetimes(timezones=st.just(UTC)),
        content_type=TEXT,
        reply_to=st.none() | TEXT,
    ),
    st.builds(
        ModelResponseStep,
        text=TEXT,
        tool_calls=st.lists(REQUESTS, max_size=3).map(tuple),
        model=TEXT,
        config_name=TEXT,
        tokens_in=st.integers(0, 10**6),
        tokens_out=st.integers(0, 10**6),
        cost_nanos=st.integers(0, 2**53),
        milliseconds=st.integers(0, 10**6),
    ),
    st.builds(
        ToolResultStep,
        request=REQUESTS,
        result=TEXT,
        facts=st.lists(st.builds(Fact, st.sampled_from(FactKind), TEXT), max_size=3).map(tuple),
        handles=st.lists(HANDLES, max_size=3).map(tuple),
        blocks=st.lists(BLOCKS, max_size=3).map(tuple),
        state=st.none() | st.sampled_from(ConversationState),
    ),
    st.builds(
        DraftRejectedStep,
        problems=st.lists(TEXT, max_size=3).map(tuple),
        draft=TEXT,
        claims=st.lists(st.tuples(TEXT, TEXT), max_size=3).map(tuple),
    ),
    st.builds(DraftDiscardedStep, draft=TEXT),
)


# A busy worker can pause for a second, which says nothing about the codec.
@settings(deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(STEPS)
def test_every_step_comes_back_as_it_went_in(step: JournalStep) -> None:
    stored = decode_json(encode_json(to_json(step)))
    assert from_json(kind_of(step), stored) == step
