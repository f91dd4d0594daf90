"""The names, notes and sheets of a list that updates a shop."""

import pytest

from commerce_agent.application.services.imports.options import Repair
from commerce_agent.domain.services.imports.names import Name, SimilarNames
from commerce_agent.domain.services.imports.price_lines import read_price_lines
from tests.support.commerce.import_files import a_workbook, products


@pytest.mark.parametrize(
    ("one", "other", "is_same"),
    [
        (Name("Brokoli 100gr"), Name("brokoli", "100 g"), True),
        (Name("Brokoli (100 gram)"), Name("0,1kg Brokoli"), True),
        (Name("Gula ½ kg"), Name("Gula 500gr"), True),
        (Name("Gula 1.000 gr"), Name("Gula", "Kilo"), True),
        (Name("Telur Kg", "Kg"), Name("Telur per kg"), True),
        (Name("Bayam 1 ikat"), Name("Bayam", "ikat"), True),
        (Name("Pak Choy"), Name("PAKCHOY"), True),
        (Name("Beras 11kg"), Name("Beras", "kg"), False),
        (Name("Paket 1 2"), Name("Paket 12"), False),
        (Name("Bogor Depok"), Name("Depok Bogor"), False),
        (Name("Casing 8+"), Name("Casing 8"), False),
    ],
)
def test_a_name_is_the_same_however_it_is_split(one, other, is_same):
    assert bool(set(one.unit_keys) & set(other.unit_keys)) is is_same


@pytest.mark.parametrize(
    ("name", "twin"),
    [
        ("Cabe Rawit", "Cabai Rawit"),
        ("Toge", "Tauge"),
        ("Rawit Cabai", "Cabai Rawit"),
        ("Brokoli 250gr", "Brokoli 100gr"),
        ("Bwg Merah", "Bawang Merah"),
        ("Tauge Super", "Tauge"),
        ("Bawang Putih", None),
    ],
)
@pytest.mark.parametrize("others", [0, 400])
def test_a_likely_twin_is_found(name, twin, others):
    names = ["Cabai Rawit", "Tauge", "Brokoli 100gr", "Bawang Merah"]
    names += [f"Sabun {number}" for number in range(others)]

    assert SimilarNames((text, Name(text)) for text in names).find(Name(name)) == twin


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("Melon 17.000/kg ❌", ("Melon", "17.000", ("❌",))),
        ("❌ Melon 17.000/kg", ("Melon", "17.000", ("❌",))),
        ("Pir 30.000/kg (kosong)", ("Pir", "30.000", ("kosong",))),
        ("Air 1500 ml 5rb - besok ada", ("Air 1500 ml", "5rb", ("besok ada",))),
        ("Gulai (besok) 25rb", ("Gulai (besok)", "25rb", ("besok",))),
        ("Roti kosong 5rb", ("Roti kosong", "5rb", ("Roti kosong",))),
        ("Sate (10 tusuk) 30K", ("Sate (10 tusuk)", "30K", ())),
        ("Ikan 25rb - 40", ("Ikan 25rb - 40", "", ())),
        ("Teh 5rb jumbo 7rb", ("Teh 5rb jumbo 7rb", "", ())),
    ],
)
def test_what_a_line_has_beside_its_name_and_price_is_a_note(line, expected):
    [row] = read_price_lines(line, "IDR")

    assert (row.name, row.price, row.notes) == expected


@pytest.mark.parametrize(
    ("file", "names"),
    [
        ("Apel 30rb\nMelon 17rb ❌", ["Apel"]),
        ("✅ Apel 30rb\n✅ Pir 9rb\n❌ Melon 17rb", []),
        ("Nama,Harga,Halal\nSate,50000,yes\nBir,60000,no", ["Sate", "Bir"]),
        ("Nama,Harga,Kali Dijual\nTeh,5000,0\nKopi,6000,12", ["Teh", "Kopi"]),
        ("Menu,Harga\nNasi,15\nTeh,4", []),
        (
            "Menu,Harga\nNasi,15\nTeh,4000\nPermen,500\nKopi,5000\nJus,7000",
            ["Teh", "Permen", "Kopi", "Jus"],
        ),
    ],
)
def test_the_parser_passes_no_doubtful_row_on(file, names):
    assert products(file).values("name") == names


def test_prices_in_thousands_wait_for_the_repair_or_the_number_format():
    file = "Menu,Harga\nTumpeng,150\nKue,250"

    assert products(file).values("price") == []
    assert products(file, repairs=(Repair.PRICE_IN_THOUSANDS,)).values("price") == [
        150_000,
        250_000,
    ]


def test_every_sheet_with_names_and_prices_is_read():
    file = a_workbook(
        A=[("Nama", "Harga"), ("Teh", 5000)],
        Catatan=[("Buka jam delapan",)],
        B=[("Rak B",), ("Harga Jual", "Nama Barang"), (7000, "Kopi")],
    )

    parsed = products(file)

    assert parsed.values("name", "price") == [("Teh", 5000), ("Kopi", 7000)]
    assert parsed.report.sheets_read == ["A", "B"]
    assert [sheet.name for sheet in parsed.report.sheets_not_read] == ["Catatan"]
    assert products(file, sheet="B").values("name") == ["Kopi"]
