"""Detecting a file's type from its bytes."""

import io
import zipfile

import pytest

from shared.media.kinds import file_type, is_private, kind_of


def an_archive(*names: str) -> bytes:
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for name in names:
            archive.writestr(name, "x")
    return file.getvalue()


WORD = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
TYPES = {
    "photo": (b"\xff\xd8\xff\xe0 a photo", "image/jpeg", "image"),
    "sticker": (b"RIFF\0\0\0\0WEBPVP8 ", "image/webp", "image"),
    "voice": (b"OggS\0\x02 opus", "audio/ogg", "voice"),
    "song": (b"ID3\x04\0", "audio/mpeg", "voice"),
    "recording": (b"RIFF\0\0\0\0WAVEfmt ", "audio/wav", "voice"),
    "iPhone's": (b"\0\0\0\x1cftypM4A \0", "audio/mp4", "voice"),
    "film": (b"\0\0\0\x18ftypmp42\0", "video/mp4", "video"),
    "iPhone's video": (b"\0\0\0\x14ftypqt  \0", "video/quicktime", "video"),
    "iPhone's photo": (b"\0\0\0\x18ftypheic\0", "image/heic", "document"),
    "web photo": (b"\0\0\0\x1cftypavif\0", "image/avif", "document"),
    "invoice": (b"%PDF-1.7\n\xe2\xe3", "application/pdf", "document"),
    "letter": (an_archive("[Content_Types].xml", "word/document.xml"), WORD, "document"),
    "list": (b"nama;jumlah\nKopi;2\n", "text/plain", "document"),
    "a page is text": (b"<script>alert(1)</script>", "text/plain", "document"),
    "so is a drawing": (b"<svg onload=alert(1)>", "text/plain", "document"),
}
REFUSED = {
    "nothing": b"",
    "blank": b" \n",
    "program": b"MZ\x90\0\x03",
    "another": b"\x7fELF\x02\x01",
    "raw photo": b"\0\0\0\x18ftypcrx \0\0\0\1crx isom",
    "archive": an_archive("a.txt"),
    "package": an_archive("AndroidManifest.xml", "classes.dex"),
    "bytes": bytes(range(256)),
}


@pytest.mark.parametrize("called", TYPES)
def test_a_file_is_what_its_bytes_say(called: str) -> None:
    data, mimetype, kind = TYPES[called]
    assert file_type(data) == mimetype
    assert kind_of(mimetype) == kind


@pytest.mark.parametrize("called", REFUSED)
def test_executables_and_containers_are_refused(called: str) -> None:
    assert file_type(REFUSED[called]) is None


@pytest.mark.parametrize(
    "path", ["t/chats/a.jpg", "t/./chats/a.jpg", "t/x/../chats/a.jpg", "t/Chats/a.jpg"]
)
def test_files_of_chats_are_known_by_their_path(path: str) -> None:
    assert is_private(path)
    assert not is_private("t/3fa8.jpg")
