"""CSV rows become jobs, and come back with their results as columns."""

import csv
import json

import pytest

from ai_platform.errors import CommandFailed
from ai_platform.jobs.csv_input import Sheet, lines_of, read_sheet
from ai_platform.jobs.csv_output import write_results
from ai_platform.jobs.file_run import FileRun


@pytest.fixture
def jobs_of(tmp_path):
    def read(content, prompt=None, *, encoding="utf-8", has_template=False):
        path = tmp_path / "in.csv"
        path.write_bytes(content.encode(encoding))
        return [line.job for line in lines_of(read_sheet(path), prompt, has_template=has_template)]

    return read


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
@pytest.mark.parametrize("separator", ",;\t")
def test_cells_stay_text_however_the_file_was_saved(jobs_of, separator, encoding):
    content = 'id|Café name (full)\r\n007|"a, b; {{ id }}\né"\r\n\r\n1.50|\r\n'.replace(
        "|", separator
    )
    jobs = jobs_of(content, "{{ id }}: {{ Cafe_name_full }}", encoding=encoding)
    assert jobs == [{"prompt": "007: a, b; {{ id }}\né"}, {"prompt": "1.50: "}]


@pytest.mark.parametrize(
    ("content", "prompts"),
    [
        ("id,Prompt\n1,Halo", ["Halo"]),
        ("id,full name\n1,Sari", ["id: 1\nfull name: Sari"]),
        (",review\n0,Enak", ["review: Enak"]),
        ("a,b,,\n1,2,,", ["a: 1\nb: 2"]),
        ('prompt\nEnak, murah\n"a, b, c"\nx; y', ["Enak, murah", "a, b, c", "x; y"]),
    ],
)
def test_the_prompt_is_a_column_or_the_whole_row(jobs_of, content, prompts):
    assert [job["prompt"] for job in jobs_of(content)] == prompts


def test_the_columns_are_a_templates_variables(jobs_of):
    (job,) = jobs_of("shop name,2026\nBraga,007", "Halo", has_template=True)
    assert job == {"prompt": "Halo", "variables": {"shop_name": "Braga", "column_2": "007"}}


@pytest.mark.parametrize(
    ("content", "prompt", "words"),
    [
        ("a,b c\n1,2", "{{ d }}", "no column d .* are {{ a }}, {{ b_c }}"),
        ("a,b c\n1,2", "{{ b c }}", "invalid placeholder .* {{ b_c }}"),
        ("a\n1", "{ a }", "uses no column"),
        ("a,b,a\n1,2,3", None, "Columns 1 and 3 are both named a"),
        ("a b,a_b\n1,2", None, "both named a_b"),
        ("a,b\n1,2\n\n1,2,3", None, "row 4 does not have the header's 2"),
        ("a,b\n1,2\n1", None, "row 3 does not have"),
        ("Title\na,b\n1,2", None, "header must be the first row"),
        ("a,,c\n1,2,3", None, "column 2 has no header"),
        ('a,b\n1,"2\n3,4\n', None, "row 2: a quote"),
        ("a,b\n", None, "no rows"),
        ("", None, "no rows"),
        ("PK\x03\x04\0", None, "save it as CSV"),
        pytest.param("a\n" + "x" * 200_001, "{{ a }}", "Row 2 is too long", id="long"),
    ],
)
def test_a_file_that_does_not_fit_is_refused_with_the_cause(jobs_of, content, prompt, words):
    with pytest.raises(CommandFailed, match=words):
        jobs_of(content, prompt)


async def written(tmp_path, sheet, results, schema):
    await write_results(tmp_path / "out.csv", sheet, results, schema)
    with (tmp_path / "out.csv").open(encoding="utf-8-sig", newline="") as file:
        return list(csv.reader(file))


def completed(result):
    return {"status": "COMPLETED", "job_id": "j", "error": None, "result": result}


async def test_schema_fields_are_columns_in_input_order_and_none_is_lost(tmp_path):
    sheet = Sheet(["id", "Status"], {2: ["007", "=1+1"], 3: ["008", ""]})
    schema = {"properties": {"status": {}, "tags": {}, "score": {}, "ok": {}, "note": {}}}
    result = {"ok": True, "status": "@cmd", "tags": ["é"], "score": -1.5, "more": "\ud83d"}
    refused = {"status": "REFUSED", "error": {"code": "invalid_prompt", "detail": "Empty"}}

    rows = await written(tmp_path, sheet, {3: refused, 2: completed(json.dumps(result))}, schema)

    assert ["|".join(row) for row in rows] == [
        "id|Status|status_2|tags|score|ok|note|more|status_3|error|job_id",
        "007|'=1+1|'@cmd|[\"é\"]|-1.5|true||?|COMPLETED||j",
        "008||||||||REFUSED|invalid_prompt: Empty|",
    ]


@pytest.mark.parametrize(("schema", "result"), [(None, '{"a": 1}'), ({"type": "array"}, "[1]")])
async def test_a_result_without_fields_is_one_column(tmp_path, schema, result):
    rows = await written(tmp_path, Sheet(["a"], {2: ["x"]}), {2: completed(result)}, schema)
    assert rows == [
        ["a", "result", "status", "error", "job_id"],
        ["x", result, "COMPLETED", "", "j"],
    ]


def test_the_input_is_never_overwritten(tmp_path):
    source = tmp_path / "in.csv"
    source.write_text("a\n1\n")
    with pytest.raises(CommandFailed, match="is there already"):
        FileRun(source, source, None, {})
