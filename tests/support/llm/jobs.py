"""A job for unit tests of the worker."""

from datetime import timedelta
from uuid import uuid4

from llm_worker.application.ports.jobs import RunningJob
from shared.kernel.ids import TenantId


def a_job(*, stream: bool = True) -> RunningJob:
    return RunningJob(
        id=uuid4(),
        tenant_id=TenantId(uuid4()),
        run=3,
        prompt="?",
        config_name="x",
        template_name="x",
        is_multi=False,
        context={},
        variables={},
        needs_moderation=False,
        stream=stream,
        priority=0,
        retry_count=0,
        max_retries=3,
        left=timedelta(minutes=1),
    )
