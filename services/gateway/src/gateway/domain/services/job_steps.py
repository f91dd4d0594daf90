"""The steps of a job: its model calls, and what the router decided without one."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Final

from gateway.domain.repositories.job_repository import JobAttempt
from shared.jobs import RouteReason
from shared.kernel.errors import Detail

_REASONS: Final = {
    RouteReason.MODERATION: Detail("Moderation did not allow the request."),
    RouteReason.NO_VERDICT: Detail("Moderation gave no readable verdict."),
    RouteReason.IS_FOLLOWUP: Detail("The job's context.is_followup decides."),
    RouteReason.NO_HISTORY: Detail("There is no earlier conversation to follow up."),
}


def with_decisions(attempts: Iterable[JobAttempt]) -> Iterator[JobAttempt]:
    """Yield each attempt, after the router's decision that led to it, which has no model."""
    for attempt in attempts:
        if attempt.route_reason is not None:
            yield JobAttempt(
                number=attempt.number,
                run=attempt.run,
                agent="router",
                config_name="",
                model="",
                started_at=attempt.started_at,
                milliseconds=0,
                tokens_in=0,
                tokens_out=0,
                cost_nanos=0,
                outcome="ok",
                error=None,
                output=_REASONS[attempt.route_reason],
                verdict=attempt.agent,
                route_reason=attempt.route_reason,
            )
        yield replace(attempt, route_reason=None)
