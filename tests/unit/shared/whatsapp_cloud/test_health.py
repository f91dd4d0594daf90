"""Meta's health status and messaging limit."""

import pytest

from shared.channels.capabilities import UNLIMITED
from shared.whatsapp_cloud.account_events import read_account_change
from shared.whatsapp_cloud.health import read_block, read_messaging_limit


@pytest.mark.parametrize(
    ("value", "limit"),
    [
        ("TIER_50", 50),
        ("TIER_100K", 100_000),
        (2000, 2000),
        ("TIER_UNLIMITED", UNLIMITED),
        (-1, UNLIMITED),
        *((each, None) for each in ("UNTIERED", "TIER_NOT_SET", 0, None, True, {}, "9" * 20)),
    ],
)
def test_a_limit_is_a_tier_or_a_number(value, limit):
    assert read_messaging_limit(value) == limit


def test_a_higher_throughput_is_no_messaging_limit():
    value = {"event": "THROUGHPUT_UPGRADE", "current_limit": "TIER_UNLIMITED"}
    assert read_account_change("1", "phone_number_quality_update", value).reason == "not_used"


def test_only_a_blocked_status_is_a_problem_even_without_a_reason():
    for health in (None, [], {"can_send_message": "LIMITED"}, {"can_send_message": "AVAILABLE"}):
        assert read_block(health) is None
    block = read_block({"can_send_message": "BLOCKED", "entities": [None, {"errors": [7]}]})
    assert (block.reason, block.detail) == ("account_restricted", "Meta: No reason was given.")
