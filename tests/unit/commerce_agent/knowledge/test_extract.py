"""Text is extracted from documents, or the reason is named."""

import pytest

from commerce_agent.domain.services.knowledge.passages import MAX_PASSAGE_LENGTH, passages_of
from commerce_agent.domain.value_objects.knowledge import UnreadableDocument
from commerce_agent.infrastructure.documents.extract import extract
from tests.support.commerce.documents import a_docx, a_pdf, a_picture, paragraph, table

PAGE = """<!doctype html><html><head><meta charset="utf-8"><title>FAQ Toko</title></head><body>
<nav><a href="/">Beranda</a></nav><script>track("rahasia")</script><main><h1>Tanya jawab</h1>
<h2>Garansi</h2><p>Semua alat seduh bergaransi satu tahun sejak tanggal pembelian di café kami.</p>
<details><summary>Bisa COD?</summary><p>Bisa, khusus wilayah Cimahi dan sekitarnya.</p></details>
</main></body></html>"""


def test_a_word_file_keeps_its_headings_and_table_rows():
    file = a_docx(
        paragraph("Ongkir", "Heading1"),
        paragraph("Tarif &lt;b&gt; per kota:"),
        table(("Bandung", "Rp10.000"), ("Cimahi", "Rp15.000")),
    )
    lines = [line for line in extract(file).text.splitlines() if line]
    assert lines == ["# Ongkir", "Tarif <b> per kota:", "Bandung | Rp10.000", "Cimahi | Rp15.000"]


@pytest.mark.parametrize("password", [None, ""])
def test_every_page_of_a_pdf_is_read_even_if_copying_is_restricted(password):
    file = a_pdf("Retur dalam 7 hari.", "Garansi 1 tahun.", password=password)
    assert extract(file).text == "Retur dalam 7 hari.\n\nGaransi 1 tahun."


def test_a_web_page_gives_its_title_and_content_without_scripts():
    document = extract(PAGE.encode())
    assert document.title == "FAQ Toko"
    assert all(each in document.text for each in ("café kami", "Bisa COD?", "wilayah Cimahi"))
    assert "rahasia" not in document.text


def test_the_collapsed_answers_of_an_faq_are_read():
    page = f"""<html><body><main><p>{"Kami menjual kopi sejak lama di Bandung. " * 8}</p><h2>
    <button>Bisa dicicil?</button></h2><div style="display:none" aria-hidden="true">
    Bisa, tiga kali tanpa bunga dengan kartu kredit.</div></main></body></html>"""
    text = extract(page.encode()).text
    assert text.endswith("# Bisa dicicil?\n\nBisa, tiga kali tanpa bunga dengan kartu kredit.")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_text_is_read_in_the_encodings_of_notepad(encoding):
    assert extract("Café “Braga”\r\nbuka\x0c".encode(encoding)).text == "Café “Braga”\nbuka"


@pytest.mark.parametrize(
    ("reason", "file"),
    [
        ("scanned", lambda: a_picture("PDF")),
        ("encrypted", lambda: a_pdf("Rahasia", password="kunci")),
        ("encrypted", lambda: b"\xd0\xcf\x11\xe0" + "EncryptedPackage".encode("utf-16-le")),
        ("old_word", lambda: b"\xd0\xcf\x11\xe0\xa1\xb1"),
        ("too_long", lambda: a_pdf(*["a"] * 301)),
        ("too_long", lambda: b"kata " * 70_000),
        ("unsupported", lambda: a_picture("PNG")),
        ("unsupported", lambda: a_picture("JPEG")),
        ("unsupported", lambda: b"PK\x03\x04 xl/workbook.xml"),
        ("empty", lambda: b" \n"),
        ("empty", a_docx),
        ("broken", lambda: a_docx(paragraph("Halo"))[:-30]),
        ("too_complex", lambda: a_docx(" " * 26_000_000)),
        ("too_complex", lambda: b"<div>" * 3000 + b"akhir"),
        ("page_empty", lambda: b"<div id=root>Memuat...</div><script src=a.js></script>"),
    ],
)
def test_an_unreadable_file_names_its_reason(reason, file):
    with pytest.raises(UnreadableDocument) as raised:
        extract(file())
    assert raised.value.reason == reason


def test_a_pasted_faq_is_split_at_its_questions():
    passages = passages_of("FAQ", "Ada wifi?\nAda.\n\nQ: Parkir\nA: Di samping.")
    assert [each.text for each in passages] == ["Ada wifi?\nAda.", "Q: Parkir\nA: Di samping."]


def test_a_long_section_loses_nothing_and_repeats_its_heading():
    body = " ".join(f"Kalimat nomor {n}." for n in range(200)) + " " + "x" * 2000
    passages = [each.text for each in passages_of("Syarat", f"# Retur\n{body}")]
    assert all(
        each.startswith("Retur\n") and len(each) <= MAX_PASSAGE_LENGTH + 1 for each in passages
    )
    assert "".join("".join(each.split()[1:]) for each in passages) == body.replace(" ", "")
