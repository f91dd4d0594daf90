"""Whom the AI answers, and whose messages are kept and may reach a model."""

from dataclasses import replace
from datetime import time, timedelta

import pytest

from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.services.ai_modes import ai_answers_from, privacy_allows_reading
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.customers.phone import Phone
from commerce_agent.domain.value_objects.tenants.service_rules import week_of
from shared.channels.capabilities import ChannelKind
from shared.kernel.ids import new_id
from tests.support.commerce.entities import AT, TENANT, a_tenant

HOUR = timedelta(hours=1)
NUMBER = Channel(
    id=new_id(),
    tenant_id=TENANT,
    kind=ChannelKind.WAHA,
    name="Toko",
    session="toko",
    webhook_secret_ciphertext=b"",
    phone=Phone("+628111222333"),
)


def a_contact(mode=None, address="628123456789@c.us"):
    contact = Customer.create(tenant_id=TENANT, name="Sari", at=AT)
    contact.add_address(address)
    contact.set_ai_mode(mode, at=AT)
    return contact


def answers_from(contact, *, has_demo_model=False, **of_number):
    """Ask at 07:00 in a shop that is open from 06:00 to 17:00."""
    shop = a_tenant()
    shop.service = replace(shop.service, week=week_of([[(time(6), time(17))]] * 7))
    number = replace(NUMBER, **of_number)
    return ai_answers_from(number, contact, shop, has_demo_model=has_demo_model, at=AT)


@pytest.mark.parametrize(
    ("of_number", "of_contact", "start"),
    [
        (None, None, AT),
        (AiMode.ASSIST, None, None),
        (AiMode.AFTER_HOURS, None, AT + 10 * HOUR),
        (AiMode.ASSIST, AiMode.ANSWER, AT),
        (AiMode.ANSWER, AiMode.ASSIST, None),
        (AiMode.ANSWER, AiMode.PRIVATE, None),
    ],
)
def test_the_ai_answers_by_the_contacts_mode_or_else_the_numbers(of_number, of_contact, start):
    assert answers_from(a_contact(of_contact), ai_mode=of_number) == start


def test_the_demo_model_answers_on_a_number_with_a_mode_only_if_allowed():
    demo = {"has_demo_model": True, "ai_mode": AiMode.ANSWER}

    assert answers_from(a_contact(), **demo) is None
    assert answers_from(a_contact(), **demo, allows_demo_model=True) == AT


def test_no_model_reads_her_own_chat_a_private_one_or_any_before_she_has_chosen():
    assert privacy_allows_reading(NUMBER, a_contact(AiMode.ASSIST))

    assert not privacy_allows_reading(NUMBER, a_contact(address="628111222333@c.us"))
    assert not privacy_allows_reading(NUMBER, a_contact(AiMode.PRIVATE))
    assert not privacy_allows_reading(replace(NUMBER, awaits_private_contacts=True), a_contact())


def test_messages_from_the_private_time_are_not_kept_after_an_undo():
    contact = a_contact(AiMode.PRIVATE)

    contact.set_ai_mode(None, at=AT + 2 * HOUR)

    assert contact.keeps_private(AT + HOUR)
    assert not contact.keeps_private(AT + 2 * HOUR)


@pytest.mark.parametrize(
    ("stricter", "other"),
    [(AiMode.PRIVATE, AiMode.ASSIST), (AiMode.ASSIST, AiMode.AFTER_HOURS), (AiMode.ANSWER, None)],
)
def test_a_merge_keeps_the_stricter_mode(stricter, other):
    for kept, duplicate in ((stricter, other), (other, stricter)):
        contact = a_contact(kept)

        contact.take_stricter_mode(a_contact(duplicate), at=AT)

        assert contact.ai_mode is stricter
