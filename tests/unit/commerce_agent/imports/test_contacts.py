"""Contact lists: phone numbers as they are pasted, Google Contacts, Chatwoot and vCard."""

import pytest

from tests.support.commerce.import_files import customers


@pytest.mark.parametrize(
    ("written", "phone"),
    [
        ("6281355501201.0", "+6281355501201"),
        ("85655501202.0", "+6285655501202"),
        ("81355501202", "+6281355501202"),  # also a valid landline in Tokyo
        ("6,281,355,501,201", "+6281355501201"),
        ("60125550123", "+60125550123"),
        ("6591235501", "+6591235501"),
        ("8613812345678", "+8613812345678"),
        ("006281355501203", "+6281355501203"),
        ("+62 0813 5550 1203", "+6281355501203"),
        ("\u202a+62 813\u20115550\u20111208\u202c", "+6281355501208"),
        ("'081355501209", "+6281355501209"),
        ('="081355501209"', "+6281355501209"),
        ("https://wa.me/6281355501209", "+6281355501209"),
        ("(022) 4205555 / 0813 5550 1209", "+6281355501209"),
    ],
)
def test_phone_numbers(written, phone):
    assert customers(f"nama\tno hp\nSari\t{written}").values("phone") == [phone]


@pytest.mark.parametrize("written", ["6.28136E+12", "081355501209/10", "tidak ada", "1234567"])
def test_a_number_that_cannot_be_known_is_a_fault(written):
    assert [row for row, _ in customers(f"nama\tno hp\nSari\t{written}").faults] == [2]


def test_doubtful_numbers_are_pointed_out():
    parsed = customers("hp\n6281360000000\n022 4205555")
    assert parsed.warnings == {"phone_rounded": [2], "not_a_mobile_number": [3]}


def test_languages_by_name():
    parsed = customers("hp,bahasa\n081355501201,Indonesia\n081355501202,en-US\n081355501203,Sunda")
    assert (parsed.values("language"), parsed.faults) == (["id", "en"], [(4, "unknown_language")])


@pytest.mark.parametrize(
    ("layout", "text"),
    [
        (
            "google_contacts",
            "First Name,Middle Name,Last Name,Phone 1 - Label,Phone 1 - Value,Phone 2 - Value\n"
            "Nina,,Maharani,Home,022 4205555,+62 813-5550-1206 ::: +62 813-5550-1207",
        ),
        (
            "google_contacts",
            "Name,Given Name,Additional Name,Family Name,Phone 1 - Type,Phone 1 - Value\n"
            "Nina Maharani,Nina,,Maharani,Mobile,0813-5550-1206",
        ),
        ("chatwoot", "id,name,email,identifier,phone_number\n1,Nina Maharani,,x,+6281355501206"),
    ],
)
def test_exports(layout, text):
    parsed = customers(text)
    assert parsed.report.layout == layout
    assert parsed.values("name", "phone") == [("Nina Maharani", "+6281355501206")]


VCARDS = """\
BEGIN:VCARD
VERSION:2.1
N;CHARSET=UTF-8;ENCODING=QUOTED-PRINTABLE:Saputra;Andr=C3=
=A9;;;
TEL;HOME:0224205555
TEL;CELL:081355501207
PHOTO;ENCODING=BASE64;JPEG:/9j/4AAQ
 SkZJRgAB

END:VCARD
BEGIN:VCARD
VERSION:3.0
FN:Toko Sari\\, Tegal
item1.TEL;type=CELL;waid=60125550123:012-555 0123
ADR;TYPE=HOME:;;Jl. Cemara 8;Tegal;;52111;
NOTE:Suka manis\\nkirim
  pagi
END:VCARD
begin:vcard
version:4.0
fn:Wei Lun
tel;value=uri;type="voice,cell":tel:+65-9123-5501;ext=2
email:wei@example.test
end:vcard
BEGIN:VCARD
VERSION:3.0
FN:Terpotong
TEL:08135550
"""


def test_a_vcard_is_read_in_the_charset_that_it_declares():
    card = "BEGIN:VCARD\nFN;CHARSET=Windows-1251:Иван\nTEL:081355501207\nEND:VCARD\n"
    assert customers(card.encode("cp1251")).values("name") == ["Иван"]


@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
def test_vcards_of_each_version(line_end):
    parsed = customers(VCARDS.replace("\n", line_end))
    assert parsed.values("name", "phone", "address", "note") == [
        ("André Saputra", "+6281355501207", None, None),
        (
            "Toko Sari, Tegal",
            "+60125550123",
            "Jl. Cemara 8, Tegal, 52111",
            "Suka manis\nkirim pagi",
        ),
        ("Wei Lun", "+6591235501", None, None),
    ]
    assert parsed.faults == [(25, "malformed_row")]
    assert parsed.not_read == ["vCard EMAIL", "vCard PHOTO"]
    assert parsed.warnings == {"phones_not_imported": [1]}
