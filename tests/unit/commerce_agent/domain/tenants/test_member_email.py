"""A new member's address must name exactly one mailbox."""

from email.message import EmailMessage

import pytest

from commerce_agent.domain.entities.member import BadEmail, normalize_email


@pytest.mark.parametrize(
    "address",
    [
        *(f"a{mark}z@example.test" for mark in ',;:()[]\\<>"%! \n\0\u202e'),
        *("a@example.test,z", "a@example.test;b.id", "a@(x)example.test", "a@[127.0.0.1]"),
        *("a..z@example.test", ".a@example.test", "a@example..test", "a@-example.test"),
        *("a@example.test.", "a@example", "a@b@example.test", "=?utf-8?q?b?=@example.test"),
        "a" * 65 + "@example.test",
        "a@" + "a" * 240 + "_",
    ],
)
def test_an_address_that_mail_could_read_differently_is_rejected(address):
    with pytest.raises(BadEmail):
        normalize_email(address)


@pytest.mark.parametrize(
    "address", ["sari.dewi+toko@batik-solo.co.id", "o'neil_1@xn--bcher-kva.example", "a@1.id"]
)
def test_an_ordinary_address_is_mailed_as_it_is(address):
    message = EmailMessage()

    message["To"] = normalize_email(f" {address.upper()} ")

    assert [each.addr_spec for each in message["To"].addresses] == [address]
