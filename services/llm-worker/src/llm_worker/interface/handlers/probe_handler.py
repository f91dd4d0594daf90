"""The handler of ``llm.probe`` tasks, which test a model while a user waits for the result."""

from dataclasses import dataclass
from datetime import timedelta

from llm_worker.application.probe import Probe
from llm_worker.infrastructure.persistence.llm_config_repository import save_doubt_test
from shared.cache.port import Cache
from shared.health.models import request_model_check
from shared.kernel.errors import Invalid
from shared.kernel.json_codec import encode_json
from shared.kernel.tasks import Claim
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

KIND = "llm.probe"

_OUTCOME_TTL = timedelta(seconds=60)


class UnreadableProbe(Invalid):
    code = "unreadable_probe"
    message = "The probe task has no config or no id."


def topic(probe_id: str) -> str:
    """Return the pub/sub topic of a probe's outcome, which is also its cache key for 60 s."""
    return f"probe:{probe_id}"


@dataclass(frozen=True, slots=True)
class ProbeHandler:
    """Runs a model test. Payload: ``{"config": name, "id": probe id}``.

    The outcome is stored in the cache. Only the result of the planted doubts is needed later.
    """

    database: Database
    cache: Cache
    probe: Probe

    async def __call__(self, claim: Claim) -> None:
        config = claim.payload.get("config")
        probe_id = claim.payload.get("id")
        if not isinstance(config, str) or not isinstance(probe_id, str):
            raise UnreadableProbe
        outcome = await self.probe(claim.tenant_id, config)
        if outcome.judges_doubts is not None:  # first, because the page that waits then reads it
            async with Transaction(self.database, claim.tenant_id) as tx:
                await save_doubt_test(
                    tx.connection,
                    claim.tenant_id,
                    outcome.model_digest,
                    passed=outcome.judges_doubts,
                )
                await tx.commit()

        body = encode_json(outcome.body())
        await self.cache.set(topic(probe_id), body, _OUTCOME_TTL)
        await self.cache.publish(topic(probe_id), body)
        async with Transaction(self.database, claim.tenant_id) as tx:
            await request_model_check(tx.connection, claim.tenant_id)
            await tx.finish(claim)
            await tx.commit()
