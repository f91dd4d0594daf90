"""The texts of order notices, and the rules for sending them."""

from datetime import datetime, time
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.domain.services.customer_texts.order_notifications import (
    DEFAULT_TEMPLATES,
    PLACEHOLDERS,
    NotificationKind,
    UnknownPlaceholder,
    examples_for,
    render_notification,
    validate_notification_template,
)
from commerce_agent.domain.services.intents.keywords import is_opt_in_keyword
from commerce_agent.domain.value_objects.customers.contact import BadVipRule, QuietHours, VipRule
from commerce_agent.domain.value_objects.text import BadText
from llm_worker.domain.services.template_renderer import InvalidTemplate

JAKARTA = ZoneInfo("Asia/Jakarta")


def at(hour: int, minute: int = 0, day: int = 10) -> datetime:
    return datetime(2026, 11, day, hour, minute, tzinfo=JAKARTA)


@pytest.mark.parametrize("occasion", NotificationKind)
def test_the_usual_words_read_well_in_both_languages(occasion: NotificationKind) -> None:
    for language, template in DEFAULT_TEMPLATES[occasion].items():
        text = render_notification(validate_notification_template(template), PLACEHOLDERS, language)
        assert "KB-2611-0042" in text
        assert "{" not in text


def test_a_line_that_has_nothing_to_say_is_left_out() -> None:
    shipped = DEFAULT_TEMPLATES[NotificationKind.SHIPPED]["id"]
    assert render_notification(shipped, {"number": "KB-1", "tracking": ""}, "id") == (
        "📦 Pesanan *KB-1* sudah dikirim."
    )
    assert render_notification("Halo {{ name }}!", {}, "id") == "Halo Kak!"


def test_values_are_never_read_as_templates() -> None:
    assert render_notification("Hi {{ name }}", {"name": "{{ total }}"}, "en") == "Hi {{ total }}"


@pytest.mark.parametrize(
    ("template", "refused"),
    [
        ("{{ password }}", UnknownPlaceholder),
        ("{{ order.total }}", UnknownPlaceholder),
        ("{% if vip %}", None),
        ("{{ 1 + 1 }}", InvalidTemplate),
        ("x" * 2001, BadText),
    ],
)
def test_templates_are_checked_when_they_are_written(
    template: str, refused: type[Exception] | None
) -> None:
    if refused is None:
        assert (
            render_notification(validate_notification_template(template), {}, "id") == template
        )  # text like any other
    else:
        with pytest.raises(refused):
            validate_notification_template(template)


def test_quiet_hours_go_over_midnight() -> None:
    quiet = QuietHours(time(21), time(8))
    assert quiet.end_after(at(20, 59)) is None
    assert quiet.end_after(at(21)) == at(8, day=11)
    assert quiet.end_after(at(3)) == at(8)
    assert quiet.end_after(at(8)) is None
    assert QuietHours(time(12), time(13)).end_after(at(12, 30)) == at(13)
    assert QuietHours(time(8), time(8)).end_after(at(8)) is None


def test_vip_rule_needs_either_threshold() -> None:
    assert not VipRule().includes(orders=99, spent=10**9)
    assert VipRule(orders=3).includes(orders=3, spent=0)
    assert VipRule(orders=3, spent=500).includes(orders=1, spent=500)
    with pytest.raises(BadVipRule):
        VipRule(orders=0)


def test_only_the_keyword_alone_opts_in():
    assert is_opt_in_keyword(" Mulai! ")
    assert not is_opt_in_keyword("mulai jam berapa?")
    assert not is_opt_in_keyword(None)


def test_examples_name_the_shop_and_use_its_initials() -> None:
    examples = examples_for("Sekar Busana")
    assert (examples["shop"], examples["number"]) == ("Sekar Busana", "SB-2611-0042")
    assert "SB-2611-0042" in examples["receipt"]
