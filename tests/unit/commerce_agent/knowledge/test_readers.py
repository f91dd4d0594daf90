"""Every format keeps its tables and its visible text, and leaves out what is struck out."""

import io
from datetime import date, datetime, time

import pytest
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.styles import Font
from pypdf import PdfWriter
from pypdf.annotations import Link

from commerce_agent.domain.entities.knowledge import valid_text
from commerce_agent.domain.services.knowledge.passages import MAX_PASSAGE_LENGTH, passages_of
from commerce_agent.infrastructure.documents.cell_formats import format_cell
from commerce_agent.infrastructure.documents.extract import extract
from tests.support.commerce.documents import (
    a_docx,
    a_pdf,
    a_picture,
    a_workbook,
    at,
    paragraph,
    stroke,
    table,
)

HEADER = ["Kota", "Hemat", "Kilat"]
RATES = [[f"Kota{n}", "" if n % 3 else f"{n}.000", f"{n}.500"] for n in range(10, 110)]


def read(file):
    document = extract(file.encode() if isinstance(file, str) else file)
    return [line for line in document.text.splitlines() if line], list(document.warnings)


def passages(text):
    return [each.text for each in passages_of("", text)]


def by_column(rows, top=780):
    cells = [(x, top - 18 * n, row[x]) for x in range(3) for n, row in enumerate(rows) if row[x]]
    return [at(60 + 150 * x, y, text) for x, y, text in cells]


def joined(separator, rows, *, line="{}"):
    return "\n".join(line.format(separator.join(row)) for row in rows)


def run(text, properties=""):
    return f"<w:r><w:rPr>{properties}</w:rPr><w:t>{text}</w:t></w:r>"


def cell(text, properties=""):
    return f"<w:tc><w:tcPr>{properties}</w:tcPr>{paragraph(text)}</w:tc>"


LONG_TABLES = {
    "html": lambda rows: f"<table>{joined('<td>', rows, line='<tr><td>{}')}</table>".encode(),
    "docx": lambda rows: a_docx(table(*rows)),
    "xlsx": a_workbook,
    "csv": lambda rows: joined(",", rows).encode(),
    "csv with semicolons": lambda rows: joined(";", rows).encode("utf-16"),
    "tabs": lambda rows: joined("\t", rows).encode(),
    "pdf": lambda rows: a_pdf(
        *(
            [*by_column(rows[n : n + 10]), at(60, 40, f"Hal {n // 10 + 1}")]
            for n in range(0, 101, 10)
        )
    ),
    "pdf with its header on each page": lambda rows: a_pdf(
        *(by_column([rows[0], *rows[n : n + 35]]) for n in (1, 36, 71))
    ),
}


@pytest.mark.parametrize("form", LONG_TABLES)
def test_every_passage_of_a_table_has_its_header_and_whole_rows(form):
    parts = passages(extract(LONG_TABLES[form]([HEADER, *RATES])).text)
    tables = [[line for line in each.splitlines() if "|" in line] for each in parts if "|" in each]
    assert len(tables) > 2
    assert {each[0] for each in tables} == {"Kota | Hemat | Kilat"}
    assert [row for each in tables for row in each[1:]] == [
        " | ".join(text or "-" for text in row) for row in RATES
    ]
    assert max(map(len, parts)) <= MAX_PASSAGE_LENGTH + 1


def test_a_markdown_table_repeats_its_heading_caption_and_group():
    top = "Ongkir\nPer kilo:\n| Kota | Hemat | Kilat |\n|---|---|---|\n| JAWA | | |\n"
    parts = passages(f"# {top}{joined(' | ', RATES, line='| {} |')}")
    assert len(parts) > 2
    assert all(each.startswith(top) for each in parts)


def test_a_long_row_and_a_row_that_asks_stay_in_their_table():
    text = f"# | Tanya\n1 | Bisa COD?\n2 | {'Bisa. ' * 300}Ya"
    assert passages(text) == ["# | Tanya\n1 | Bisa COD?", f"# | Tanya\n2 | {'Bisa. ' * 300}Ya"]


@pytest.mark.parametrize(
    ("pasted", "stored"),
    [
        ("A\tB\tC\nS\t\t9.000\nL\t8.000", "A | B | C\nS | - | 9.000\nL | 8.000 | -"),
        ('A\tB\n"dua\nbaris"\t9.000\n\nL\t8.000', "A | B\ndua baris | 9.000\nL | 8.000"),
        ("Soto\t\t14.000\nSate kelinci\t21.000", "Soto | 14.000\nSate kelinci | 21.000"),
        ("1.\tPesan\n2.\tBayar\n\tSelesai", "1. Pesan\n2. Bayar\n Selesai"),
    ],
)
def test_pasted_tabs_become_columns_unless_they_indent(pasted, stored):
    assert valid_text(pasted) == stored == valid_text(stored)


@pytest.mark.parametrize(
    "text",
    [
        "Halo, kak\nKami buka, jam 8\nTutup, jam 5",
        "Soto Rp14,000\nRawon Rp27,000",
        "Beras 1,5 kg\nGula 2,5 kg",
        "Sampai ~3 hari, berat ~2 kg, usia 3~5 tahun, lihat https://toko.example/~ani/~b",
    ],
)
def test_commas_and_tildes_in_prose_are_left_alone(text):
    assert read(text) == (text.splitlines(), [])


def test_stacked_tables_and_a_header_of_two_rows():
    csv = "Daftar harga;;\nBarang;Harga;\n;Ecer;Grosir\nKaos;50.000;45.000\n;;\nOngkir;;\n"
    assert read(f"{csv}Kota;Hemat;Kilat\nSolo;9.000;15.000")[0] == [
        "Daftar harga",
        "Barang | Harga Ecer | Harga Grosir",
        "Kaos | 50.000 | 45.000",
        "Ongkir",
        "Kota | Hemat | Kilat",
        "Solo | 9.000 | 15.000",
    ]


def test_size_charts_below_each_other_keep_their_own_headers():
    pasted = "Ukuran\tDada\nM\t96\n\nCelana\nUkuran\tPinggang\nM\t74"
    assert valid_text(pasted) == "Ukuran | Dada\nM | 96\n\nCelana\nUkuran | Pinggang\nM | 74"


def test_csv_with_comment_lines_and_names_of_column_groups():
    csv = "# Diekspor hari ini\n,Dealer,,Ecer,\nModel,S,M,S,M\nKaos,40000,45000,50000,55000"
    assert read(csv)[0][1] == "Model | Dealer S | Dealer M | Ecer S | Ecer M"


def test_html_cells_that_span_or_hold_a_table():
    page = """<table><caption>Tarif</caption>
    <tr><th rowspan=2>Pulau<th colspan=2>Ongkir<tr><th>Hemat<th>Kilat
    <tr><td rowspan=2>Jawa<td colspan=2>9.000<tr><td><td>12.000
    <tr><td>Bali<td><table><tr><td>1 kg<td>15.000<tr><td>2 kg<td>28.000</table><td>30.000</table>"""
    assert read(f"<table><tr><td>Menu<td>{page}</table>")[0] == [
        "Menu",
        "Tarif",
        "Pulau | Ongkir Hemat | Ongkir Kilat",
        "Jawa | 9.000 | 9.000",
        "Jawa | - | 12.000",
        "Bali | 1 kg, 15.000; 2 kg, 28.000 | 30.000",
    ]


@pytest.mark.parametrize(
    "old",
    [
        "<s>65.000</s>",
        "<del><b>65.000</b></del>",
        "<strike>65.000</strike>",
        "<span style='color:red;TEXT-DECORATION: underline line-through'>65.000</span>",
        "<span class='text-decoration-line-through'>65.000</span>",
        "<i>65.000</i><style>/**/ @media all{a::before, p > i {text-decoration:line-through}}",
    ],
)
def test_struck_html_is_left_out(old):
    assert read(f"<p>Bolu 52.000 {old}") == (["Bolu 52.000"], ["struck_text"])


@pytest.mark.parametrize("old", ["~~Rp65.000~~", "~Rp65.000~", "<del>Rp65.000</del>"])
def test_struck_text_is_left_out_of_files_and_typed_entries(old):
    assert read(f"Bolu {old} Rp52.000") == (["Bolu Rp52.000"], ["struck_text"])
    assert passages(f"Bolu {old} Rp52.000") == ["Bolu Rp52.000"]


def test_a_page_loses_only_its_navigation():
    page = f"""<nav><a href=/>Beranda</a><a href=tel:0811222>Telepon</a></nav>
    <div><div><h3>Rp45.000</h3><h5>Ringan</h5></div><div><h5>Besar</h5><h3>Rp185.000</h3></div></div>
    {"<div>" * 300}<span>Velg</span><span>Rp<b>30</b>.000</span>{"</div>" * 300}<img src=menu.png>
    <footer>Buka 08.00. <a href="https://toko.example/daftar">Daftar</a>.</footer>"""
    assert passages(extract(page.encode()).text) == [
        "Telepon (0811222)",
        "Ringan\nRp45.000",
        "Besar\nRp185.000\nVelg Rp30.000\nBuka 08.00. Daftar (https://toko.example/daftar).",
    ]
    assert read(page)[1] == ["pictures"]


def test_a_page_whose_list_a_script_fills_warns():
    page = f"<p>{'Kami menjual batik. ' * 9}<div id=harga></div><script>fill('#harga')</script>"
    assert read(page)[1] == ["needs_script"]


def test_word_cells_that_are_merged_or_skipped():
    rows = (
        cell("Pulau") + cell("Hemat") + cell("Kilat"),
        cell("Jawa", '<w:vMerge w:val="restart"/>') + cell("9.000", '<w:gridSpan w:val="2"/>'),
        cell("", "<w:vMerge/>") + cell("") + cell("12.000"),
        '<w:trPr><w:gridBefore w:val="2"/></w:trPr>' + cell("15.000"),
        "<w:trPr><w:del/></w:trPr>" + cell("Bali") + cell("1.000"),
    )
    file = a_docx(f"<w:tbl>{''.join(f'<w:tr>{row}</w:tr>' for row in rows)}</w:tbl>")
    assert read(file)[0][1:] == ["Jawa | 9.000 | 9.000", "Jawa | - | 12.000", "- | - | 15.000"]


def test_word_text_that_is_struck_deleted_or_hidden():
    styles = """<w:style w:styleId="Lama"><w:rPr><w:strike/></w:rPr></w:style>
    <w:style w:styleId="Promo"><w:basedOn w:val="Lama"/></w:style>"""
    runs = (
        run("1", "<w:strike/>") + run("2", "<w:dstrike/>") + run("3", "<w:vanish/>"),
        run("4", '<w:rStyle w:val="Promo"/>') + f"<w:del>{run('5')}</w:del>",
        f"<w:ins>{run('Baru')}</w:ins>",
        '<w:pPr><w:pStyle w:val="Promo"/></w:pPr>' + run("6") + run("Sah", '<w:strike w:val="0"/>'),
    )
    file = a_docx(*(f"<w:p>{each}</w:p>" for each in runs), styles=styles)
    assert read(file) == (["Baru", "Sah"], ["struck_text"])


def test_word_margins_text_boxes_notes_and_links():
    box = f"<w:txbxContent>{paragraph('Diskon 10%')}</w:txbxContent>"
    file = a_docx(
        f'<w:p>{run("Gratis")}<w:r><w:footnoteReference w:id="2"/></w:r></w:p>',
        f'<w:p><w:hyperlink w:id="a">{run("Daftar")}</w:hyperlink></w:p>',
        '<w:p><w:r><w:instrText>HYPERLINK "https://b.example"</w:instrText></w:r>',
        f'{run("Katalog")}<w:r><w:fldChar w:fldCharType="end"/></w:r></w:p>',
        f"<w:p><w:r><w:AlternateContent><w:Choice>{box}</w:Choice><w:Fallback>{box}</w:Fallback>",
        "</w:AlternateContent><w:blip/></w:r></w:p>",
        links={"a": "https://a.example"},
        header1=paragraph("Toko Ani"),
        footer1=paragraph("Minimal 35 kotak"),
        footnotes=f'<w:footnote w:id="2">{paragraph("Hanya Solo")}</w:footnote>',
    )
    lines, warnings = read(file)
    assert lines[:3] == ["Minimal 35 kotak", "Toko Ani", "Gratis (Hanya Solo)"]
    assert lines[3:] == ["Daftar (https://a.example)", "Katalog (https://b.example)", "Diskon 10%"]
    assert warnings == ["pictures"]


def test_a_workbook_gives_only_what_its_owner_sees():
    def arrange(sheet):
        sheet.merge_cells("A2:A3")
        sheet.column_dimensions.group("B", "C", hidden=True)
        sheet.row_dimensions[4].hidden = True
        sheet["D2"].font = Font(strike=True)
        sheet["D3"] = CellRichText(TextBlock(InlineFont(strike=True), "80rb "), "70rb")
        sheet.parent.create_sheet("Modal").append(["rahasia"])
        sheet.parent["Modal"].sheet_state = "hidden"
        sheet.parent.create_sheet("Syarat").append(["Retur 7 hari"])

    rows = [
        ["Barang", "Modal", "Laba", "Harga", "Stok"],
        ["Kaos", 1, 2, 60000, 5],
        [None, 1, 2, None, "=1+1"],
        ["Lama", 1, 2, 3, 4],
    ]
    lines, warnings = read(a_workbook(rows, arrange))
    assert lines[:4] == ["# Harga", "Barang | Harga | Stok", "Kaos | - | 5", "Kaos | 70rb | -"]
    assert lines[4:] == ["# Syarat", "Retur 7 hari"]
    assert warnings == ["failed_formulas", "hidden_cells", "struck_text"]


@pytest.mark.parametrize(
    ("value", "number_format", "shown"),
    [
        (135000, "General", "135000"),
        (0.1 + 0.2, "General", "0,3"),
        (134998.5, '"Rp"#,##0', "Rp134.999"),
        (135000, '_-[$Rp-421]* #,##0.00_-;\\-[$Rp-421]* #,##0.00_-;_-* "-"??_-', "Rp135.000,00"),
        (0, '#,##0;(#,##0);"-"??', "-"),
        (-500, "#,##0;[Red](#,##0)", "(500)"),
        (135000, '#,##0,"rb"', "135rb"),
        (0.125, "0.0%", "12,5%"),
        (2, '0\\ "hari"', "2 hari"),
        (81234567890, "0000-0000-0000", "0812-3456-7890"),
        (7, "000", "007"),
        (7, ";;;", ""),
        (date(2026, 8, 2), "mm-dd-yy", "2 Agustus 2026"),
        (datetime.fromisoformat("2026-08-02 14:05"), "dd/mm/yyyy hh:mm", "02/08/2026 14:05"),
        (date(2026, 8, 2), "[$-421]dddd, d mmmm yyyy;@", "Minggu, 2 Agustus 2026"),
        (time(8, 30), "h:mm", "8:30"),
    ],
)
def test_numbers_and_dates_are_written_as_they_are_shown(value, number_format, shown):
    assert format_cell(value, number_format, "id") == shown


def test_numbers_follow_the_shops_locale():
    assert format_cell(1250.5, "$#,##0.00", "en") == "$1,250.50"


def test_a_ruled_pdf_table_with_merged_and_wrapped_cells():
    rules = [stroke(x, 700, x, 790) for x in (50, 150, 250)]
    rules += [stroke(x, y, 250, y) for x, y in ((50, 790), (50, 770), (150, 735), (50, 700))]
    texts = [at(55, 775, "Pulau"), at(155, 775, "Ongkir"), at(55, 731, "Jawa")]
    texts += [at(155, 755, "Hemat"), at(155, 741, "9.000"), at(155, 715, "Kilat 12.000")]
    lines, _ = read(a_pdf(rules + texts))
    assert lines == ["Pulau | Ongkir", "Jawa | Hemat 9.000", "Jawa | Kilat 12.000"]


def test_a_pdf_from_excel_joins_the_currency_to_its_amount():
    page = [at(60, 780, "Barang"), at(200, 780, "Harga"), at(60, 762, "Gamis")]
    page += [at(270, 762, "465.000,00"), at(200, 762, "Rp")]
    assert read(a_pdf(page))[0] == ["Barang | Harga", "Gamis | Rp 465.000,00"]


def test_two_columns_of_prose_are_read_after_each_other():
    left = [
        "Barang dapat ditukar dalam",
        "tujuh hari sejak diterima jika",
        "label masih terpasang.",
    ]
    right = ["Pesanan dikirim setiap hari", "kerja sebelum pukul tiga", "sore dari gudang kami."]
    page = [
        at(x, 780 - 14 * n, side[n]) for n in range(3) for x, side in ((50, left), (300, right))
    ]
    assert read(a_pdf([at(50, 810, "Syarat", 20), *page])) == (["# Syarat", *left, *right], [])


def test_a_line_through_pdf_text_strikes_it_and_one_below_does_not():
    page = [at(50, 780, "Bolu"), at(80, 780, "65.000"), at(120, 780, "52.000")]
    page += [stroke(80, 783.5, 117, 783.5), stroke(120, 778.5, 157, 778.5)]
    lines, warnings = read(a_pdf(page))
    assert (lines, warnings) == (["Bolu 52.000"], ["struck_text"])


def test_a_pdf_keeps_its_links_and_warns_of_a_scanned_page():
    writer = PdfWriter(clone_from=io.BytesIO(a_pdf("Isi formulir pendaftaran di sini")))
    writer.add_annotation(0, Link(rect=(170, 795, 230, 815), url="https://toko.example/daftar"))
    writer.append(io.BytesIO(a_picture("PDF")))
    writer.write(file := io.BytesIO())
    assert read(file.getvalue()) == (
        ["Isi formulir pendaftaran di sini (https://toko.example/daftar)"],
        ["scanned_pages"],
    )


@pytest.mark.parametrize(
    ("price", "mark", "shown"),
    [("Rp50.000", "1", "Rp50.000^1"), ("$12", "99", "$12^99"), ("Rp25", ".000", "Rp25.000")],
)
def test_a_superscript_does_not_change_a_price(price, mark, shown):
    word = run(price) + run(mark, '<w:vertAlign w:val="superscript"/>')
    for file in (
        f"<html><p>{price}<sup>{mark}</sup>",
        a_docx(f"<w:p>{word}</w:p>"),
        a_pdf([f"BT /F1 12 Tf 50 780 Td ({price}) Tj /F1 8 Tf 5 Ts ({mark}) Tj ET"]),
    ):
        assert read(file) == ([shown], [])


def test_combining_strokes_strike_text_out_in_any_format():
    text = "Bolu " + "".join(f"{each}\u0336" for each in "Rp90.000") + " Rp60.000"
    assert passages(text) == ["Bolu Rp60.000"]
    for file in (text, f"<html><p>{text}", a_docx(paragraph(text))):
        assert read(file) == (["Bolu Rp60.000"], ["struck_text"])


def test_a_name_and_a_date_above_a_narrow_table_are_not_its_header():
    parts = passages(extract(a_workbook([["Toko Sekar", None, "Jan 2027"], HEADER, *RATES])).text)
    assert all("Toko Sekar Jan 2027\nKota | Hemat | Kilat\n" in each for each in parts)


def test_a_hidden_label_is_left_out_and_folded_text_is_read():
    page = '<html><p>Bros <span style="display: none">Habis</span><div hidden>Bisa tukar</div>'
    assert read(page)[0] == ["Bros", "Bisa tukar"]


def test_a_wrapped_pdf_cell_that_starts_above_its_row_stays_in_it():
    page = [at(60, 780, "Ukuran"), at(200, 780, "Catatan"), at(400, 780, "Harga")]
    page += [at(200, 763, "dada 88"), at(200, 750, "panjang 99"), at(200, 737, "lengan 55")]
    page += [at(60, 750, "S"), at(400, 750, "90.000"), at(60, 720, "M"), at(400, 720, "95.000")]
    assert read(a_pdf(page))[0] == [
        "Ukuran | Catatan | Harga",
        "S | dada 88 panjang 99 lengan 55 | 90.000",
        "M | - | 95.000",
    ]
