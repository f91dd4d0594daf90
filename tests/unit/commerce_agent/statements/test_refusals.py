"""A statement that is incomplete, changed or locked is refused with the reason."""

import pytest

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.statements.errors import (
    BadStatement,
    BrokenBalance,
    PasswordRequired,
    WrongFilePassword,
)
from tests.support.bank import statements as files
from tests.support.commerce.import_files import statement


def without(text, word):
    return "".join(row for row in text.splitlines(keepends=True) if word not in row)


@pytest.mark.parametrize(
    ("file", "row", "said"),
    [
        (without(files.klikbca(), "PEMASOK"), 7, "722,817.25, but .* lead to 1,122,817.25"),
        (without(files.klikbca(), "SARI"), 6, "balance of 725,317.25"),
        (without(files.klikbca(), "BUNGA"), 14, "balance of 883,129.70"),
        (files.klikbca().replace("Debet,=,402500", "Debet,=,402000"), 14, "add up to 402,500.00"),
        (files.klikbca_bisnis().replace("312.45 CR", "312.46 CR"), 11, "lead to 883,129.71"),
        (files.klikbca_bisnis().replace("Kredit : 285", "Kredit : 385"), 14, "total of 385,629.45"),
        (files.bri().replace('"125317.00"', '"125318.00"'), 2, "lead to 1,125,318.25"),
        (without(files.bri(), "BIAYA"), 4, "balance of 722,817.25"),
    ],
)
def test_balances_that_do_not_follow_from_the_lines_are_refused(file, row, said):
    with pytest.raises(BrokenBalance, match=said) as caught:
        statement(file)

    assert caught.value.data == {"row": row}


@pytest.mark.parametrize(
    ("file", "row", "said"),
    [
        (files.bni().replace("28/11/26", "31/11/26"), 7, "is not a date"),
        (files.bni().replace("28/11/26 23.10.00,", ",", 1), 7, "has no date"),
        (files.bni().replace("28/11/26 23.10.00", "########"), 7, "'########' is not a date"),
        (files.bni().replace("312.45", "3l2.45"), 7, "'3l2.45' is not an amount"),
        (files.bni().replace(".00,312.45", "5.00,312.45"), 7, "both money in and money out"),
        (files.bni().partition("NGA")[0], 7, "has no amount"),
        (files.klikbca().replace("312.45,CR", "312.45,"), 11, "came in or went out"),
        (files.bni() + "29/11/26;29/11/26;0259;1;SETORAN;0;5000", 8, "is not a date"),
        (files.bni().replace("312.45", "2.82045E+06"), 7, "is not an amount"),
        (files.klikbca().replace("IDR", "USD"), 3, "in USD"),
        (files.bri().replace('"6","0012345678"', '"6","0099"'), 7, "for each account"),
    ],
)
def test_one_bad_row_refuses_the_file(file, row, said):
    with pytest.raises(BadStatement, match=said) as caught:
        statement(file)

    assert caught.value.data == {"row": row}


@pytest.mark.slow
def test_a_locked_workbook_opens_only_with_its_password():
    file = files.locked(files.livin(), "17081945")

    with pytest.raises(PasswordRequired):
        statement(file)
    with pytest.raises(WrongFilePassword):
        statement(file, password="01011990")
    with pytest.raises(UnreadableFile):
        statement(file[:700], password="17081945")
    assert statement(file, password="17081945").rows == statement(files.livin()).rows


def test_a_column_that_names_spending_must_name_every_direction():
    rows = [f"03/11/2026,Kopi,{kind},52500" for kind in ("Uang Keluar", "Top Up", "Cashback")]

    with pytest.raises(BadStatement, match=r"Row 3 .* came in or went out"):
        statement("\n".join(["Tanggal,Deskripsi,Tipe,Nominal", *rows]))
