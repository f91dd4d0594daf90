"""SQL storage for proposals."""

from collections.abc import Sequence
from datetime import datetime
from functools import cache
from typing import get_args

from pydantic import TypeAdapter
from sqlalchemy import RowMapping, select
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.entities.proposals.content import ProposalContent
from commerce_agent.domain.entities.proposals.proposal import (
    Proposal,
    ProposalNotFound,
    ProposalStatus,
)
from commerce_agent.domain.value_objects.ids import ProposalId
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from commerce_agent.infrastructure.persistence.proposals.tables import proposals
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.mapping import from_row, to_row


class SqlProposalRepository(OneRowRepository[Proposal]):
    """SQL implementation of `ProposalRepository`."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id, _MAPPING)

    async def conversation_of(self, wanted: ProposalId) -> ConversationId:
        query = select(proposals.c.conversation_id).filter_by(tenant_id=self._tenant_id, id=wanted)
        found = await self._connection.scalar(query)
        if found is None:
            raise ProposalNotFound
        return ConversationId(found)

    async def of_conversation(
        self, conversation_id: ConversationId, *, closed_since: datetime | None = None
    ) -> Sequence[Proposal]:
        is_wanted = proposals.c.status == ProposalStatus.OPEN
        if closed_since is not None:
            is_wanted |= proposals.c.decided_at >= closed_since
        return await self._all(proposals.c.conversation_id == conversation_id, is_wanted)


@cache
def _codec(kind: str) -> TypeAdapter[ProposalContent]:
    return TypeAdapter(next(each for each in get_args(ProposalContent) if each.kind == kind))


def _to_row(proposal: Proposal) -> Row:
    kind = proposal.content.kind
    content = _codec(kind).dump_python(proposal.content, mode="json", exclude_defaults=True)
    return to_row(
        proposal,
        proposals,
        kind=kind.value,
        status=proposal.status.value,
        content=content,
        quoted_ids=list(proposal.quoted_ids),
    )


def to_proposal(row: RowMapping) -> Proposal:
    return from_row(
        Proposal,
        row,
        status=ProposalStatus(row["status"]),
        content=_codec(row["kind"]).validate_python(row["content"]),
        quoted_ids=tuple(row["quoted_ids"]),
    )


_MAPPING = AggregateMapping(
    table=proposals, to_row=_to_row, from_row=to_proposal, missing=ProposalNotFound
)
