"""Each provider's fake, with the LIVE_* variables that lead to it."""

from contextlib import asynccontextmanager

from tests.support.bank.fake_moota import FakeMoota
from tests.support.fakes.fake_biteship import FakeBiteship
from tests.support.fakes.fake_llm import CallTools, Fault
from tests.support.fakes.fake_meta import BUSINESS_ACCOUNT_ID, PHONE_NUMBER_ID
from tests.support.fakes.fake_meta_templates import FakeMetaTemplates
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.fake_waha import API_KEY, FakeWaha
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments
from tests.support.fakes.model_services import SERVICES, serving, url_of
from tests.support.live.accounts import variable
from tests.support.live.waha import use_phone
from tests.support.llm.providers import KEY

RECIPIENT = "+6281230000001"
_KEY_ONLY = {"midtrans": FakeMidtrans, "xendit": FakeXenditPayments, "biteship": FakeBiteship}


@asynccontextmanager
async def fake_of(name):
    """Start a provider's fake, and yield it with its variables."""
    fake, values = _fake(name)
    async with fake:
        values["URL"] = url_of(name, fake) if name in SERVICES else fake.url
        yield fake, {variable(name, part): value for part, value in values.items()}


def _fake(name):
    if name == "waha":
        waha = FakeWaha(engine="GOWS")
        waha.unknown_sessions.add("no-such-session")
        use_phone(waha)
        return waha, {"KEY": API_KEY, "SESSION": "default", "TO": RECIPIENT}
    if name == "meta":
        meta = FakeMetaTemplates()
        meta.display_number = "+1 555-010-0199"
        meta.verified_name = "Test Number"
        meta.add("hello_world", [{"type": "BODY", "text": "Hello World"}], language="en_US")
        ids = {"NUMBER_ID": PHONE_NUMBER_ID, "ACCOUNT_ID": BUSINESS_ACCOUNT_ID}
        return meta, {"KEY": meta.key, "TO": RECIPIENT, **ids}
    if name == "moota":
        moota = FakeMoota()
        for amount in (112_037, -2_500):
            moota.transfer(amount)
        moota.read_bank()
        return moota, {"KEY": moota.key}
    if name in SERVICES:
        llm = serving(name)
        llm.rule = _answer
        return llm, {"KEY": KEY, "MODEL": SERVICES[name][1]["model"]}
    fake = _KEY_ONLY[name]()
    return fake, {"KEY": fake.key}


def _answer(request):
    """Answer as a model that does what it is asked."""
    if request.key != KEY:
        return Fault(401)
    if "get_opening_hours" in request.tool_names and not request.tool_results:
        return CallTools(("get_opening_hours", {"day": "Monday"}))
    return '{"agent": "main"}' if "JSON" in request.last_user_text else "Kami buka pukul 08.00."
