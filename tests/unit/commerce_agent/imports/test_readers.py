"""CSV and workbooks with the flaws that real files have."""

import io
import zipfile
from datetime import date

import pytest

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.options import BadImportOption
from tests.support.commerce.import_files import a_workbook, products

HEADER = ["sku", "nama", "harga", "stok"]


@pytest.mark.parametrize("row", ["A,Madu,95,000,6", "A,Madu,12,500,", "A,Madu,95,000", "A,a,b,1,2"])
def test_a_separator_inside_a_value_is_a_fault(row):
    parsed = products(f"sku,nama,harga,stok\n{row}\nB,Jahe,12000,14\n")
    assert (parsed.faults, parsed.values("sku")) == ([(2, "malformed_row")], ["B"])


@pytest.mark.parametrize("last", ["Keju", '"Keju, susu"', 'Loyang 8"'])
def test_a_quote_that_is_not_closed_costs_its_own_row_only(last):
    parsed = products(
        f'sku,nama,harga,deskripsi\nA,Sus,7000,"Isi vla\nB,Lumpur,5000,Kismis\nC,Kue,3000,{last}\n'
    )
    assert (parsed.faults, parsed.values("sku")) == ([(2, "malformed_row")], ["B", "C"])


def test_a_file_cut_off_inside_a_quote():
    assert products('sku,nama,harga\nA,Sus,"7.0').faults == [(2, "malformed_row")]


def test_a_cell_may_have_line_breaks_and_separators():
    parsed = products('sku,deskripsi,harga\nA,"satu, dua \n tiga, 4\n```",5000\n')
    assert parsed.values("description") == ["satu, dua \n tiga, 4\n```"]


def test_a_code_fence_padding_and_a_full_stop_do_not_count():
    parsed = products("```csv\nsku,nama,aktif\nA,Teh\0,Ya.\n```\n")
    assert parsed.values("sku", "name", "on_sale") == [("A", "Teh", True)]


def test_the_padding_of_a_fixed_width_export_is_dropped():
    assert products("sku,nama\nA,Teh\0\0\0\0\nB,Kopi\0\0\0\n").values("name") == ["Teh", "Kopi"]


def test_a_guessed_encoding_is_reported_with_the_first_line_that_it_changes():
    parsed = products("sku,nama\nA,Teh\nB,Café\nC,Crêpe\n".encode("cp1252"))
    assert "line 3: 'B,Café'" in parsed.report.warnings[0].detail


@pytest.mark.parametrize(
    ("data", "cause"),
    [
        (bytes(range(256)), "not text"),
        ("sku,nama\nA,Teh".encode("utf-16")[:-1], "damaged"),
        ("sku,nama\nA,Café\n".encode() + "B,Crêpe\n".encode("cp1252"), "line 3"),
    ],
)
def test_a_binary_or_damaged_file_is_refused_with_the_cause(data, cause):
    with pytest.raises(UnreadableFile, match=cause):
        products(data)


@pytest.mark.parametrize(
    ("encoding", "name"),
    [
        ("cp1252", "CAFÉ’S crème"),
        ("cp1252", "Açaí"),
        ("cp1252", "Kue ½ kg"),
        ("cp1252", "Loyang 20×20"),
        ("cp1252", "Kopi – susu"),
        ("utf-16-le", "Café"),
        ("utf-32", "Café"),
        ("cp1251", "Чай чёрный с лимоном и мятой"),
        ("gb18030", "我们的茉莉花茶是中国最好的产品"),
    ],
)
def test_encodings(encoding, name):
    assert products(f"sku,nama\nA,{name}\n".encode(encoding)).values("name") == [name]


def test_the_callers_encoding_wins():
    data = "sku,nama\nA,Café\n".encode("mac-roman")
    assert products(data, encoding="mac-roman").values("name") == ["Café"]
    with pytest.raises(BadImportOption):
        products(data, encoding="utf-8")
    assert products("sku,nama\nA,Teh" + "\0" * 30, encoding="utf-8").values("name") == ["Teh"]


@pytest.mark.parametrize(
    ("data", "said"), [(b"%PDF-1.7", "PDF"), (b"<html><table>", "HTML"), (b'[{"sku": 1}]', "JSON")]
)
def test_other_formats_are_named(data, said):
    with pytest.raises(UnreadableFile, match=said):
        products(data)


def replaced(book, path, old, new):
    file = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(book)) as source, zipfile.ZipFile(file, "w") as copy:
        assert old in source.read(path)
        for name in source.namelist():
            part = source.read(name)
            copy.writestr(name, part.replace(old, new) if name == path else part)
    return file.getvalue()


@pytest.mark.parametrize(
    ("path", "old", "new"),
    [
        ("xl/worksheets/sheet1.xml", b"<selection", b'<pane activePane="bottom_left"/><selection'),
        ("xl/styles.xml", b"</fills>", b"<fill/></fills>"),
        ("xl/worksheets/sheet1.xml", b"<v>16500</v>", b"<f>1</f><v>16500.000000000004</v>"),
    ],
)
def test_flaws_that_leave_the_cells_whole(path, old, new):
    book = replaced(a_workbook(Menu=[HEADER, ["A", "Teh", 16500, 3]]), path, old, new)
    assert products(book).values("sku", "price") == [("A", 16_500)]


@pytest.mark.parametrize(
    "row",
    [
        ["A", "Teh", 5000, "#REF!"],
        ["A", "Teh", 5000, "=1+1"],
        [date(2026, 1, 2), "Teh", 5000, 1],
        [12345678901234567, "Teh", 5000, 1],
    ],
)
def test_a_value_that_excel_has_lost_is_a_fault(row):
    assert products(a_workbook(Menu=[HEADER, row])).faults == [(2, "bad_cell")]


def test_an_offset_table_with_merged_cells_and_leading_zeros():
    def edit(book):
        book["Menu"].merge_cells("C3:C4")
        book["Menu"]["B3"].number_format = "0000"

    rows = [[], [None, *HEADER], [None, 7, "Teh", 5000, 1], [None, 8, None, 6000, 2]]
    parsed = products(a_workbook(edit, Menu=rows))
    assert parsed.values("sku", "name") == [("0007", "Teh"), ("8", "Teh")]
    assert [row.number for row in parsed.rows] == [3, 4]


def test_an_opendocument_spreadsheet():
    text = '<table:table-cell office:value-type="string"><text:p>{}</text:p></table:table-cell>'
    price = '<table:table-cell office:value-type="float" office:value="5000"/>'
    rows = (text.format("sku") + text.format("harga"), text.format("A") + price)
    table = "".join(f"<table:table-row>{row}</table:table-row>" for row in rows)
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest:manifest/>")
        archive.writestr("content.xml", f'<table:table table:name="Menu">{table}</table:table>')
    assert products(file.getvalue()).values("sku", "price") == [("A", 5000)]


def test_an_encoding_whose_name_is_not_ascii_is_refused():
    with pytest.raises(BadImportOption, match="not in the encoding"):
        products("nama,harga\nTeh,4000", encoding="ütf-8")
