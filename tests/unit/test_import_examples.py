"""The imports that docs/development/original-names.md promises."""

import pytest

from commerce_agent.application import services
from commerce_agent.infrastructure import persistence
from gateway.infrastructure.persistence.job_repository import SqlJobRepository
from gateway.infrastructure.persistence.job_repository_impl import JobRepositoryImpl


@pytest.mark.parametrize("name", services.__all__)
def test_services_are_imported_from_their_package(name: str) -> None:
    assert getattr(services, name).__name__ == name


@pytest.mark.parametrize("name", persistence.__all__)
def test_impl_names_are_the_sql_repositories(name: str) -> None:
    assert getattr(persistence, name).__name__ == "Sql" + name.removesuffix("Impl")


def test_job_repository_impl_is_the_sql_repository() -> None:
    assert JobRepositoryImpl is SqlJobRepository


def test_an_unknown_name_is_an_attribute_error() -> None:
    assert not hasattr(services, "UnknownService")
    assert not hasattr(persistence, "UnknownRepositoryImpl")
