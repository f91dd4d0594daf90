"""The audit log reads as people write: every field and action has a name, and values have units."""

import inspect
import re
from dataclasses import fields
from pathlib import Path
from types import SimpleNamespace
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.domain.entities.tenant import ShopProfile
from commerce_agent.domain.services.delivery.couriers import CourierAccount
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules, Zone
from commerce_agent.domain.value_objects.deposits import DepositRule, DepositSettings
from commerce_agent.domain.value_objects.payment_settings import CodRule, PaymentSettings
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.infrastructure.persistence.tenants import repository, settings
from gateway.infrastructure.persistence import audit_log
from gateway.interface.console.audit_log.changes import _CONTAINERS, change_lines
from gateway.interface.console.audit_log.labels import FIELDS, VALUES
from gateway.interface.console.audit_log.sentences import ACTIONS, THINGS
from gateway.interface.i18n.translations import use_language
from tests.support.gateway.audit_log import page_text
from tests.support.gateway.console import INDONESIAN
from tests.support.gateway.console import owner as owner

NAMED = FIELDS.keys() | VALUES.keys() | _CONTAINERS
ROW_TRIGGERS = """
    SELECT pg_get_triggerdef(oid), ARRAY(
        SELECT attname::text FROM pg_attribute
        WHERE attrelid = tgrelid AND attnum > 0 AND NOT attisdropped)
    FROM pg_trigger WHERE tgfoid = 'audit_row'::regproc
"""


def recorded_name(column):
    return re.sub("_(ciphertext|hash)$", "", column)


async def test_every_audited_column_has_a_label(gateway_db):
    audited = set()
    for definition, columns in await gateway_db.fetch(ROW_TRIGGERS):
        *_, shown, ignored = re.findall(r"'([^']*)'", definition)
        audited |= set(shown.split()) if ignored == "*" else set(columns) - set(ignored.split())

    assert len(audited) > 60
    assert set(map(recorded_name, audited)) - NAMED == set()


def test_every_key_of_a_shops_settings_has_a_label():
    writers = (
        *(repository._selling_row, repository._tax_row, settings.delivery_rules_row),
        *(repository.follow_up_rules_row, settings.service_row, settings.payment_settings_row),
    )
    keys = {key for each in writers for key in re.findall(r'"(\w+)":', inspect.getsource(each))}
    whole = (ShopProfile, Area, Zone, DepositRule, DepositSettings, CourierAccount)
    whole += (DeliveryRules, PaymentSettings, CodRule)
    keys |= {field.name for each in whole for field in fields(each)}
    keys -= {"lead_time", "holds", "rate"}  # stored as numbers, under other names

    assert len(keys) > 60
    assert set(map(recorded_name, keys)) - NAMED == set()


def test_every_action_has_a_sentence():
    sql = Path(audit_log.__file__).with_name("audit.sql").read_text()
    actions = set(re.findall(r"'([a-z_]+\.[a-z_]+)'", sql)) - {"app.actor"}

    assert len(actions) > 20
    for action in actions - ACTIONS.keys():
        kind, verb = action.split(".")
        assert kind in THINGS and verb in ("created", "updated", "deleted"), action  # noqa: PT018


@pytest.mark.parametrize(
    ("field", "value", "line"),
    [
        ("cost_nanos_per_day", 2_000_000_000, "Anggaran harian = US$2,00"),
        ("price_in_per_million", 0.15, "Harga sejuta token masuk = US$0,15"),
        ("cost_rates.usd", "16500.5", "= Rp16.500,5"),
        ("cost_rates.service", "0.0034", "= Rp0,0034"),
        ("over_budget", "refuse", "Jika anggaran habis = Tolak"),
        ("follow_up_rules.chat_rating.delay_seconds", 3600.0, "Kirim setelah = 1 jam"),
        ("payment_settings.hold_minutes.bank_transfer", 90.0, "Transfer bank = 90 menit"),
        ("service.targets.urgent", [15.0, 1440.0], "Mendesak = 15 menit, 1 hari"),
        ("selling.shipping.tiers", [[2.5, 8000], [5, 12000]], "2,5 km: Rp8.000\n5 km: Rp12.000"),
        ("selling.counts_stock", True, "Hitung stok = Ya"),
        ("selling.quiet_hours", ["21:00:00", "08:00:00"], "= 21:00–08:00"),
        ("payment_settings.deposits.rule.amount", 50000, "Jumlah = Rp50.000"),
    ],
)
def test_values_have_their_units(field, value, line):
    change = SimpleNamespace(field=field, old=None, new=value, hidden=False)
    entry = SimpleNamespace(details={}, changes=[change], action="shop.updated")
    with use_language(Language.INDONESIAN):
        [shown] = change_lines(entry, "IDR", ZoneInfo("UTC"))

    assert f"{shown.label} = {shown.new}".endswith(line)


async def test_notifications_and_reports_are_named_in_words(http, owner):
    url = "/console/settings/notifications/order.shipped/id"
    await http.post(url, data={"text": "Dikirim {Tracking number}"}, headers=owner)
    await http.get("/console/reports/top-products.csv", headers=owner)

    shown = await page_text(http, owner | INDONESIAN)

    assert "“Saat pesanan dikirim”" in shown
    assert "Dikirim {Nomor resi}" in shown
    assert "“Produk terlaris”" in shown
    assert not re.search(r"order\.shipped|is sent", shown)
