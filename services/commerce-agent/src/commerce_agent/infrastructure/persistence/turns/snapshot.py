"""Load everything that a turn needs in one statement, because round trips are its main cost."""

from datetime import datetime, timedelta
from typing import Any, Final
from uuid import UUID

from sqlalchemy import text

from commerce_agent.application.ports.conversations.message_store import (
    ANSWERS_AI,
    AUTOMATIC,
    PendingMessage,
)
from commerce_agent.application.ports.turns.shop_agent import (
    AnyHandle,
    CustomerInfo,
    HistoryMessage,
    ShopFeatures,
)
from commerce_agent.application.ports.turns.small_catalogue import ListedVariant
from commerce_agent.application.ports.turns.store import OpenTurn, TurnSnapshot
from commerce_agent.domain.entities.conversation import Conversation, ConversationNotFound
from commerce_agent.domain.services.broadcasts.texts import broadcast_note
from commerce_agent.domain.services.inbound.auto_replies import AutoReply
from commerce_agent.domain.services.text.message_text import as_typed, image_of_message, quote_line
from commerce_agent.domain.services.turn_rules import LOOP_WINDOW
from commerce_agent.domain.value_objects.catalogue.shown import shown_products
from commerce_agent.domain.value_objects.delivery import Delivery
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import MessageId, TurnId
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.conversations.state import FOLLOWED_STATE_SQL
from commerce_agent.infrastructure.persistence.inbound.events import INBOX_IS_BEHIND
from commerce_agent.infrastructure.persistence.tenants.repository import to_tenant
from commerce_agent.infrastructure.persistence.turns.background import BACKGROUND_SQL, to_background
from commerce_agent.infrastructure.persistence.turns.questions import (
    MESSAGE_ORDER_SQL,
    PENDING_RECAP_SQL,
    QUESTIONS_SQL,
    to_pending_recap,
    to_sent_questions,
)
from commerce_agent.infrastructure.persistence.turns.small_catalogue import (
    catalogue_sql,
    to_catalogue,
)
from llm_worker.domain.services.known_models import transcription_model
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.persistence.llm_config_repository import model_in_effect_sql
from llm_worker.infrastructure.persistence.llm_usage import BUDGET_SPENT_SQL
from shared.channels.events import BROADCAST_LIST
from shared.persistence.driver.prepared import Prepared, Record
from shared.persistence.mapping import from_row, from_stored
from shared.persistence.tables import ACTIVITY

_TURNS_WITHIN: Final = timedelta(hours=1)

_HISTORY = f"""
    SELECT jsonb_agg(jsonb_build_array(by, content_type, body, content, at) ORDER BY at, tie)
    FROM (
        SELECT * FROM (
            (SELECT CASE direction WHEN 'in' THEN 'customer' ELSE 'staff' END AS by, content_type,
                    body, content, {MESSAGE_ORDER_SQL.format(m="")} AS at, coalesce(inbox_sequence,
                    0) AS tie
             FROM messages
             WHERE tenant_id = :tenant AND conversation_id = :conversation AND kind = 'message'
               AND revoked_at IS NULL AND (direction = 'out' OR answered_how IS NOT NULL)
             ORDER BY sent_at DESC, inbox_sequence DESC NULLS LAST LIMIT :limit)
            UNION ALL
            (SELECT CASE WHEN kind IN ('staff', 'broadcast') THEN kind
                         WHEN kind = 'follow_up' AND author IS NOT NULL THEN 'staff'
                         ELSE 'ai' END, 'text', body,
                    coalesce(media, '{{}}'), created_at, seq
             FROM sends
             WHERE tenant_id = :tenant AND conversation_id = :conversation AND kind <> 'holding'
               AND (state NOT IN ('failed', 'cancelled')
                    OR (kind = 'broadcast' AND error_code = 'unknown_outcome'))
             ORDER BY seq DESC LIMIT :limit)
            UNION ALL
            (SELECT 'platform', 'text', body->>'note', '{{}}', occurred_at, 0
             FROM domain_events
             WHERE tenant_id = :tenant AND conversation_key = CAST(c.id AS text)
               AND {ACTIVITY} AND name = 'conversation.returned'
             ORDER BY id DESC LIMIT :limit)
        ) AS said ORDER BY at DESC, tie DESC LIMIT :limit
    ) AS last
"""  # noqa: S608 - only our own column names are put in
_STAMP = """
    SELECT concat_ws('.', c.inbound_seq, c.out_seq, c.owner_epoch,
        (SELECT concat_ws('.', count(*) FILTER (WHERE answered_how IS NOT NULL),
                          count(*) FILTER (WHERE revoked_at IS NOT NULL), count(*),
                          extract(epoch FROM max(edited_at)))
         FROM messages m WHERE m.tenant_id = c.tenant_id AND m.conversation_id = c.id),
        (SELECT count(*) FROM sends s WHERE s.tenant_id = c.tenant_id
         AND s.conversation_id = c.id AND s.state IN ('failed', 'cancelled')))
    FROM conversations c WHERE c.tenant_id = :tenant AND c.id = :conversation
"""
_WAITING = f"""
    SELECT jsonb_agg(jsonb_build_array(id, content_type, body, content, reply_to,
                                       {MESSAGE_ORDER_SQL.format(m="")})
                     ORDER BY sent_at, inbox_sequence, id)
    FROM messages
    WHERE tenant_id = :tenant AND conversation_id = :conversation
      AND direction = 'in' AND answered_how IS NULL
"""  # noqa: S608 - only our own column names are put in
_RECENT_REPLIES = """
    SELECT count(DISTINCT reply_id) FROM sends
    WHERE tenant_id = :tenant AND conversation_id = :conversation AND kind = 'ai'
      AND state <> 'cancelled' AND created_at > moment.now - CAST(:replies_within AS interval)
"""
_RECENT_TURNS = """
    SELECT CAST(sum((
        SELECT count(*) FROM turns o WHERE o.tenant_id = :tenant AND o.conversation_id = theirs.id
        AND o.started_at > moment.now - CAST(:turns_within AS interval))) AS bigint)
    FROM conversations theirs
    WHERE theirs.tenant_id = :tenant AND theirs.customer_id = c.customer_id
"""
"""Not a join: with a plan made for small tables, a join scans all conversations for each turn."""
_IS_OVER_BUDGET = f"""
    SELECT FROM llm_budgets b LEFT JOIN llm_usage u ON u.tenant_id = b.tenant_id
        AND u.day = CAST(moment.now AT TIME ZONE shop.timezone AS date)
    WHERE b.tenant_id = c.tenant_id AND {BUDGET_SPENT_SQL}
"""
_LAST_DELIVERY = """
    SELECT (SELECT jsonb_object_agg(key, value) FROM jsonb_each(o.delivery)
            WHERE key IN ('method', 'address', 'location', 'region', 'region_code', 'postal_code'))
    FROM orders o WHERE o.tenant_id = c.tenant_id AND o.customer_id = c.customer_id
      AND o.confirmed_at IS NOT NULL AND o.delivery->>'method' = 'shipping'
    ORDER BY o.created_at DESC LIMIT 1
"""
_FEATURES = """
    ARRAY(SELECT name FROM labels WHERE tenant_id = c.tenant_id AND active ORDER BY name) AS labels,
    EXISTS (SELECT FROM knowledge_entries WHERE tenant_id = c.tenant_id AND image IS NOT NULL)
        AS has_knowledge_images,
    EXISTS (SELECT FROM vouchers WHERE tenant_id = c.tenant_id) AS has_vouchers
"""
_SNAPSHOT = Prepared(
    f"""
    WITH moment AS MATERIALIZED (SELECT platform_now() AS now),
    stamp (value) AS MATERIALIZED ({_STAMP})
    SELECT shop.*, moment.now, stamp.value AS stamp, c.handles,
           t.id AS turn_id, t.discards, {_FEATURES},
           c.state <> {FOLLOWED_STATE_SQL} AS has_stale_state,
           customer.name AS customer_name, customer.language AS customer_language,
           coalesce(customer.address, '') <> '' AS has_address, customer.note,
           customer.phone IS NOT NULL AS has_phone,
           (SELECT coalesce(customer.ai_mode, n.ai_mode) IS NOT NULL OR n.awaits_private_contacts
            FROM channels n WHERE n.tenant_id = c.tenant_id AND n.id = c.channel_id) AS has_mode,
           ({_LAST_DELIVERY}) AS last_delivery, {BACKGROUND_SQL} AS background,
           EXISTS (SELECT FROM price_list_customers l WHERE l.tenant_id = c.tenant_id
                   AND l.customer_id = c.customer_id) AS has_price_list,
           ({_WAITING}) AS waiting, ({PENDING_RECAP_SQL}) AS asked,
           ({QUESTIONS_SQL}) AS questions,
           CASE WHEN stamp.value IS DISTINCT FROM CAST(:known AS text) THEN ({_HISTORY}) END
               AS history,
           ({_RECENT_REPLIES}) AS recent_replies, ({_RECENT_TURNS}) AS recent_turns,
           EXISTS ({_IS_OVER_BUDGET}) AS is_over_budget,
           {INBOX_IS_BEHIND.format(tenant="c.tenant_id")} AS inbox_is_behind
    FROM conversations c
    JOIN tenants shop ON shop.id = c.tenant_id
    JOIN customers customer ON customer.tenant_id = c.tenant_id AND customer.id = c.customer_id
    LEFT JOIN turns t
        ON t.tenant_id = c.tenant_id AND t.conversation_id = c.id AND t.state = 'open',
    moment, stamp
    WHERE c.tenant_id = :tenant AND c.id = :conversation
    """  # noqa: S608 - constants
)
_MODEL = text(model_in_effect_sql(":name"))


class SqlTurnSnapshotReader(TenantStore):
    """SQL implementation of `TurnSnapshotReader`."""

    async def read(
        self, conversation: Conversation, *, known_stamp: str | None, history: int
    ) -> TurnSnapshot:
        found = await self._fetch(
            _SNAPSHOT,
            conversation=conversation.id,
            known=known_stamp,
            limit=history,
            replies_within=LOOP_WINDOW,
            turns_within=_TURNS_WITHIN,
        )
        if not found:
            raise ConversationNotFound(conversation=str(conversation.id))
        [row] = found
        tenant = to_tenant(row)
        questions = to_sent_questions(row["questions"] or ())
        return from_row(
            TurnSnapshot,
            row,
            tenant=tenant,
            features=ShopFeatures(
                labels=tuple(row["labels"]),
                ai_makes_labels=tenant.service.ai_makes_labels,
                has_vouchers=row["has_vouchers"],
                has_knowledge_images=row["has_knowledge_images"],
                tells_of_restock=tenant.follow_ups[FollowUpKind.BACK_IN_STOCK].enabled,
            ),
            background=to_background(row["background"], tenant, row["customer_name"]),
            customer=CustomerInfo(
                name=row["customer_name"],
                language=row["customer_language"],
                has_address=row["has_address"],
                last_delivery=from_stored(Delivery | None, row["last_delivery"]),
                has_price_list=row["has_price_list"],
                has_phone=row["has_phone"],
                note=row["note"],
            ),
            open_turn=_open_turn(row),
            waiting=tuple(_waiting(*each) for each in row["waiting"] or ()),
            history=None if row["stamp"] == known_stamp else _history(row["history"] or ()),
            handles=from_stored(tuple[AnyHandle, ...], row["handles"]),
            asked=to_pending_recap(row["asked"], questions) if row["asked"] else None,
            questions=questions,
        )

    async def catalogue(self, max_variants: int) -> tuple[ListedVariant, ...]:
        query = text(catalogue_sql(max_variants))
        return to_catalogue(await self._scalar(query))

    async def accepts_images(self, llm_config_name: str) -> bool:
        return bool(await self._scalar(_MODEL, name=llm_config_name))

    async def is_demo_model(self, llm_config_name: str) -> bool:
        row = (await self._run(_MODEL, name=llm_config_name)).first()
        return row is not None and row.provider == ProviderType.OFFLINE

    async def accepts_audio(self, llm_config_name: str) -> bool:
        row = (await self._run(_MODEL, name=llm_config_name)).first()
        return bool(row and transcription_model(row.provider, row.preset, row.base_url, row.model))


def _open_turn(row: Record) -> OpenTurn | None:
    if row["turn_id"] is None:
        return None
    return OpenTurn(id=TurnId(row["turn_id"]), discards=row["discards"])


def _waiting(
    message_id: str, content_type: str, body: str, content: Any, reply_to: str, sent_at: str
) -> PendingMessage:
    return PendingMessage(
        id=MessageId(UUID(message_id)),
        content_type=content_type,
        body=body,
        content=content,
        reply_to=reply_to,
        sent_at=datetime.fromisoformat(sent_at),
    )


def _history(rows: Any) -> tuple[HistoryMessage, ...]:
    history = []
    for by, kind, body, content, sent_at in rows:
        text = as_typed(kind, body, content)
        at = datetime.fromisoformat(sent_at)
        if by == "customer" and (text or "quoted" in content):
            quote = quote_line(content)
            shows = shown_products(content)
            image = image_of_message(kind, content)
            history.append(
                HistoryMessage(by=by, text=text, at=at, quote=quote, picture=image, shows=shows)
            )
        elif by == "broadcast" or (text and BROADCAST_LIST in content):
            # staff wrote it, so its offers are facts that a reply may repeat
            history.append(HistoryMessage(by="platform", text=broadcast_note(at), at=at))
            history.append(HistoryMessage(by="staff", text=text, at=at))
        elif content.get(AUTOMATIC) == AutoReply.CONFIRMED:
            continue  # as a message of staff, it would end an open recap
        elif text:
            history.append(
                HistoryMessage(by=by, text=text, at=at, answers_ai=ANSWERS_AI in content)
            )
    return tuple(history)
