"""The lines that return to a recap: after an unclear answer, and after a side question."""

from typing import Final

PLAIN_YES_LINES: Final = {
    "id": "Jadi pesan persis seperti di atas? Balas *YA* untuk memesan.",
    "en": "Shall I order exactly what is above? Reply *YES* to order.",
}
GO_ON_LINES: Final = {
    "id": "Ringkasan pesanannya belum berubah. Lanjut pesan?",
    "en": "Your order summary is unchanged. Shall I place the order?",
}
