"""Compare the rows that a release wrote with those of today's schema."""

import re

from commerce_agent.domain.value_objects.pause_cause import PauseCause
from tests.upgrade.release import CHATS, RELEASE_0_1, RELEASE_0_3

_HAD_TWINS = (
    *("variants", "order_lines", "stock_movements", "stock_losses", "price_list_prices"),
    *("orders", "order_versions"),
)
_DROPPED = {
    "orders": {"derived_paid", "due_date_version"},
    "report_facts": {"is_outdated", "lacks_summary"},
    "alert_senders": {"down_channels", "backup_alert_at"},
    "channels": {"keeps_session"},
    "payment_accounts": {"uses_invoices", "has_invoice_fallback", "invoice_fallback_at"},
}
_FILLED = {"remitted", "transaction_at", "collected_at"}
_RESHAPED = {
    "tenants": {"selling", "delivery", "payment_settings"},
    "llm_configs": {"omit_temperature"},
    "products": {"option_groups"},
    "orders": {"delivery"},
    "order_versions": {"content"},
    "returns": {"lines"},
    "import_changes": {"before", "after"},
    "turn_steps": {"name", "body", "passages"},
    "sends": {"question"},
    "alert_senders": {"health_alerts"},
    "model_health": {"is_unreachable"},
}
"""Columns whose values have another form now. The tests of their migrations compare them."""


def migrated_columns(release, table, row):
    """The only values that a migration is meant to change."""
    if release is RELEASE_0_1:
        if table == "llm_configs" and row["tenant_id"] is None and row["provider"] != "offline":
            # retired seed models
            return {"model", "temperature", "price_in_per_million", "price_out_per_million"}
        if table == "conversations" and row["address"] == CHATS["paid"]:
            return {"state"}  # it was left in `payment` after its order was paid
    if table == "llm_configs" and row.get("omit_temperature"):
        return {"temperature"}
    if table == "customers" and release is RELEASE_0_3:
        return {"total_spent"}  # it counted shared money twice
    if table == "stock_movements" and row.get("receipt_id") and row["kind"] == "counted":
        return {"kind"}  # a sale elsewhere
    if table == "products":
        return {"search"}  # generated from the other columns
    if table == "proposals" and "asked_order_id" in str(row["content"]):
        return {"content"}  # a question has its order in the usual place
    if table == "webhook_endpoints" and "proposal." in str(row["events"]):
        return {"events", "version", "asked_tx", "asked_id"}
    if re.search(r"proposal\.(asked|answered|further_)", str(row)):
        return {"name", "type"}  # a renamed event or its delivery
    if "WULAN" in str(row):  # what release 0.2 left of an erased customer
        return {"body", "refund_reason"}
    if table == "orders" and row["status"] == "draft" and row.get("replaces"):
        return {"is_correction", "adjustments"}  # it now corrects its original
    if table == "import_runs":
        return {"run"}  # two repairs are gone
    return {"version_num"} if table == "alembic_version" else set()


def _merged(row):
    """Give each column the value of its ``exact_`` twin, also in the copies of order lines."""
    if isinstance(row, list):
        return [_merged(each) for each in row]
    return {
        name: _merged(value)
        if name in ("earlier_bills", "lines")
        else row.get(f"exact_{name}") or value
        for name, value in row.items()
        if not name.startswith("exact_")
    }


def _bookkeeping(table, row):
    """Columns that are gone, that get a value where they had none, or that mark work to do."""
    empty = {name for name in _FILLED if row.get(name) is None}
    return _DROPPED.get(table, set()) | empty | {"derived_version"}


def changed_rows(release, before, after):
    """Return the table and content of each row of ``before`` that ``after`` lacks."""
    changed = []
    for chat in after["conversations"]:
        cause = chat["pause_cause"]
        chat["owner_reason"] = cause and PauseCause(cause).sentence(chat["pause_detail"])
    for table, rows in before.items():
        for row in _merged(rows) if table in _HAD_TWINS else rows:
            skipped = migrated_columns(release, table, row) | _bookkeeping(table, row)
            skipped |= _RESHAPED.get(table, set())
            kept = {name: row[name] for name in row.keys() - skipped}
            if not any(kept.items() <= each.items() for each in after[table]):
                changed.append((table, row))
    return changed
