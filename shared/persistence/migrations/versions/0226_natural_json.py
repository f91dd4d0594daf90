"""Give stored JSON the shape of the values that it holds.

Earlier shapes kept a new field beside its object, or left it out, so that older releases could read
it. Tool steps up to 0.5.0 get their action and outcome, from the result written for the model.
"""

import json
import re
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import msgspec
from alembic import op
from sqlalchemy import text

revision = "0226"
down_revision = "0225"

Json = dict[str, Any]

_TABLES = ("tenants", "products", "orders", "order_versions", "returns", "turn_steps", "sends")
_NUL = re.compile(r"(?<!\\)((?:\\\\)*)\\u0000")

# 0.4.0 named all regions that an address could mean, which is no region.
_DELIVERY = """
    ({d} - 'cod_fee' - 'no_cod' - 'only_collection' - 'location'
         - CASE WHEN {d} ->> 'region' LIKE '% / %' THEN 'region' ELSE '' END)
    || CASE WHEN jsonb_typeof({d} -> 'location') = 'array' THEN jsonb_build_object(
        'location', jsonb_build_object('latitude', {d} #> '{{location,0}}',
                                       'longitude', {d} #> '{{location,1}}')) ELSE '{{}}' END
    || CASE WHEN {d} ? 'quote' THEN jsonb_build_object('quote', ({d} -> 'quote') || jsonb_build_object(
        'cod_fee', CASE WHEN {d} -> 'no_cod' IS NULL THEN coalesce({d} -> 'cod_fee', '0') END,
        'only_collection', {d} -> 'only_collection')) ELSE '{{}}' END
"""
_IS_OLD_DELIVERY = """
    jsonb_typeof({d} -> 'location') = 'array' OR {d} ? 'quote' OR {d} ->> 'region' LIKE '% / %'
"""
_RETURN_LINES = """
    UPDATE returns SET lines = (
        SELECT jsonb_agg(CASE WHEN line ? 'order_steps' THEN
            jsonb_set(line - 'order_steps', '{unit,order_steps}', line -> 'order_steps')
            ELSE line END ORDER BY place)
        FROM jsonb_array_elements(lines) WITH ORDINALITY AS every (line, place))
    WHERE lines @? '$[*].order_steps'
"""
# With the defaults, or the audit log would show them as a change of the next edit.
_OPTION_GROUPS = """
    UPDATE products SET option_groups = (
        SELECT jsonb_agg(jsonb_build_object('exactly', NULL, 'by_count', false) || part
                         ORDER BY place)
        FROM jsonb_array_elements(option_groups) WITH ORDINALITY AS every (part, place))
    WHERE option_groups @? '$[0]'
"""
_BLOCKS = """
    UPDATE turn_steps SET body = jsonb_set(body, '{blocks}', (
        SELECT jsonb_agg((block - 'asks') || jsonb_build_object('question', coalesce(
            block -> 'asks',
            CASE WHEN jsonb_typeof(block -> 'question') = 'array' THEN jsonb_build_object(
                'kind', 'recap', 'order_id', block #> '{question,0}',
                'recap', jsonb_build_object('digest', block #> '{question,1}')) END))
            ORDER BY place)
        FROM jsonb_array_elements(body -> 'blocks') WITH ORDINALITY AS every (block, place)))
    WHERE kind = 'tool'
      AND body @? '$.blocks[*] ? (exists(@.asks) || @.question.type() == "array")'
"""
_PASSAGES = """
    UPDATE turn_steps SET body = body || jsonb_build_object('passages', passages), passages = NULL
    WHERE passages IS NOT NULL
"""
# Up to 0.4.0 a message did not store its question. It is the one with the buttons, or the last.
_UNSTORED_RECAPS = """
    SELECT CAST(s.ctid AS text), jsonb_build_object('order', o.id, 'digest', o.shown_digest,
                                                    'text', s.body)
    FROM orders o, LATERAL (
        SELECT ctid, body FROM sends
        WHERE tenant_id = o.tenant_id AND reply_id = o.asked_in AND body IS NOT NULL
        ORDER BY choices IS NULL, seq DESC LIMIT 1) s
    WHERE o.status = 'draft' AND o.shown_digest IS NOT NULL AND NOT EXISTS (
        SELECT FROM sends
        WHERE tenant_id = o.tenant_id AND reply_id = o.asked_in AND question IS NOT NULL)
"""
# Retention leaves only the query of an empty search in the body.
_STEPS_WITHOUT_OUTCOME = """
    SELECT CAST(ctid AS text), jsonb_build_object(
        'request', body -> 'request', 'blocks', body -> 'blocks',
        'result', coalesce(body ->> 'result', result, ''))
    FROM turn_steps WHERE kind = 'tool' AND body -> 'outcome' IS NULL
"""


def upgrade() -> None:
    # Nobody has changed these rows, so the audit log and the reports must not notice.
    op.execute("SET CONSTRAINTS ALL IMMEDIATE")  # a table with pending triggers cannot be altered
    op.execute("SET CONSTRAINTS ALL DEFERRED")
    for table in _TABLES:
        op.execute(f"ALTER TABLE {table} DISABLE TRIGGER USER")

    for column, convert in (
        ("selling", _selling),
        ("delivery", _delivery_rules),
        ("payment_settings", _payment_settings),
    ):
        rows = f"SELECT CAST(ctid AS text), {column} FROM tenants WHERE {column} <> '{{}}'"  # noqa: S608 - constants
        _rewrite(rows, "tenants", f"{column} = {{value}}", convert)

    for table, stored, change in (
        ("orders", "delivery", "delivery = {}"),
        (
            "order_versions",
            "(content -> 'delivery')",
            "content = jsonb_set(content, '{{delivery}}', {})",
        ),
    ):
        op.execute(
            f"UPDATE {table} SET {change.format(_DELIVERY.format(d=stored))}"  # noqa: S608 - constants
            f" WHERE {_IS_OLD_DELIVERY.format(d=stored)}"
        )
    op.execute(_RETURN_LINES)
    op.execute(_OPTION_GROUPS)
    _rewrite(
        "SELECT CAST(ctid AS text), to_jsonb(c) FROM import_changes c",
        "import_changes",
        "before = {value} -> 'before', after = {value} -> 'after'",
        _import_change,
    )

    _rewrite(_STEPS_WITHOUT_OUTCOME, "turn_steps", "body = body || {value}", _step_outcome)
    op.execute(_BLOCKS)
    op.execute(_PASSAGES)
    op.execute("ALTER TABLE turn_steps DROP COLUMN passages")
    _rewrite(_UNSTORED_RECAPS, "sends", "question = {value}", _recap_question)

    for table in _TABLES:
        op.execute(f"ALTER TABLE {table} ENABLE TRIGGER USER")


def downgrade() -> None:
    raise NotImplementedError("Restore the backup from before the upgrade.")


def _rewrite(rows: str, table: str, change: str, convert: Callable[[Json], Json]) -> None:
    """Convert the JSON value of each row in batches, and apply ``change`` with it."""
    connection = op.get_bind()
    change = change.format(value="CAST(CAST(:value AS text) AS jsonb)")
    save = text(f"UPDATE {table} SET {change} WHERE ctid = CAST(CAST(:place AS text) AS tid)")  # noqa: S608 - constants
    op.execute(
        "DECLARE old_rows NO SCROLL CURSOR FOR"  # noqa: S608 - constants
        f" SELECT place, CAST(value AS text) FROM ({rows}) found (place, value)"
    )
    while batch := connection.execute(text("FETCH 1000 FROM old_rows")).all():
        values = [
            {"place": place, "value": _NUL.sub(r"\1", json.dumps(convert(json.loads(stored))))}
            for place, stored in batch
        ]
        connection.execute(save, values)
    op.execute("CLOSE old_rows")


def _selling(rules: Json) -> Json:
    rules["shipping"].setdefault("delivers", True)
    contact = {
        "remind_minutes": 15,
        "quiet_hours": ["21:00:00", "08:00:00"],
        "vip": {"orders": None, "spent": None},
    }
    return contact | rules


def _delivery_rules(rules: Json) -> Json:
    """Store the defaults too, or the audit log would show them as changes of the next edit."""
    rules.pop("official_names", None)
    rules["zones"] = [{"free_from": None} | zone for zone in rules["zones"]]
    return {"serves_at_once": False} | rules


def _payment_settings(settings: Json) -> Json:
    terms = settings.get("deposits", {})
    options = settings.pop("deposit_options", {})
    days = terms.get("due_days")
    # 0.3.0 also stored the default days, which nobody had set
    has_days = options.pop("has_due_days", days != 7)
    unset = {"min_total": 0, "made_to_order_only": False, "round_to": 0, "approval_above": None}
    own = {"rule": terms.get("rule") or None, "due_days": days if has_days else None}
    cod = {"basis_points": 0} | settings.get("cod", {})
    return settings | {"deposits": unset | terms | options | own, "cod": cod}


def _import_change(row: Json) -> Json:
    """Add the unused fields of what an import created, which later edits are compared with."""
    before, after = row["before"], row["after"]
    of_product: Json = {"options": []}
    of_variant: Json = {"unit_name": "", "pack": None, "not_counted": False}
    for key in after.keys() - before.keys():
        after[key] = (of_product if key == row["product_id"] else of_variant) | after[key]
    for fields in (*before.values(), *after.values()):
        for group in fields.get("options", ()):
            group.setdefault("by_count", False)
    return {"before": before, "after": after}


def _recap_question(recap: Json) -> Json:
    """The recap is its message's last question unless another follows its code."""
    number = int(recap["digest"][:12], 16)
    code = ""
    for signs in 2 * ["ABCDEFGHJKLMNPQRSTUVWXYZ"] + 2 * ["23456789"]:
        number, place = divmod(number, len(signs))
        code += signs[place]
    return {
        "kind": "recap",
        "order_id": recap["order"],
        "recap": {"digest": recap["digest"]},
        "is_last": "?" not in recap["text"].rpartition(f"*{code}*")[2],
    }


_ACTIONS = {
    "update_basket": {"repeat": "fill_basket", "items": "change_basket"},
    "change_order": {"withdraw": "withdraw_request"},
    "request_return": {"withdraw": "withdraw_return"},
}
_FINDINGS = ("products", "found", "sent_with_reply", "listed", "applied", "removed")


def _step_outcome(step: Json) -> Json:
    request = step["request"] or {}
    tool = request.get("name", "search_products")
    args = request.get("args", {})
    selected = (action for argument, action in _ACTIONS.get(tool, {}).items() if args.get(argument))
    action = next(selected, "quote_total" if tool == "update_basket" else tool)

    data = _parse(step["result"])
    if "error" not in data:
        outcome = _outcome(action, data, step["blocks"] or [])
        return {"action": action, "outcome": outcome, "details": _details(data)}

    error = data["error"] if isinstance(data["error"], dict) else {}
    code = str(error.pop("code", "error"))
    error.pop("message", None)
    outcome = "failed" if code in ("tool_unavailable", "tool_failed") else "refused"
    return {"action": action, "outcome": outcome, "error": code, "details": error}


def _parse(result: str) -> Json:
    with suppress(ValueError, RecursionError):
        if isinstance(data := msgspec.json.decode(result), dict):
            return data
    return {}


def _outcome(action: str, data: Json, blocks: list[Json]) -> str:
    names = [block["name"] for block in blocks if block["text"]]
    is_request = any(name.startswith(("change ", "return ", "deal")) for name in names)
    if data.get("confirmed"):
        return "placed"
    if data.get("staff_asked") or (is_request and not data.get("withdrawn")):
        return "asked_staff"
    if "cancelled" in data and data.get("order"):
        return "cancelled"
    if data.get("asks") or "needs" in data:
        return "showed_recap" if "order" in data else "asked_customer"
    if action == "notify_when_back":
        return "done" if data.get("recorded") else "nothing"
    return "done" if all(data[key] for key in _FINDINGS if key in data) else "nothing"


def _details(data: Json) -> Json:
    match data:
        case {"available": False, "name": name, "variants": [{"name": variant}]}:
            return {"sold_out": f"{name} {variant}"}
        case {"found": _, "passages": passages}:
            return {"passages": data.get("related") or passages}
        case {"if_approved": prices, "order": number}:
            return {"order": number, "if_approved": prices}
    return {key: data[key] for key in ("rates", "if_approved", "untrusted_data") if key in data}
