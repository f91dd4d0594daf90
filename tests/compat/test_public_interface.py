"""The page of the public interface names what exists, and decides what a release records."""

import importlib
import json
from pkgutil import resolve_name

import pytest

from tests.compat import surface


@pytest.mark.filterwarnings("error::DeprecationWarning")
def test_each_listed_name_imports_from_its_current_place():
    missing = []
    for module, names in surface.listed_names().items():
        for name in names:
            try:
                resolve_name(f"{module}:{name}")
            except (ImportError, AttributeError, DeprecationWarning) as error:
                missing.append(f"{module}:{name}: {error}")
    assert missing == []


def test_a_release_records_only_the_listed_names(tmp_path, monkeypatch):
    page = tmp_path / "page.md"
    page.write_text(
        "| REST | `/openapi.json` |\n"
        "| `shared.kernel.clock` | `utc_now` |\n"
        "| `gateway.domain.entities.job` | `Job.mark_for_retry` |\n"
        "| `gateway.domain.entities.job` | `Job`, `Job.create` |\n"
    )
    monkeypatch.setattr(surface, "PAGE", page)
    monkeypatch.setattr(surface, "RELEASES", [])

    recorded = surface.python_names()

    assert recorded.keys() == {"shared.kernel.clock", "gateway.domain.entities.job"}
    job = recorded["gateway.domain.entities.job"]
    assert job.keys() == {"Job", "Job.create", "Job.mark_for_retry"}
    assert job["Job.create"].startswith("cls ")
    assert job["Job.mark_for_retry"].startswith("self delay_seconds")


def test_a_release_does_not_record_what_a_constructor_has_gained(tmp_path, monkeypatch):
    page = tmp_path / "page.md"
    page.write_text("| `gateway.domain.entities.job` | `Job`, `Job.create` |\n")
    monkeypatch.setattr(surface, "PAGE", page)
    monkeypatch.setattr(surface, "RELEASES", [])
    first = surface.python_names()["gateway.domain.entities.job"]
    earlier = {"gateway.domain.entities.job": {"Job": "* id", "Job.create": "cls"}}
    (tmp_path / "python.json").write_text(json.dumps(earlier))
    monkeypatch.setattr(surface, "RELEASES", [tmp_path])

    later = surface.python_names()["gateway.domain.entities.job"]

    assert "prompt" in first["Job"].split()
    assert later == first | {"Job": None}


def test_the_page_lists_the_guides_names_and_the_extension_points():
    recorded = surface.listed_names()
    assert "JobService.submit_job" in recorded["gateway.application.services.job_service"]
    assert any("PaymentGateway.create_transaction" in names for names in recorded.values())


@pytest.mark.parametrize("package", surface.PACKAGES)
def test_each_package_says_which_of_its_names_are_public(package):
    assert "docs/public-interface.md" in importlib.import_module(package).__doc__
