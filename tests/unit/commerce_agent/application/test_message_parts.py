"""A reply is packed into the fewest messages that its channel allows."""

from types import SimpleNamespace

from commerce_agent.application.ports.turns.shop_agent import Block, Draft
from commerce_agent.application.services.turns.commit import _message_parts
from shared.channels.capabilities import Capabilities
from shared.channels.choices import Choice, Choices

BUTTONS = Choices((Choice("yes", "Konfirmasi"),), numbered=False)
LIST = Choices(tuple(Choice(str(each), f"Kurir {each}") for each in range(4)))
LONG = ("Bahannya adem dan tidak menerawang.\n\n" * 40).strip()


def recap(lines=2, choices=BUTTONS):
    text = "🧾 Ringkasan\n" + "1. Gamis Aluna Mocca L × 1\n" * lines + "\nBalas YA."
    return Block(name="order", text=text, choices=choices)


async def pack(text, *blocks, images=(), buttons=True):
    async def get(_):
        return SimpleNamespace(capabilities=Capabilities(buttons=buttons))

    uow = SimpleNamespace(channels=SimpleNamespace(get=get))
    parts = await _message_parts(uow, Draft(text=text, blocks=blocks, images=images), None)
    return [(each.body, each.media and each.media["path"], each.choices) for each in parts]


async def test_a_text_is_split_only_at_whatsapps_limit():
    assert await pack(LONG) == [(LONG, None, None)]
    assert len(await pack("\n\n".join([LONG] * 3))) == 2


async def test_text_picture_recap_and_buttons_are_one_message():
    parts = await pack("Siap!", recap(), images=("a.png",))
    assert parts == [(f"Siap!\n\n{recap().text}", "a.png", BUTTONS)]


async def test_a_recap_stays_whole_and_last_when_the_text_is_too_long_for_buttons():
    parts = await pack(f"[[order]]\n{LONG}", recap())
    assert parts == [(LONG, None, None), (recap().text, None, BUTTONS)]


async def test_a_recap_too_long_for_buttons_leaves_them_its_last_line():
    (bill, _, none), question = await pack("Siap!", recap(50))
    assert (bill.count("Gamis"), none, question) == (50, None, ("Balas YA.", None, BUTTONS))


async def test_a_channel_without_buttons_needs_no_second_message():
    assert len(await pack(LONG, recap(50), buttons=False)) == 1


async def test_the_last_picture_carries_a_text_that_fits():
    assert await pack("Ini", images=("a", "b")) == [("", "a", None), ("Ini", "b", None)]
    assert await pack(LONG, images=("a",)) == [(LONG, None, None), ("", "a", None)]


async def test_a_list_follows_its_picture():
    block = recap(choices=LIST)
    assert await pack("", block, images=("a",)) == [("", "a", None), (block.text, None, LIST)]
