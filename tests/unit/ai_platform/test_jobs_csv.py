"""CSV rows become jobs, and come back with their results as columns."""

import csv
import json

import pytest
from openpyxl import load_workbook

from ai_platform.errors import CommandFailed
from ai_platform.jobs.csv_input import Sheet, lines_of, read_sheet
from ai_platform.jobs.csv_output import write_results


@pytest.fixture
def jobs_of(tmp_path):
    def read(content, prompt=None, *, encoding="utf-8", has_template=False, name="in.csv"):
        path = tmp_path / name
        path.write_bytes(content.encode(encoding))
        sheet = read_sheet(path, prompt)
        return [line.job for line in lines_of(sheet, prompt, has_template=has_template)]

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
        ("name;price, Rp\nKopi;1,5", ["name: Kopi\nprice, Rp: 1,5"]),
        ("name\tprice, Rp\nKopi\t1,5", ["name: Kopi\nprice, Rp: 1,5"]),
        ('id,"a;b;c"\n1,x;y;z', ["id: 1\na;b;c: x;y;z"]),
        ("id,a;b\n1,x", ["id: 1\na;b: x"]),
        ('id,size 5"\n1,the "best"', ['id: 1\nsize 5": the "best"']),
        ("prompt\nGood, cheap\nBad, late", ["Good, cheap", "Bad, late"]),
        ("sep=;\nreview\na;b", ["review: a;b"]),
        ("sep=,\na;b,c\n1;2,3", ["a;b: 1;2\nc: 3"]),
    ],
)
def test_the_prompt_is_a_column_or_the_whole_row(jobs_of, content, prompts):
    assert [job["prompt"] for job in jobs_of(content)] == prompts


def test_a_tsv_file_is_split_only_at_tabs(jobs_of):
    assert jobs_of("a, b\n1, 2", name="in.tsv") == [{"prompt": "a, b: 1, 2"}]


def test_a_header_that_the_prompt_names_is_not_a_title(jobs_of):
    jobs = jobs_of("review\nGreat\nGood, cheap\nBad, late", "{{review}}")
    assert [job["prompt"] for job in jobs] == ["Great", "Good, cheap", "Bad, late"]


def test_the_columns_are_a_templates_variables(jobs_of):
    (job,) = jobs_of("shop name,2026\nBraga,007", "Halo", has_template=True)
    assert job == {"prompt": "Halo", "variables": {"shop_name": "Braga", "column_2": "007"}}


@pytest.mark.parametrize(
    ("content", "prompt", "words"),
    [
        ("a,b c\n1,2", "{{ d }}", "no column d .* are {{ a }}, {{ b_c }}"),
        ("a,b c\n1,2", "{{ b c }}", "invalid placeholder .* {{ b_c }}"),
        ("review\n1", "{{ review }} {{ reveiw? }}", "no column reveiw"),
        ('id,review\n1,"a\nb"\n2,"Best" coffee ever', None, "row 3: .* quote"),
        ('review\n"Best" coffee ever', None, "row 2: .* quote"),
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


async def test_numbers_stay_as_they_are_and_formulas_are_guarded(tmp_path):
    numbers = ["-5000", "-1.250,50", "-.5", "+5%", "-1e-3"]
    guarded = ["-1+A1", "-5000\n=1", "=1", "@a", "-", "+6281234567890", "-1,=1"]
    cells = dict(enumerate(([each] for each in (*numbers, *guarded)), start=2))
    _, *rows = await written(tmp_path, Sheet(["a"], cells), {}, None)
    assert [row[0] for row in rows] == [*numbers, *(f"'{each}" for each in guarded)]


async def test_a_table_names_a_fallback_that_has_answered(tmp_path):
    result = completed("x") | {"config_name": "local", "answered_by": "spare"}
    rows = await written(tmp_path, Sheet(["a"], {2: ["x"]}), {2: result}, None)
    assert [row[-1] for row in rows] == ["answered_by", "spare"]


async def test_a_workbook_has_no_formulas_and_keeps_ids_as_text(tmp_path):
    sheet = Sheet(["=id", "card\x01"], {2: ["007", "1234567890123456"]})
    await write_results(tmp_path / "out.xlsx", sheet, {2: completed("=1+1")}, None)
    header, row = load_workbook(tmp_path / "out.xlsx").active.iter_rows(max_col=3)
    assert [cell.value for cell in row] == ["007", "1234567890123456", "=1+1"]
    assert {cell.data_type for cell in (*header, *row)} == {"s"}


async def test_a_table_shows_the_versions_of_a_template_only_if_they_differ(tmp_path):
    sheet = Sheet(["id"], {2: ["a"], 3: ["b"]})
    out = tmp_path / "out.csv"
    for versions, last_column in (((1, 1), ["job_id"]), ((1, 2), ["template_version", "1", "2"])):
        used = [{"template_name": "t", "template_version": each} for each in versions]
        await write_results(
            out, sheet, {2: completed("x") | used[0], 3: completed("y") | used[1]}, None
        )
        rows = csv.reader(out.read_text("utf-8-sig").splitlines())
        assert [row[-1] for row in rows][: len(last_column)] == last_column
