"""`JobRepositoryImpl`, an alias of `SqlJobRepository`."""

from gateway.infrastructure.persistence.job_repository import SqlJobRepository

JobRepositoryImpl = SqlJobRepository
