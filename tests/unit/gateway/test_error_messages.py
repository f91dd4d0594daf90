"""An error is translated by its message id, and its values stay text."""

import copy
import json
import pickle

import pytest
from pydantic import TypeAdapter

from commerce_agent.application.ports.imports.import_store import ImportFailure
from commerce_agent.application.ports.imports.sheets import SheetRow, UnreadableFile
from commerce_agent.application.services.imports.report import RowError
from commerce_agent.application.services.imports.runner import ImportReport
from commerce_agent.domain.services.imports.cells import BadCell
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.text import BadText
from commerce_agent.infrastructure.imports import exchange
from gateway.interface.console.forms import FieldError
from gateway.interface.console.import_texts import error_text
from gateway.interface.console.setup.ai import require_working
from gateway.interface.errors import from_domain_error, response
from gateway.interface.i18n.errors import error_message, invalid_value_message, message_for_code
from gateway.interface.i18n.translations import use_language
from llm_worker.application.probe import ProbeOutcome
from shared.kernel.errors import Detail

TWICE = "%(name)s appears twice"


@pytest.fixture
def indonesian():
    with use_language(Language.INDONESIAN):
        yield


@pytest.mark.parametrize(
    "name", ["Size", "100%", "%(name)s %s", "{0} {name}", "Save", "a\nb" * 999], ids=range(6)
)
def test_a_value_stays_text(indonesian, name):
    error = BadText(Detail(TWICE, name=name))
    for each in (error, copy.deepcopy(error), pickle.loads(pickle.dumps(error))):
        assert each.detail == str(each) == f"{name} appears twice"
        assert error_message(each) == f"{name} muncul dua kali."


def test_a_text_without_values_is_not_formatted():
    assert BadText("100% of %(field)s {field}", field="name").detail == "100% of %(field)s {field}"


def test_rest_returns_the_english_text_and_only_the_data(indonesian):
    error = BadText(Detail(TWICE, name="Size"), field="options")
    body = json.loads(response(from_domain_error(error), {}).body)
    assert (body["detail"], body["data"]) == ("Size appears twice", {"field": "options"})


def test_a_cause_is_translated_inside_another_error(indonesian):
    cause = BadText(Detail(TWICE, name="Size"))
    error = BadCell(Detail("%(name)s: %(cause)s", name="Latte", cause=cause.detail))
    assert error_message(error) == "Latte: Size muncul dua kali."
    assert error_message(BadCell(cause.detail)) == "Size muncul dua kali."
    problem = {"type": "value_error", "ctx": {"error": cause}}
    assert invalid_value_message(problem) == "Size muncul dua kali."


def test_a_translation_may_leave_a_value_out(indonesian):
    error = BadText(Detail("%(field)s must not be empty", field="name"))
    assert error_message(error) == "Isian ini tidak boleh kosong."


def test_an_error_without_a_translation_of_its_cause_still_names_it():
    with use_language(Language.INDONESIAN):
        assert error_message(BadText()) == "Teks tidak valid."
        assert error_message(BadText("a new cause")) == "Teks tidak valid. (a new cause)"
    assert error_message(BadText("a new cause")) == "A new cause."


def test_a_row_error_is_translated_after_the_parser_and_the_store(indonesian, tmp_path):
    fault = RowError.of(2, BadCell(Detail(TWICE, name="5%")))
    with exchange.row_writer(tmp_path) as write:
        write(SheetRow(2, {}, [fault]))
    [row] = exchange.read_rows(tmp_path)
    codec = TypeAdapter(RowError)
    stored = codec.validate_json(codec.dump_json(row.faults[0]))
    assert error_text(stored) == "5% muncul dua kali."


def test_a_nested_cause_is_translated_after_the_store(indonesian):
    cause = Detail(TWICE, name=Detail(TWICE, name="5%"))
    codec = TypeAdapter(RowError)
    stored = codec.validate_json(codec.dump_json(RowError.of(2, BadCell(cause))))
    assert error_text(stored) == "5% muncul dua kali. muncul dua kali."


def test_a_detail_that_a_subclass_assigns_becomes_a_row_error():
    error = BadCell()
    error.detail = "100% wrong"
    assert RowError.of(2, error).detail == "100% wrong"


def test_the_command_prints_a_row_error_as_rest_does():
    report = ImportReport(applied=False, faults=[RowError.of(2, BadCell(Detail(TWICE, name="5%")))])
    assert report.as_json()["faults"] == [
        {"row": 2, "column": "", "code": "bad_cell", "detail": "5% appears twice"}
    ]


def test_a_file_error_is_translated_after_the_parser_and_the_store(indonesian, tmp_path):
    exchange.write_error(tmp_path, UnreadableFile(Detail(TWICE, name="5%")))
    with pytest.raises(UnreadableFile, match="5% appears twice") as raised:
        exchange.read_report(tmp_path)
    codec = TypeAdapter(ImportFailure)
    stored = codec.dump_json(ImportFailure(raised.value.code, **raised.value.detail.parts()))
    assert error_text(codec.validate_json(stored)) == "5% muncul dua kali."


@pytest.mark.parametrize(
    ("code", "detail", "shown"),
    [
        ("missing_cell", "every row needs a SKU", "Setiap baris perlu SKU."),
        ("bad_text", "5% is too long", "Teks tidak valid. (5% is too long)"),
        ("of_a_plugin", "it failed", "It failed."),
    ],
)
def test_an_error_that_was_stored_only_in_english_is_shown(indonesian, code, detail, shown):
    stored = json.dumps({"row": 2, "column": "", "code": code, "detail": detail})
    assert error_text(TypeAdapter(RowError).validate_json(stored)) == shown
    assert message_for_code(code, detail) == shown


def test_a_models_refused_address_is_explained_in_indonesian_only():
    detail = "llm.example:80 must be reached by https, or be listed in OUTBOUND_ALLOW_HOSTS"
    outcome = ProbeOutcome(config="own", ok=False, code="address_refused", detail=detail)

    with use_language(Language.INDONESIAN), pytest.raises(FieldError) as refused:
        require_working(outcome)

    assert refused.value.message.startswith("Pakai alamat https publik")
    assert "must be reached" not in refused.value.message
