"""The line that asks for a plain yes after an unclear answer to a recap."""

from typing import Final

PLAIN_YES_LINES: Final = {
    "id": "Jadi pesan persis seperti di atas? Balas *YA* atau *{code}* untuk memesan.",
    "en": "Shall I order exactly what is above? Reply *YES* or *{code}* to order.",
}
