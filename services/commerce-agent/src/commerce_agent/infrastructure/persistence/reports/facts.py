"""The definition of every `Metric`, as SQL over a batch of changed orders and conversations.

Lookups are lateral subqueries with ``OFFSET 0``, which the planner cannot turn into a join over
all of a shop's rows, however wrong its statistics are.
"""

from typing import Final

from commerce_agent.application.ports.conversations.message_store import EARLIER
from commerce_agent.application.ports.reports import RESPONSE_LIMITS_SECONDS
from commerce_agent.domain.value_objects.order_status import EVER_PAID_STATUSES
from commerce_agent.infrastructure.persistence.follow_ups.queries import FOLLOW_UP_FIGURES
from commerce_agent.infrastructure.persistence.orders.sale_kinds import counts_as_sale_sql
from commerce_agent.infrastructure.persistence.reports.order_facts import ORDER_FIGURES
from commerce_agent.infrastructure.persistence.reports.return_facts import RETURN_FIGURES
from commerce_agent.infrastructure.persistence.reports.summary_facts import SUMMARY_FIGURES
from commerce_agent.infrastructure.persistence.tables import IS_EMPTY_SEARCH, MET_SILENCE_SQL
from shared.channels.events import BROADCAST_LIST
from shared.persistence.metadata import sql_list
from shared.persistence.tables import SHOWN_ACTIVITY

CHANGED: Final = """
    changed AS (
        SELECT id, CAST(since AT TIME ZONE :zone AS date) - 7 AS first_day
        FROM unnest(CAST(:ids AS uuid[]), CAST(:since AS timestamptz[])) AS changed (id, since)
    )
"""
"""The batch. A reply changes the facts of the day it answers, up to a week earlier."""

_IS_PAID = f"o.status IN ({sql_list(EVER_PAID_STATUSES)})"
_MISSED_QUERIES: Final = """jsonb_array_elements_text(
    coalesce(body #> '{details,not_found}', jsonb_build_array(body #> '{request,args,query}')))"""
"""One row for each query of an empty search. A step without a query gives one null."""
_ACTIVITY = f"""
    chats AS MATERIALIZED (
        SELECT c.*, CAST(first_day AS timestamp) AT TIME ZONE :zone AS since
        FROM changed, LATERAL (
            SELECT id, customer_id, channel_id FROM conversations
            WHERE tenant_id = :tenant AND id = changed.id OFFSET 0) c
        WHERE c.channel_id NOT IN (SELECT id FROM channels WHERE tenant_id = :tenant AND is_test)
    ), activity AS MATERIALIZED (
        SELECT c.id, c.customer_id, a.*, CAST(a.at AT TIME ZONE :zone AS date) AS day
        FROM chats c, LATERAL (
            SELECT least(sent_at, received_at) AS at,
                   CASE direction WHEN 'in' THEN 'customer' ELSE 'staff' END AS kind,
                   '' AS key, 0::bigint AS value
            FROM messages WHERE tenant_id = :tenant AND conversation_id = c.id
              AND received_at >= c.since AND kind = 'message'
              AND content -> '{EARLIER}' IS NULL AND content -> '{BROADCAST_LIST}' IS NULL
              AND content #>> '{{rating,comment}}' IS DISTINCT FROM ''  -- a bare rating is no chat
              AND {MET_SILENCE_SQL} IS NOT TRUE  -- nor is what asked nothing of the shop
            UNION ALL
            SELECT created_at, kind, '', 0 FROM sends
            WHERE tenant_id = :tenant AND conversation_id = c.id AND kind IN ('ai', 'staff')
            UNION ALL
            SELECT occurred_at, CASE name WHEN 'conversation.handed_over' THEN 'hand_overs'
                                          ELSE 'taken_over' END, body ->> 'reason', 1
            FROM domain_events WHERE conversation_key = c.id::text AND {SHOWN_ACTIVITY}
              AND name IN ('conversation.handed_over', 'conversation.taken_over')
            UNION ALL
            SELECT s.* FROM turns t, LATERAL (
                SELECT created_at, 'missed_searches', {_MISSED_QUERIES}, 1
                FROM turn_steps WHERE tenant_id = :tenant AND turn_id = t.id
                  AND kind = 'tool' AND {IS_EMPTY_SEARCH} OFFSET 0) s
            WHERE t.conversation_id = c.id AND t.started_at >= c.since - interval '1 day'
            OFFSET 0) a
        WHERE a.at >= c.since
    )
"""  # noqa: S608 - constants

_RESPONSE_LIMITS = ", ".join(map(str, RESPONSE_LIMITS_SECONDS))
_CHATS = f"""
    chat_days AS (
        SELECT id, customer_id, day, min(at) FILTER (WHERE kind = 'customer') AS asked_at,
               bool_or(kind IN ('staff', 'hand_overs', 'taken_over')) AS needed_staff
        FROM activity GROUP BY id, customer_id, day HAVING bool_or(kind = 'customer')
    ), exchange AS (
        SELECT *, max(at) FILTER (WHERE kind = 'customer')
                      OVER (PARTITION BY id ORDER BY at) AS asked_at
        FROM (SELECT id, customer_id, asked_at AS at, 'customer' AS kind, needed_staff
              FROM chat_days
              UNION ALL
              SELECT id, customer_id, at, kind, false FROM activity WHERE kind IN ('ai', 'staff')
        ) events
    ), answered AS (
        SELECT id, customer_id, asked_at, CAST(asked_at AT TIME ZONE :zone AS date) AS day,
               bool_or(needed_staff) AS needed_staff,
               (array_agg(kind ORDER BY at) FILTER (WHERE kind <> 'customer'))[1] AS responder,
               round(extract(epoch FROM min(at) FILTER (WHERE kind <> 'customer') - asked_at)
                     * 1000)::bigint AS milliseconds
        FROM exchange WHERE at < asked_at + interval '7 days' GROUP BY id, customer_id, asked_at
    ), chat_figures AS (
        SELECT a.id, a.asked_at AS at, f.metric, f.key, f.value FROM answered a, LATERAL (
            SELECT count(*) > 0 AS started,
                   bool_or(o.confirmed_at IS NOT NULL AND is_of_day) AS placed,
                   bool_or({_IS_PAID} AND NOT o.is_reversed AND is_of_day) AS paid
            FROM orders o, LATERAL (SELECT a.day = CAST(
                coalesce(o.confirmed_at, o.created_at) AT TIME ZONE :zone AS date) AS is_of_day) d
            WHERE o.tenant_id = :tenant AND o.customer_id = a.customer_id AND NOT o.is_test
              AND o.adjustments -> 'exchange_of' IS NULL AND {counts_as_sale_sql("o")}
              AND o.created_at < a.asked_at + interval '25 hours'
              AND (is_of_day OR a.day = CAST(o.created_at AT TIME ZONE :zone AS date))
        ) o, LATERAL (VALUES
            ('funnel', 'chats', 1::bigint),
            ('funnel', 'started', o.started::int),
            ('funnel', 'placed', o.placed::int),
            ('funnel', 'paid', o.paid::int),
            ('outcomes', CASE WHEN a.needed_staff OR a.responder = 'staff' THEN 'staff'
                              ELSE coalesce(a.responder, 'unanswered') END, 1),
            ('response_time', a.responder, a.milliseconds),
            ('responses', a.responder || ' '
                || width_bucket(a.milliseconds / 1000.0, ARRAY[{_RESPONSE_LIMITS}]::numeric[]),
             (a.milliseconds IS NOT NULL)::int)
        ) f (metric, key, value)
        UNION ALL
        SELECT id, at, kind,
               left(lower(btrim(regexp_replace(coalesce(key, ''), '\\s+', ' ', 'g'))), 100), value
        FROM activity WHERE kind IN ('hand_overs', 'missed_searches')
    )
"""  # noqa: S608 - constants

THOUSANDTHS: Final = "_thousandths"
"""Totals are whole numbers. A quantity's decimals are kept under its metric with this ending."""

FACTS: Final = f"""
    {ORDER_FIGURES}, {_ACTIVITY}, {_CHATS}, {FOLLOW_UP_FIGURES}, {RETURN_FIGURES},
    {SUMMARY_FIGURES}, facts AS (
        SELECT id, day, jsonb_agg(jsonb_build_array(part.metric, key, part.value)) AS figures FROM (
            SELECT id, CAST(at AT TIME ZONE :zone AS date) AS day, metric, key, sum(value) AS value
            FROM (TABLE order_figures UNION ALL TABLE chat_figures
                  UNION ALL TABLE follow_up_figures UNION ALL TABLE return_figures
                  UNION ALL TABLE summary_figures) figures
            WHERE value <> 0 AND (metric, key) <> ('missed_searches', '') GROUP BY 1, 2, 3, 4
        ) summed, LATERAL (
            SELECT metric, trunc(value)
            UNION ALL
            SELECT metric || '{THOUSANDTHS}', trunc(value % 1 * 1000) WHERE value % 1 <> 0
        ) part (metric, value) GROUP BY id, day
    )
"""  # noqa: S608 - constants
"""Common table expressions that follow `CHANGED` and end in ``facts (id, day, figures)``."""
