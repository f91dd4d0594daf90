"""Requests for staff that are handled without the model."""

import re

import pytest

from commerce_agent.domain.services.intents.staff_request import asks_for_staff
from commerce_agent.domain.services.reply_check.fallback_replies import (
    FallbackReason,
    fallback_reply,
)
from offline_model.replies.phrases import phrases


@pytest.mark.parametrize("language", ["id", "en"])
def test_everything_that_our_templates_tell_customers_to_write(language):
    texts = [
        *(fallback_reply(fault, language) for fault in FallbackReason),
        phrases(language)["unknown"],
    ]
    for text in texts:
        [words] = re.findall(r"\*(.+?)\*", text)
        assert asks_for_staff([words])
        assert asks_for_staff([f"*{words.upper()}*"])


@pytest.mark.parametrize(
    "texts",
    [["minta staf dong kak 🙏"], ["Minta staff"], ["halo", "tolong panggilkan adminnya"],
     ["paketnya rusak, minta staf"], ["saya mau bicara dengan CS"], ["sambungkan ke operator ya"],
     ["can I talk to a human?"], ["I’d like to speak with a real person please"], ["staf"]],
)  # fmt: skip
def test_similar_requests(texts):
    assert asks_for_staff(texts)


@pytest.mark.parametrize(
    "texts",
    [["ga usah minta staf"], ["halo admin"], ["admin", "ada kopi?"], ["stafnya ramah"], [],
     ["minta staf bungkus kado ya"], ["I don't want to talk to staff"], ["kopi buat staf kantor"],
     ["makasih admin"], ["mau bicara dengan orang rumah dulu"], ["oke admin"], ["mau min"]],
)  # fmt: skip
def test_other_mentions_are_left_to_the_model(texts):
    assert not asks_for_staff(texts)
