"""Audit rules for courier bookings."""

from ai_platform.audit.rules import Rule
from commerce_agent.domain.entities.shipment import OPEN_STATUSES
from commerce_agent.domain.value_objects.order_status import ENDED_UNPAID_STATUSES
from shared.persistence.metadata import sql_list

_SHIPMENTS = """
    SELECT s.tenant_id, ARRAY['shipment:' || s.id, 'order:' || o.id] AS ids,
           'is ' || s.status || ', its order ' || o.status || '/' || o.fulfilment_status AS detail
    FROM shipments s JOIN orders o ON o.tenant_id = s.tenant_id AND o.id = s.order_id
    WHERE s.tenant_id = ANY(:tenants) AND
    """

RULES = (
    Rule(
        name="shipment-stalled",
        invariant="A booking that is not finished has a task, or staff were told of it.",
        query=_SHIPMENTS
        + f"""
            s.status IN ({sql_list(OPEN_STATUSES)}) AND s.problem IS NULL
            AND CASE WHEN s.check_at IS NULL
                     THEN o.fulfilment_status NOT IN ('delivered', 'returned')
                     ELSE greatest(s.check_at, :since) + :late < platform_now() END
            AND NOT EXISTS (SELECT FROM queue_messages q WHERE q.tenant_id = s.tenant_id
                            AND q.kind = 'shipment.sync' AND q.key = s.id::text)
            """,
    ),
    Rule(
        name="shipment-order-differs",
        invariant="A booked order has not ended or paid its COD amount, and a parcel that the"
        " courier has is shipped, unless staff were told.",
        query=_SHIPMENTS
        + f"""
            s.status IN ('booked', 'in_transit') AND s.problem IS NULL AND NOT s.is_cancelling
            AND (o.status IN ({sql_list(ENDED_UNPAID_STATUSES)}) OR o.status = 'refunded'
                 OR s.cod_amount > 0 AND o.status <> 'confirmed'
                 OR s.status = 'in_transit' AND o.fulfilment_status = 'processing')
            AND o.fulfilment_status NOT IN ('delivered', 'returned')
            AND NOT EXISTS (SELECT FROM queue_messages q WHERE q.tenant_id = s.tenant_id
                            AND q.kind = 'shipment.sync' AND q.key = s.id::text
                            AND q.available_at <= platform_now())
            """,
    ),
    Rule(
        name="test-order-booked",
        invariant="A test order books no real courier.",
        query=_SHIPMENTS + "o.is_test AND s.provider <> 'sandbox'",
    ),
)
