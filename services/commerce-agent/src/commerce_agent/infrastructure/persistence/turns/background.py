"""The part of a turn's snapshot that reads its `Background`.

Lookups come from the journals of earlier turns, so erasure and retention remove them too.
"""

from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any, Final
from uuid import UUID

from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.ports.turns.background import Background, Lookup, PublicVoucher
from commerce_agent.application.ports.turns.tool_names import CHECK_PAYMENT, ORDER_STATUS, PAY
from commerce_agent.domain.entities.payments.proof import UnmatchedProof
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.entities.voucher import Uses, VoucherTerms
from commerce_agent.domain.services.text.voucher_codes import hide_codes
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import IN_PROGRESS_STATUSES
from commerce_agent.domain.value_objects.replies import Fact, FactKind, TurnFacts
from commerce_agent.infrastructure.persistence.conversations.state import THEIR_ORDERS
from commerce_agent.infrastructure.persistence.orders.pricing_rows import to_discount
from commerce_agent.infrastructure.persistence.turns.small_catalogue import (
    CATALOGUE_SQL,
    to_catalogue,
)
from commerce_agent.infrastructure.persistence.turns.small_knowledge import (
    KNOWLEDGE_SQL,
    to_knowledge,
)
from commerce_agent.infrastructure.persistence.vouchers import HOLDS_USE
from shared.persistence.mapping import from_stored
from shared.persistence.metadata import sql_list

_MAX_CATEGORIES: Final = 20
_MAX_VOUCHERS: Final = 5
_ORDER_LOOKUPS: Final = (ORDER_STATUS, "get_customer_orders", CHECK_PAYMENT, PAY)
# Code asks how to pay after every order, which must not keep that order in view.
_CITED: Final = sorted({*_ORDER_LOOKUPS, "search_knowledge", "create_ticket"} - {PAY})

_CATEGORIES = f"""
    WITH RECURSIVE found (name) AS (
        SELECT CAST('' AS text)
        UNION ALL
        SELECT (SELECT p.category FROM products p
                WHERE p.tenant_id = :tenant AND p.active AND p.category > found.name
                ORDER BY p.category LIMIT 1)
        FROM found WHERE name IS NOT NULL)
    SELECT name FROM found WHERE name <> '' LIMIT {_MAX_CATEGORIES + 1}
"""  # noqa: S608 - constants
"""One index probe for each category. ``DISTINCT`` would read every product."""
_USES = f"""
    SELECT jsonb_build_array(count(*), count(*) FILTER (WHERE orders.customer_id = c.customer_id))
    FROM orders WHERE orders.tenant_id = :tenant AND orders.voucher_id = v.id
      AND coalesce(v.max_uses, v.max_uses_per_customer) IS NOT NULL
      AND {HOLDS_USE.compile(compile_kwargs={"literal_binds": True})}
"""  # noqa: S608 - constants
"""A voucher's `Uses`. Those of one without a limit are not counted."""
_VOUCHERS = f"""
    SELECT jsonb_build_array(code, discount, ends_at, max_uses, max_uses_per_customer, ({_USES}))
    FROM vouchers v WHERE v.tenant_id = :tenant AND active AND public
      AND tstzrange(starts_at, ends_at) @> moment.now
    ORDER BY id DESC LIMIT 20
"""  # noqa: S608 - constants
_PRIVATE_CODES = """
    SELECT code FROM vouchers
    WHERE tenant_id = :tenant AND NOT public AND (ends_at IS NULL OR ends_at > moment.now)
"""
_VALID_PASSAGES = """
    SELECT DISTINCT concat(e.title, chr(10), p.text)
    FROM jsonb_array_elements(s.body -> 'facts') AS fact
    JOIN knowledge_entries e ON e.tenant_id = :tenant
        AND e.id = CAST(CASE WHEN fact ->> 0 = 'source' THEN fact ->> 1 END AS uuid)
    JOIN knowledge_passages p ON p.tenant_id = :tenant AND p.entry_id = e.id
    WHERE s.body #> '{known,knowledge}' @> to_jsonb(concat(e.title, chr(10), p.text))
"""
"""The passages of a step that the knowledge still has, word for word."""
_LAST_DELETION = """
    SELECT max(revoked_at) FROM messages WHERE tenant_id = :tenant
      AND conversation_id = :conversation AND received_at > moment.now - interval '5 days'
"""
"""An earlier lookup may repeat the deleted words, such as an address."""
_EARLIER_STEPS = f"""
    FROM (SELECT id, started_at FROM turns
          WHERE tenant_id = :tenant AND conversation_id = :conversation AND state = 'ended'
            AND journal_removed_at IS NULL
            AND started_at > greatest(moment.now - interval '2 days', ({_LAST_DELETION}))
          ORDER BY started_at DESC LIMIT 15) AS earlier,
    LATERAL (SELECT * FROM turn_steps
             WHERE tenant_id = :tenant AND turn_id = earlier.id AND kind = 'tool' OFFSET 0) AS s
"""  # noqa: S608 - constants
_BLOCKS = f"""
    SELECT text FROM (
        SELECT block ->> 'text', earlier.started_at
        {_EARLIER_STEPS}, jsonb_array_elements(s.body -> 'blocks') AS block
        UNION ALL
        (SELECT body, created_at FROM sends
         WHERE tenant_id = :tenant AND conversation_id = :conversation AND kind = 'notice'
         ORDER BY seq DESC LIMIT 5)) AS written (text, at)
    WHERE text <> '' ORDER BY at DESC LIMIT 12
"""  # noqa: S608 - constants
_LOOKUPS = f"""
    SELECT jsonb_build_array(s.body - 'blocks' - 'handles', ARRAY({_VALID_PASSAGES}))
    {_EARLIER_STEPS}
    WHERE s.body -> 'facts' IS NOT NULL AND (s.body ->> 'action' IN ({sql_list(_CITED)})
        OR s.body -> 'details' ?| ARRAY['rates', 'if_approved', 'untrusted_data'])
    ORDER BY earlier.started_at DESC, earlier.id DESC, s.step DESC, s.call LIMIT 8
"""
_CORRECTIONS = """
    SELECT concat_ws(chr(10), title, (SELECT string_agg(text, chr(10) ORDER BY position)
                                      FROM knowledge_passages
                                      WHERE tenant_id = :tenant AND entry_id = e.id))
    FROM knowledge_entries e WHERE tenant_id = :tenant AND in_every_turn AND length(text) < 1000
    ORDER BY updated_at DESC LIMIT 50
"""
_RECENT_ORDERS = f"""
    {THEIR_ORDERS} AND o.created_at > moment.now
        - make_interval(days => 60 + coalesce(CAST(shop.return_policy ->> 'days' AS integer), 0))
"""
_HAS_RETURN = """
    EXISTS (SELECT FROM returns r WHERE r.tenant_id = :tenant AND r.order_id = o.id)
"""
_UNMATCHED_PROOFS = """
    SELECT to_jsonb(p) FROM unmatched_proofs p
    WHERE p.tenant_id = :tenant AND p.customer_id = c.customer_id AND p.dismissed_at IS NULL
    ORDER BY p.created_at DESC
"""
_MORE_FOLLOWS = f"""
    SELECT bool_or((
        SELECT s.body #> '{{request,args,more_follows}}' = 'true' {_EARLIER_STEPS}
        WHERE s.name = 'update_basket' AND s.created_at >= o.created_at
          AND s.body #> '{{request,args,more_follows}}' IS NOT NULL
        ORDER BY s.created_at DESC LIMIT 1))
    {THEIR_ORDERS} AND (o.status = 'draft' OR o.confirmed_at >= t.started_at)
"""
"""What the model last said of the basket, also if a turn that is now resumed has placed it."""
BACKGROUND_SQL: Final = f"""
    jsonb_build_object(
        'categories', ARRAY({_CATEGORIES}), 'vouchers', ARRAY({_VOUCHERS}),
        'lookups', ARRAY({_LOOKUPS}), 'blocks', ARRAY({_BLOCKS}),
        'corrections', ARRAY({_CORRECTIONS}), 'proofs', ARRAY({_UNMATCHED_PROOFS}),
        'has_basket', EXISTS (SELECT {THEIR_ORDERS} AND o.status = 'draft'),
        'has_orders', EXISTS (SELECT {THEIR_ORDERS} AND o.number IS NOT NULL),
        'catalogue', ({CATALOGUE_SQL}), 'more_follows', ({_MORE_FOLLOWS}),
        'knowledge', ({KNOWLEDGE_SQL}), 'private_codes', ARRAY({_PRIVATE_CODES}),
        'with_returns', ARRAY(SELECT o.id {_RECENT_ORDERS} AND {_HAS_RETURN}),
        'with_requests', ARRAY(SELECT o.id {_RECENT_ORDERS} AND o.requested IS NOT NULL
                                 AND o.status IN ({sql_list(IN_PROGRESS_STATUSES)})),
        'orders', ARRAY(
            SELECT o.id {THEIR_ORDERS} AND o.status IN ({sql_list(IN_PROGRESS_STATUSES)})
              AND (o.status = 'confirmed' OR o.confirmed_at > moment.now - interval '14 days')
            ORDER BY o.created_at DESC LIMIT 5),
        'delivered', ARRAY(
            SELECT o.id {THEIR_ORDERS} AND o.status = 'delivered'
              AND o.confirmed_at > moment.now - interval '14 days'
            ORDER BY o.created_at DESC LIMIT 1))
"""
"""An expression over the snapshot's ``c``, ``t``, ``shop`` and ``moment``.

Many shops never mark an order as delivered, so a paid one counts as open for two weeks only.
"""


def to_background(row: Mapping[str, Any], tenant: Tenant, customer_name: str | None) -> Background:
    categories = row["categories"]
    looked_up = (
        order["id"]
        for body, _ in row["lookups"]
        if body["action"] in _ORDER_LOOKUPS
        for order in body.get("known", {}).get("orders", ())
        if order.get("id") and order.get("number")
    )
    listed = (*row["orders"], *row["delivered"], *row["with_returns"], *row["with_requests"])
    vouchers = tuple(_usable_vouchers(row["vouchers"]))
    codes = frozenset(row["private_codes"])
    return Background(
        customer_name=customer_name or "",
        categories=(*categories[:_MAX_CATEGORIES], *("…" for _ in categories[_MAX_CATEGORIES:])),
        vouchers=vouchers[:_MAX_VOUCHERS],
        has_more_vouchers=len(vouchers) > _MAX_VOUCHERS,
        private_codes=codes,
        lookups=tuple(_lookups(row["lookups"], tenant, codes)),
        blocks=tuple(row["blocks"]),
        corrections=tuple(hide_codes(text, codes) for text in row["corrections"]),
        order_ids=frozenset(OrderId(UUID(each)) for each in (*listed, *looked_up)),
        unmatched_proofs=from_stored(tuple[UnmatchedProof, ...], row["proofs"]),
        may_have_basket=row["has_basket"],
        may_have_orders=row["has_orders"] or tenant.is_unreviewed,
        catalogue=to_catalogue(row["catalogue"]),
        knowledge=to_knowledge(row["knowledge"], codes),
        has_large_knowledge=row["knowledge"] is None,
        more_follows=bool(row["more_follows"]),
        has_returns=bool(row["with_returns"]),
        may_lack_orders=tenant.is_unreviewed,
    )


def _usable_vouchers(rows: list[Any]) -> Iterator[PublicVoucher]:
    for code, discount, end, max_uses, per_customer, uses in rows:
        terms = VoucherTerms(
            discount=to_discount(discount), max_uses=max_uses, max_uses_per_customer=per_customer
        )
        if terms.limit_error(Uses(*uses)) is None:
            ends_at = end and datetime.fromisoformat(end)
            yield PublicVoucher(code=code, discount=terms.discount, ends_at=ends_at)


def _lookups(rows: list[Any], tenant: Tenant, private_codes: frozenset[str]) -> Iterator[Lookup]:
    """Yield the newest result of each call. Orders are left out, because they are read anew."""
    custom = {tool.definition.prompt_name for tool in tenant.custom_tools if tool.definition.active}
    seen: list[Any] = []
    for body, passages in rows:
        name = body["action"]
        args = body["request"]["args"]
        is_repeated = (name, args) in seen and not passages
        if name in _ORDER_LOOKUPS or is_repeated:
            continue

        known = from_stored(TurnFacts, body.get("known", {}))
        for text in known.knowledge:
            if text in passages and text not in seen and hide_codes(text, private_codes) == text:
                shown = {"passage": text} if body["outcome"] == CallOutcome.DONE else {}
                yield Lookup(shown=shown, known=TurnFacts(knowledge=(text,)))
        seen += [(name, args), *passages]

        lookup = _result_lookup(
            name, args, body.get("details", {}), known, body["facts"], is_custom=name in custom
        )
        if lookup is not None:
            yield lookup


def _result_lookup(
    name: str, args: Any, data: Any, known: TurnFacts, facts: list[Any], *, is_custom: bool
) -> Lookup | None:
    """Return what later turns keep of a step's details, apart from its passages."""
    if rates := data.get("rates"):
        place = args.get("place") or args.get("address") or "their pin or address"
        shown = {"shipping_to": place, "rates": rates}
        fees = TurnFacts(amounts=known.amounts)
        return Lookup(shown=shown, known=fees, region_code=data.get("region_code", ""))

    if data.get("if_approved"):
        shown = {key: data[key] for key in ("order", "if_approved")}
        return Lookup(shown=shown, known=TurnFacts())

    if is_custom and "untrusted_data" in data:
        shown = {"tool": name, "arguments": args, "untrusted_data": data["untrusted_data"]}
        return Lookup(shown=shown, known=known)

    if numbers := [value for kind, value in facts if kind == FactKind.ORDER_NUMBER]:
        values = tuple(Fact(FactKind.ORDER_NUMBER, number) for number in numbers)
        return Lookup(shown={}, known=TurnFacts(values=values))
    return None
