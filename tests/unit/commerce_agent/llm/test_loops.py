"""Which sequences of messages count as repetition."""

from datetime import timedelta

import pytest

from commerce_agent.application.ports.turns.shop_agent import HistoryMessage
from commerce_agent.application.services.turns.loops import repeating_since
from tests.support.commerce.agent_shop import NOW

AGENTS = ("Ani", "Budi", "Citra", "Dedi", "Eka", "Fitri")


def replies_before_loop(texts):
    """Return how many replies are sent, or ``None`` if all are."""
    messages = []
    reply = ""
    for number, text in enumerate(texts):
        at = NOW + timedelta(seconds=number)
        written = text.format(n=number, reply=reply, name=AGENTS[number % len(AGENTS)])
        messages.append(HistoryMessage(by="customer", text=written, at=at))
        if repeating_since(messages):
            return number
        reply = "Ada yang bisa dibantu, Ka" + "k" * number
        messages.append(HistoryMessage(by="ai", text=reply, at=at))
    return None


@pytest.mark.parametrize(
    ("texts", "replies"),
    [
        (["Kami sedang tidak di tempat."], 5),
        (["Tiket INC-100{n} sudah kami buat pukul 10:{n:02}"], 5),
        (["Your reference is a{n}f9c2e, please wait"], 5),
        (["Pilihan Anda tidak dikenal", "Ketik 1 untuk menu utama"], 6),
        (["Halo, saya {name}. Pesan Anda sudah kami terima dan akan dibalas pada jam kerja"], 5),
        (["{reply}"], 6),
        (["Perintah tidak dikenal: {reply}"], 6),
        (["Anda ada di antrean nomor {n}"], 10),
        (["Terima kasih"], 10),
        (["🙏"], 10),
    ],
)
def test_a_machine_is_recognised_soon(texts, replies):
    assert replies_before_loop(texts * 20) == replies


@pytest.mark.parametrize(
    "texts",
    [
        ["beras {n} kg", "ok", "tambah 1", "ok", "ok"] * 8,
        ["ukuran {n} ada?"] * 40,
        ["kalau anti gores buat iphone 1{n} ada kak?"] * 8,
        ["ok"] * 9 + ["gula ada?"] + ["ok"] * 9,
    ],
)
def test_a_buyer_is_not(texts):
    assert replies_before_loop(texts) is None
