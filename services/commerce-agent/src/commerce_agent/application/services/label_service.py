"""Labelling conversations: by people one or many at a time, and by the AI."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Final
from uuid import UUID

from commerce_agent.application.agent_tools.context import as_result
from commerce_agent.application.ports.shop_agent import EffectKey, ToolResultStep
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

_NEW_COLOR: Final = "#64748b"
"""Of a label that the AI has thought of."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AppliedLabels:
    """What a batch has put on; `LabelService.undo` takes it off again."""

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
        """A person puts all of these labels on all of these conversations. Where one stands
        already it stays as it is, and a conversation that does not exist is passed over.

        Raises:
            LabelNotFound, LabelInactive, BadText: nothing was labelled.
        """
        async with self.uow(tenant_id) as uow:
            for label_id in label_ids:
                if not (await uow.labels.get(label_id)).active:
                    raise LabelInactive
            wanted = [
                ConversationLabel.create(
                    conversation, label, tenant_id, AppliedBy.PERSON, actor=actor, reason=reason
                )
                for conversation in dict.fromkeys(conversation_ids)
                for label in dict.fromkeys(label_ids)
            ]
            applied = await _apply(uow, wanted)
            await uow.commit()
        return applied

    async def undo(
        self, tenant_id: TenantId, batch_id: UUID, *, actor: str
    ) -> Sequence[LabelAssignment]:
        """Take off what a batch has put on, but for what somebody has taken off since."""
        async with self.uow(tenant_id) as uow:
            gone = await uow.labels.undo(batch_id, actor=actor)
            for standing in gone:
                await _tell_gone(uow, standing, actor)
            await uow.commit()
        return gone

    async def remove(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        label_id: LabelId,
        *,
        actor: str,
    ) -> None:
        """Raises `LabelNotFound`: it does not stand there."""
        async with self.uow(tenant_id) as uow:
            if not await uow.labels.take_off(conversation_id, label_id, actor=actor):
                raise LabelNotFound
            await _tell_gone(uow, LabelAssignment(conversation_id, label_id), actor)
            await uow.commit()

    async def available(self, tenant_id: TenantId) -> str:
        """What ``get_available_labels`` tells the model: names, and when to use them."""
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
        """The AI puts labels on by name; a name that the shop does not have is passed over, unless
        the shop lets the AI make new ones.

        Returns:
            The tool's result, ``{"applied": [names], "unknown": [names]}``; for an effect that has
            happened before, what it returned then.

        Raises:
            BadText, BadConfidence, LabelNameTaken: nothing was labelled.
            Fenced: the effect's worker has lost the conversation.
        """
        async with self.uow(tenant_id, effect) as uow:
            if uow.replayed is not None:
                return uow.replayed
            known = await _known(uow, names)
            wanted = [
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
            await _apply(uow, wanted)
            result = as_result(
                {
                    "applied": [label.name for label in known.values()],
                    "unknown": [name for name in names if _key(name) not in known],
                }
            )
            await uow.commit(_done(effect, result))
        return result

    async def unlabel_by_ai(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        name: str,
        *,
        effect: EffectKey | None = None,
    ) -> str:
        """The AI takes a label off by name.

        Returns:
            The tool's result, ``{"removed": true}``; for an effect that has happened before, what
            it returned then.

        Raises:
            Fenced: the effect's worker has lost the conversation.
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
                await _tell_gone(uow, LabelAssignment(conversation_id, label.id), AppliedBy.AI)
            result = as_result({"removed": removed})
            await uow.commit(_done(effect, result))
        return result


async def _known(uow: UnitOfWork, names: Sequence[str]) -> Mapping[str, Label]:
    """The labels of these names, by their key; what is missing is made where the AI may do so."""
    usable = {_key(label.name): label for label in await uow.labels.usable()}
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    for name in names:
        if _key(name) not in usable and tenant.service.ai_makes_labels:
            usable[_key(name)] = Label.create(tenant.id, name, _NEW_COLOR)
            uow.labels.add(usable[_key(name)])
    await uow.flush()  # the rows that conversations will point at
    return {key: usable[key] for key in dict.fromkeys(map(_key, names)) if key in usable}


async def _apply(uow: UnitOfWork, wanted: Sequence[ConversationLabel]) -> AppliedLabels:
    batch_id = new_id()
    standing = await uow.labels.apply(wanted, batch_id=batch_id) if wanted else ()
    at = await uow.now()
    for each in standing:
        uow.tx.record(
            ConversationLabelled(
                tenant_id=uow.tx.tenant_id,
                occurred_at=at,
                conversation_id=each.conversation_id,
                label_id=each.label_id,
                applied_by=wanted[0].applied_by.value,
                actor=wanted[0].actor,
            )
        )
    return AppliedLabels(batch_id=batch_id, standing=standing)


async def _tell_gone(uow: UnitOfWork, standing: LabelAssignment, actor: str) -> None:
    uow.tx.record(
        ConversationUnlabelled(
            tenant_id=uow.tx.tenant_id,
            occurred_at=await uow.now(),
            conversation_id=standing.conversation_id,
            label_id=standing.label_id,
            actor=actor,
        )
    )


def _key(name: str) -> str:
    return " ".join(name.split()).casefold()


def _done(effect: EffectKey | None, result: str) -> ToolResultStep | None:
    return None if effect is None else ToolResultStep(request=effect.request, result=result)
