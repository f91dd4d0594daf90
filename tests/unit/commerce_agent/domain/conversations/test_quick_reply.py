"""Shortcuts, what they stand for, and which one staff may be looking for."""

import pytest

from commerce_agent.domain.entities.quick_reply import (
    BadShortcut,
    QuickReply,
    ReplyDraft,
    find_shortcuts,
    normalize_shortcut,
)
from commerce_agent.domain.services.reply_suggestions import suggest_replies
from commerce_agent.domain.services.text.template_variables import UnknownVariable
from commerce_agent.domain.value_objects.text import BadText
from shared.kernel.ids import TenantId, new_id

TENANT = TenantId(new_id())


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("Silakan transfer ke /rek", ["/rek"]),
        ("/Halo\nke /rek, ya. Buka /jam.", ["/halo", "/rek", "/jam"]),
        ('(/rek) "/rek" */rek* 🙏/rek🙏 /rek?', ["/rek"] * 5),
        ("https://toko.id/rek https://toko.id/#/rek toko.id/?a=(/rek)", []),
        ("/rek/bca /rek.pdf /rek?a=1 ./rek ~/rek //rek </rek> C:/rek", []),
        ("dan/atau 12/10/2026 1/2 kg Rp5.000,-/kg ya / tidak", []),
        (f"/{'a' * 40}", []),
    ],
)
def test_a_shortcut_is_a_word_of_its_own(text: str, found: list[str]) -> None:
    shortcuts = find_shortcuts(text)
    assert [shortcut for shortcut, _ in shortcuts] == found
    assert [text[place].lower() for _, place in shortcuts] == found


def test_a_shortcut_has_one_slash_and_small_letters() -> None:
    assert normalize_shortcut(" Hello ") == normalize_shortcut("/hello") == "/hello"
    for wrong in ("", "/", "/he llo", "/halo!", "/" + "x" * 33):
        with pytest.raises(BadShortcut):
            normalize_shortcut(wrong)


def test_unknown_variable_or_blank_text_is_refused() -> None:
    with pytest.raises(UnknownVariable):
        ReplyDraft(shortcut="/hello", content="Halo {{customer.password}}")
    with pytest.raises(BadText):
        ReplyDraft(shortcut="/hello", content="  ")


def test_the_best_suggestion_answers_what_was_said() -> None:
    replies = [
        QuickReply.create(TENANT, ReplyDraft(shortcut=shortcut, content=content))
        for shortcut, content in (
            ("/halo", "Halo Kak"),
            ("/ongkir", "Ongkir ke Bandung 12.000"),
            ("/jam", "Kami buka jam 9"),
        )
    ]
    replies[2].used = 9

    def names(customer_text: str, typed: str = "") -> list[str]:
        return [
            each.draft.shortcut
            for each in suggest_replies(replies, customer_text=customer_text, typed=typed)
        ]

    assert names("ongkir berapa kak?") == ["/ongkir", "/jam", "/halo"]
    assert names("ongkir berapa kak?", "/h") == ["/halo"]
    assert names("") == ["/jam", "/halo", "/ongkir"]
