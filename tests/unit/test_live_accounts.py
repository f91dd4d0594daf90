"""Which accounts `make test-live` accepts, and what its report hides. No request is made."""

from base64 import b64encode
from unittest.mock import AsyncMock
from urllib.parse import quote

import pytest

from commerce_agent.application.ports.payments.gateway import ProviderRefused
from tests.support.live.accounts import PROVIDERS, Missing, Refused, read_account, variable
from tests.support.live.payment_pages import a_page, gateway_of
from tests.support.live.redaction import ROOT, Redactor

KEY = "xnd_development_Rahasia+Sekali/Betul"
WAHA = {
    "KEY": "pendek",
    "URL": "http://wa.tokoayu.test:3000",
    "SESSION": "ayu",
    "TO": "+6581234567",
}
redact = Redactor({"LIVE_XENDIT_KEY": KEY} | {variable("waha", k): v for k, v in WAHA.items()})


def read(name, **values):
    return read_account(name, {variable(name, part): value for part, value in values.items()})


@pytest.mark.parametrize(
    ("name", "values", "cause"),
    [
        ("xendit", {"KEY": "xnd_production_rahasia"}, "LIVE_XENDIT_KEY is not a test key"),
        ("xendit", {"KEY": "xnd_public_development_rahasia"}, "is not a test key"),
        ("xendit", {"KEY": "xnd_development_a\nrahasia"}, "must be one word"),
        ("biteship", {"KEY": "biteship_live.rahasia"}, "begins with biteship_test."),
        ("midtrans", {"KEY": "SB-Mid-client-rahasia"}, "is not a test key"),
        ("midtrans", {"KEY": "Mid-server-a", "URL": "https://rahasia.invalid"}, "only name a fake"),
        ("groq", {"KEY": "a", "MODEL": "b", "URL": "http://127.0.0.1.invalid"}, "only name a fake"),
        ("waha", WAHA | {"URL": "http://ayu:rahasia@wa.invalid"}, "LIVE_WAHA_URL must be"),
        ("waha", WAHA | {"TO": "081230000001"}, "LIVE_WAHA_TO must be a plus sign"),
    ],
)
def test_a_refusal_names_the_variable_and_not_its_value(name, values, cause):
    with pytest.raises(Refused, match=cause) as refusal:
        read(name, **values)
    assert "rahasia" not in str(refusal.value)


async def test_a_midtrans_key_without_a_mark_goes_only_to_the_sandbox():
    http = AsyncMock(**{"ask.side_effect": ProviderRefused})
    gateway = gateway_of(read("midtrans", KEY=" Mid-server-a\n"), http)

    for call in (gateway.create_transaction(a_page()), gateway.expire("KB-1")):
        with pytest.raises(ProviderRefused):
            await call

    hosts = [call.args[1].split("/")[2] for call in http.ask.call_args_list]
    assert hosts == ["app.sandbox.midtrans.com", "api.sandbox.midtrans.com"]


def test_nothing_is_sent_without_a_named_recipient():
    with pytest.raises(Missing, match=r"^not set: LIVE_WAHA_TO$"):
        read("waha", **WAHA | {"TO": " "})


def test_the_platforms_own_keys_are_not_used():
    with pytest.raises(Missing, match="LIVE_OPENAI_KEY"):
        read_account("openai", {"OPENAI_API_KEY": "sk-a", "LIVE_OPENAI_MODEL": "a"})


def test_the_page_names_every_variable():
    page = (ROOT / "docs/development/live-checks.md").read_text()
    names = [variable(name, part) for name, each in PROVIDERS.items() for part in each.needs]
    assert [name for name in names if f"`{name}`" not in page] == []


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        (KEY, "[secret]"),
        (quote(KEY, safe=""), "[secret]"),
        (b64encode(f"{KEY}:".encode()).decode(), "[secret]"),
        (b64encode(b"pendek:").decode(), "[secret]"),
        ("'xnd_de...kali/Betul'", "'xnd_de...[secret]'"),
        ("Basic dXNlcjpwYXNz", "Basic [secret]"),
        ("Bearer EAAGother", "Bearer [secret]"),
        ("sk-proj-ab********wxyz", "[secret]"),
        ("org-AbCdEfGh1234", "[secret]"),
        ("0123456789abcdef" * 4, "[secret]"),
        ("https://ayu:sandi@proxy.test/a?token=b", "[url]"),
        ("https://graph.facebook.com/v23.0/123?access_token=b", "[url at graph.facebook.com]"),
        ("http://[broken", "[url]"),
        ("wa.tokoayu.test:3000", "[secret]:3000"),
        ("('10.1.2.3', 3000) 2001:db8::7", "('[host]', 3000) [host]"),
        ("+62 812-3000-0002 or (0812) 3000 0002", "[number] or ([number]"),
        ("true_6281230000002@c.us sari@toko.test ayu@toko.test", "[address] [address] [secret]"),
        ("wamid.HBgNNjI4MTIz==", "[message id]"),
        ("/home/sari/toko/a.py", "[path]"),
        ("a\n\x1b[2Jb", "a [2Jb"),
        ("development error 40002060 (#131047)", "development error 40002060 (#131047)"),
    ],
)
def test_redaction(text, shown):
    assert redact(f"got {text} here") == f"got {shown} here"


def test_a_secret_at_the_end_of_a_long_text_is_not_cut_in_two():
    assert "Raha" not in redact("a " * 240 + KEY)


def test_a_traceback_shows_causes_and_places_without_values():
    with pytest.raises(ProviderRefused) as caught:
        raise ProviderRefused(reason=f"no {KEY}") from OSError(f"{WAHA['URL']} for {WAHA['TO']}")

    first, cause = redact.explain(caught.value)

    assert first.startswith("ProviderRefused at test_live_accounts.py:")
    assert first.endswith("{'reason': 'no [secret]'}")
    assert cause == "OSError: [url] for [secret]"
