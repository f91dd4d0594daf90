"""LLM jobs, and the models, templates and agents that they use."""

from dataclasses import dataclass
from functools import partial

from commerce_agent.infrastructure.documents.reader import IsolatedDocumentReader
from gateway.application.ports.llm_work import LLMUnitOfWorkFactory
from gateway.application.services.awaited_jobs import AwaitedJobs
from gateway.application.services.dead_letter_service import DeadLetterService
from gateway.application.services.job_files import JobFiles
from gateway.application.services.job_service import JobUnitOfWorkFactory
from gateway.application.services.jobs import (
    JobNameChecker,
    JobStatusReader,
    JobSubmissions,
    JobWatcher,
)
from gateway.application.services.llm.agents import AgentConfigs
from gateway.application.services.llm.configs import LLMConfigs
from gateway.application.services.llm.templates import PromptTemplates
from gateway.infrastructure.cache.job_cache import JobCache
from gateway.infrastructure.persistence.job_repository import insert_jobs_directly
from gateway.infrastructure.persistence.units_of_work import (
    REDRIVE_HANDLERS,
    SqlJobUnitOfWork,
    SqlLLMUnitOfWork,
    open_llm_settings_unit_of_work,
)
from gateway.wiring.resources import Resources
from llm_worker.infrastructure.persistence.llm_settings import load_setting_names
from shared.security.addresses import AllowedHosts


@dataclass(frozen=True, kw_only=True)
class JobServices:
    """LLM jobs, and the models, templates and agents that they use."""

    open_jobs: JobUnitOfWorkFactory
    job_submissions: JobSubmissions
    job_looks: JobStatusReader
    job_watch: JobWatcher
    awaited_jobs: AwaitedJobs
    open_models: LLMUnitOfWorkFactory
    llm_configs: LLMConfigs
    prompt_templates: PromptTemplates
    agent_configs: AgentConfigs
    dead_letters: DeadLetterService


def build_jobs(resources: Resources) -> JobServices:
    settings = resources.settings
    database = resources.database
    cache = resources.cache
    open_models = partial(SqlLLMUnitOfWork, database, resources.ciphers)
    open_llm_settings = partial(open_llm_settings_unit_of_work, database, resources.ciphers)
    open_jobs = partial(
        SqlJobUnitOfWork,
        database,
        cache,
        ttl=settings.cache.redis_job_ttl,
        default_max_retries=settings.llm.job_default_max_retries,
    )
    status_reader = JobStatusReader(
        open_jobs, partial(JobCache, cache, ttl=settings.cache.redis_job_ttl)
    )
    submissions = JobSubmissions(
        open_jobs,
        JobNameChecker(partial(load_setting_names, database)),
        partial(insert_jobs_directly, database),
        callback_hosts=AllowedHosts(settings.security.outbound_allow_hosts),
        default_max_retries=settings.llm.job_default_max_retries,
        default_needs_moderation=settings.llm.job_default_needs_moderation,
        files=JobFiles(resources.media, IsolatedDocumentReader()),
    )
    watcher = JobWatcher(status_reader, cache, resources.stopping)
    return JobServices(
        open_jobs=open_jobs,
        job_submissions=submissions,
        job_looks=status_reader,
        job_watch=watcher,
        awaited_jobs=AwaitedJobs(
            open_jobs, submissions, status_reader, watcher, resources.stopping
        ),
        open_models=open_models,
        llm_configs=LLMConfigs(open_llm_settings, open_models, cache),
        prompt_templates=PromptTemplates(open_llm_settings),
        agent_configs=AgentConfigs(open_llm_settings),
        dead_letters=DeadLetterService(database, REDRIVE_HANDLERS),
    )
