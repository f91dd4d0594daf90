"""Which account a statement is of."""

import pytest

from commerce_agent.application.services.imports.statements.accounts import choose_account
from commerce_agent.application.services.imports.statements.errors import (
    AccountRequired,
    OtherAccount,
)
from commerce_agent.domain.entities.money_account import AccountKind, MoneyAccount
from shared.kernel.ids import new_id
from tests.support.bank import statements as files
from tests.support.commerce.import_files import statement


def bank(name, number):
    return MoneyAccount(
        id=new_id(), kind=AccountKind.BANK, name=f"{name} {number}", number=number, method=""
    )


BCA = bank("BCA", "0012345678")
MANDIRI = bank("Bank Mandiri", "1370012345678")
BNI = bank("Bank Negara Indonesia", "0259001122")
JAGO = bank("Jago", "100200300400")


def account_of(file, accounts, chosen=""):
    report = statement(file).report
    number = report.details["account_number"]
    return choose_account(accounts, layout=report.layout, number=number, chosen_number=chosen)


GENERIC = "Tanggal;Keterangan;Jumlah\n14/11/2026;TRANSFER;-5000\n"


@pytest.mark.parametrize(
    ("file", "accounts", "chosen", "account"),
    [
        (files.klikbca(number="12345678"), [MANDIRI, BCA], "", BCA),
        (files.klikbca_bisnis(number="001-234567-8"), [MANDIRI, BCA], "12345678", BCA),
        (files.mandiri_business(number="1,37001E+12"), [MANDIRI, BCA], "", MANDIRI),
        (files.livin(number="137xxxxxx5678 (IDR)"), [MANDIRI, BCA], "", MANDIRI),
        (files.bni(), [BNI], "", BNI),
        (files.bni(), [BCA, BNI], BNI.number, BNI),
        (GENERIC, [JAGO], "", JAGO),
        (GENERIC, [BCA], BCA.number, BCA),
    ],
    ids=range(8),
)
def test_the_file_or_the_owner_names_the_account(file, accounts, chosen, account):
    assert account_of(file, accounts, chosen) == account


@pytest.mark.parametrize(
    ("file", "accounts", "chosen", "error"),
    [
        (files.klikbca(number="0012345679"), [BCA], "", OtherAccount),
        (files.klikbca(), [BCA, MANDIRI], MANDIRI.number, OtherAccount),
        (files.mandiri_business(number="1.37002E+12"), [MANDIRI], "", OtherAccount),
        (files.bni(), [BCA], BCA.number, OtherAccount),
        (files.bni(), [BCA], "", AccountRequired),
        (files.bni(), [BCA, BNI], "", AccountRequired),
        (files.bni(), [BNI], "555", AccountRequired),
        (files.livin(number="******5678"), [MANDIRI, BCA], "", AccountRequired),
        (GENERIC, [BCA], "", AccountRequired),
    ],
    ids=range(9),
)
def test_another_or_an_unclear_account_is_refused(file, accounts, chosen, error):
    with pytest.raises(error):
        account_of(file, accounts, chosen)
