"""Conversation labels, applied by staff (singly or in bulk) or by the AI."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Final
from uuid import UUID

from commerce_agent.application.agent_tools.context import as_result
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.ports.turns.shop_agent import (
    EffectKey,
    result_step_for,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.label import (
    AppliedBy,
    ConversationLabel,
    Label,
    LabelInactive,
    LabelNotFound,
)
from commerce_agent.domain.events.label_events import ConversationLabelled, ConversationUnlabelled
from commerce_agent.domain.repositories.label_repository import LabelAssignment
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.value_objects.ids import LabelId
from shared.kernel.ids import ConversationId, TenantId, new_id

_AI_LABEL_COLOR: Final = "#64748b"
"""The color of labels that the AI creates."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AppliedLabels:
    """The labels that one batch applied. `LabelService.undo` removes them again."""

    batch_id: UUID
    standing: Sequence[LabelAssignment]


@dataclass(frozen=True, slots=True)
class LabelService:
    uow: UnitOfWorkFactory

    async def create(
        self, tenant_id: TenantId, *, name: str, color: str, description: str = ""
    ) -> Label:
        """Raises `LabelNameTaken`, `BadText`, `BadColor`."""
        label = Label.create(tenant_id, name, color, description)
        async with self.uow(tenant_id) as uow:
            uow.labels.add(label)
            await uow.commit()
        return label

    async def change(
        self,
        tenant_id: TenantId,
        label_id: LabelId,
        *,
        name: str | None = None,
        color: str | None = None,
        description: str | None = None,
        active: bool | None = None,
        expected_version: int | None = None,
    ) -> Label:
        """Raises `LabelNotFound`, `VersionConflict`, `LabelNameTaken`, `BadText`, `BadColor`."""
        async with self.uow(tenant_id) as uow:
            label = await uow.labels.get(label_id)
            expect_version(label.version, expected_version)
            label.change(name=name, color=color, description=description, active=active)
            await uow.commit()
        return label

    async def apply(
        self,
        tenant_id: TenantId,
        conversation_ids: Collection[ConversationId],
        label_ids: Collection[LabelId],
        *,
        actor: str,
        reason: str = "",
    ) -> AppliedLabels:
        """Apply each label to each conversation on behalf of staff.

        Labels already applied and unknown conversations are skipped.

        Raises:
            LabelNotFound, LabelInactive, BadText: nothing was labelled.
        """
        async with self.uow(tenant_id) as uow:
            for label_id in label_ids:
                if not (await uow.labels.get(label_id)).active:
                    raise LabelInactive
            assignments = [
                ConversationLabel.create(
                    conversation, label, tenant_id, AppliedBy.PERSON, actor=actor, reason=reason
                )
                for conversation in dict.fromkeys(conversation_ids)
                for label in dict.fromkeys(label_ids)
            ]
            applied = await _apply(uow, assignments)
            await uow.commit()
        return applied

    async def undo(
        self, tenant_id: TenantId, batch_id: UUID, *, actor: str
    ) -> Sequence[LabelAssignment]:
        """Remove the labels that a batch applied, except those already removed."""
        async with self.uow(tenant_id) as uow:
            removed = await uow.labels.undo(batch_id, actor=actor)
            for assignment in removed:
                await _record_unlabelled(uow, assignment, actor)
            await uow.commit()
        return removed

    async def remove(
        self, tenant_id: TenantId, conversation_id: ConversationId, label_id: LabelId, *, actor: str
    ) -> None:
        """Remove a label from a conversation. Raises `LabelNotFound` if it is not applied."""
        async with self.uow(tenant_id) as uow:
            if not await uow.labels.take_off(conversation_id, label_id, actor=actor):
                raise LabelNotFound
            await _record_unlabelled(uow, LabelAssignment(conversation_id, label_id), actor)
            await uow.commit()

    async def available(self, tenant_id: TenantId) -> str:
        """Return the result of ``get_available_labels``: the names and when to use them."""
        async with self.uow(tenant_id) as uow:
            usable = await uow.labels.usable()
        return as_result(
            {"labels": [{"name": each.name, "use": each.description} for each in usable]}
        )

    async def label_by_ai(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        names: Sequence[str],
        *,
        reason: str = "",
        confidence: float | None = None,
        effect: EffectKey | None = None,
    ) -> str:
        """Apply labels by name on behalf of the AI.

        Unknown names are skipped, unless the shop lets the AI create labels.

        Returns:
            The tool's result, ``{"applied": [names], "unknown": [names]}``.
            A repeated effect returns the stored result.

        Raises:
            BadText, BadConfidence, LabelNameTaken: nothing was labelled.
            Fenced: the worker has lost the conversation's lease.
        """
        async with self.uow(tenant_id, effect) as uow:
            if uow.replayed is not None:
                return uow.replayed
            known = await _resolve_labels(uow, names)
            assignments = [
                ConversationLabel.create(
                    conversation_id,
                    label.id,
                    tenant_id,
                    AppliedBy.AI,
                    reason=reason,
                    confidence=confidence,
                )
                for label in known.values()
            ]
            await _apply(uow, assignments)
            result = as_result(
                {
                    "applied": [label.name for label in known.values()],
                    "unknown": [name for name in names if _key(name) not in known],
                }
            )
            await uow.commit(result_step_for(effect, result, CallOutcome.done_if(known)))
        return result

    async def unlabel_by_ai(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        name: str,
        *,
        effect: EffectKey | None = None,
    ) -> str:
        """Remove a label by name on behalf of the AI.

        Returns:
            The tool's result, ``{"removed": true}``.
            A repeated effect returns the stored result.

        Raises:
            Fenced: the worker has lost the conversation's lease.
        """
        async with self.uow(tenant_id, effect) as uow:
            if uow.replayed is not None:
                return uow.replayed
            usable = {_key(label.name): label for label in await uow.labels.usable()}
            label = usable.get(_key(name))
            removed = label is not None and await uow.labels.take_off(
                conversation_id, label.id, actor=AppliedBy.AI
            )
            if label is not None and removed:
                await _record_unlabelled(
                    uow, LabelAssignment(conversation_id, label.id), AppliedBy.AI
                )
            result = as_result({"removed": removed})
            await uow.commit(result_step_for(effect, result, CallOutcome.done_if(removed)))
        return result


async def _resolve_labels(uow: UnitOfWork, names: Sequence[str]) -> Mapping[str, Label]:
    """Map normalized names to labels, creating missing ones if the AI may create labels."""
    usable = {_key(label.name): label for label in await uow.labels.usable()}
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    for name in names:
        if _key(name) not in usable and tenant.service.ai_makes_labels:
            usable[_key(name)] = Label.create(tenant.id, name, _AI_LABEL_COLOR)
            uow.labels.add(usable[_key(name)])
    await uow.flush()  # new labels must exist before they are referenced
    return {key: usable[key] for key in dict.fromkeys(map(_key, names)) if key in usable}


async def _apply(uow: UnitOfWork, assignments: Sequence[ConversationLabel]) -> AppliedLabels:
    batch_id = new_id()
    applied = await uow.labels.apply(assignments, batch_id=batch_id) if assignments else ()
    at = await uow.now()
    for each in applied:
        uow.tx.record(
            ConversationLabelled(
                tenant_id=uow.tx.tenant_id,
                occurred_at=at,
                conversation_id=each.conversation_id,
                label_id=each.label_id,
                applied_by=assignments[0].applied_by.value,
                actor=assignments[0].actor,
            )
        )
    return AppliedLabels(batch_id=batch_id, standing=applied)


async def _record_unlabelled(uow: UnitOfWork, assignment: LabelAssignment, actor: str) -> None:
    uow.tx.record(
        ConversationUnlabelled(
            tenant_id=uow.tx.tenant_id,
            occurred_at=await uow.now(),
            conversation_id=assignment.conversation_id,
            label_id=assignment.label_id,
            actor=actor,
        )
    )


def _key(name: str) -> str:
    return " ".join(name.split()).casefold()
