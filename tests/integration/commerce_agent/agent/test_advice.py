"""The agent and the checking model get the same rule about trade advice."""

import pytest

from tests.support.commerce.consent import chat as chat
from tests.support.fakes.scripted_model import says

ADVICE = "Saran saya, untuk 12 m² siapkan sekitar 60 kg perekat, kira-kira 3 sak."


@pytest.mark.quick
async def test_advice_is_allowed_by_default(chat):
    assert await chat.say("perekat buat 12 m2 butuh berapa", says(ADVICE)) == ADVICE

    assert "Advice: Give common trade advice" in chat.model.calls[-1][0].text
    assert "Accept common trade advice" in chat.model.checks[-1][0].text


async def test_an_owner_can_switch_it_off(chat):
    await chat.chat_env.db.execute("""UPDATE tenants SET profile = '{"gives_advice": false}'""")

    await chat.say("perekat buat 12 m2 butuh berapa", says("Maaf, saya belum tahu."))

    assert "Advice: Give none" in chat.model.calls[-1][0].text
    assert "Also list trade advice" in chat.model.checks[-1][0].text
