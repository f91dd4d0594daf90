"""The options that name a schema, files and model settings."""

import pytest

from ai_platform.errors import CommandFailed
from ai_platform.jobs.job_fields import model_options, with_files


def test_only_given_options_are_sent(tmp_path):
    schema = tmp_path / "s.json"
    schema.write_text('{"type": "object"}', encoding="utf-8-sig")
    fields = model_options(schema, None, 0, None)
    assert fields.pop("response_format")["json_schema"]["schema"] == {"type": "object"}
    assert fields == {"temperature": 0}


@pytest.mark.parametrize(
    ("content", "words"),
    [
        ("{", "not valid JSON"),
        ('{"maximum": NaN}', "not valid JSON"),
        ("[]", "not a JSON schema"),
        ('{"name": "a", "schema": {}}', "only the schema"),
    ],
)
def test_a_file_that_is_no_schema_is_refused(tmp_path, content, words):
    schema = tmp_path / "s.json"
    schema.write_text(content)
    with pytest.raises(CommandFailed, match=words):
        model_options(schema, None, None, None)


@pytest.mark.parametrize(
    ("fields", "template"),
    [
        ({}, "default-assistant"),
        ({"template_name": "own"}, "own"),
        ({"template_name": "own", "pipeline": "multi"}, None),
    ],
)
def test_files_and_the_prompt_are_one_message(tmp_path, fields, template):
    (tmp_path / "photo").write_bytes(b"\xff\xd8\xff")
    (tmp_path / "a.pdf").write_bytes(b"%PDF-1")

    job = with_files({"prompt": "Read", **fields}, [tmp_path / "photo", tmp_path / "a.pdf"])

    pdf = {"filename": "a.pdf", "file_data": "data:application/pdf;base64,JVBERi0x"}
    assert job["messages"][0]["content"] == [
        {"type": "text", "text": "Read"},
        {"type": "image_url", "image_url": {"url": "data:image/jpeg;base64,/9j/"}},
        {"type": "file", "file": pdf},
    ]
    assert (job.get("prompt"), job.get("template_name")) == (None, template)


@pytest.mark.parametrize(("size", "words"), [(1, "is not a PDF"), (16_000_001, "larger than 16")])
def test_a_file_that_cannot_be_sent_is_refused(tmp_path, size, words):
    (tmp_path / "a.png").write_bytes(b"a" * size)
    with pytest.raises(CommandFailed, match=words):
        with_files({"prompt": "Read"}, [tmp_path / "a.png"])
