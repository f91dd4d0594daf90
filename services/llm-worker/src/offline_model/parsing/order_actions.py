"""Parsing of actions on a whole order: check out, pay, cancel, track."""

import re
from enum import StrEnum
from typing import Final

from offline_model.parsing.items import read_items


class OrderAction(StrEnum):
    """An action on, or a question about, a whole order."""

    CANCEL = "cancel"
    REORDER = "reorder"
    """Repeat the last order."""
    PAID = "paid"
    """The customer claims to have paid."""
    PAY = "pay"
    CHECK_OUT = "check_out"
    """Finish the order and show the total."""
    BASKET = "basket"
    STATUS = "status"
    ARRIVAL = "arrival"
    """Ask for the arrival time of an existing or a possible order."""
    FREE_SHIPPING = "free_shipping"
    ORDERS = "orders"
    OTHERS = "others"
    """Ask about another customer's order."""


_TAIL: Final = (
    r"(?: (?:ya|kak|dong|deh|saja|dulu|nih|sih|lah|please|thanks|makasih|kok|tolong|min|sekarang"
    r"|now"
    r"|untuk|hari ini|yang|tadi|saya|my|the|it|this|semua|everything|belum|sudah|oke|ok|lagi))*"
)
_ORDER: Final = (
    r"(?:pesanan|order|orderan|paket|belanjaan|keranjang|pembelian|basket|cart|purchase)"
)
_OTHERS: Final = (
    r"(?<!untuk )(?:dia|mereka|(?:pelanggan|orang|customer|pembeli) lain|tetangga|temannya"
    r"|(?:teman|tetangga|suami|istri|pacar|bos|adik|kakak|mama|papa|saudara)(?:ku| saya)"
    r"|someone else|he|she|they"
    r"|my (?:friend|husband|wife|neighbou?r|boss|mother|father|brother|sister))"
)
_FREE: Final = (
    r"(?:gratis|free|bebas|tanpa|tidak (?:kena|bayar|pakai))(?: biaya)?"
    r" (?:ongkir|ongkos kirim|kirim)"
)
_ACTIONS: Final = tuple(
    (action, re.compile("|".join(rf"(?<!\S)(?:{each}){_TAIL}(?!\S)" for each in phrases)))
    for action, phrases in (
        (
            OrderAction.OTHERS,
            (
                rf"{_OTHERS}(?: \S+){{0,3}}? (?:pesan|order|beli|ambil) (?:apa|berapa|yang mana)"
                r"(?: saja)?",
                rf"(?:pesanan|order|alamat|belanjaan)(?:nya)? {_OTHERS}(?: \S+){{0,4}}",
                rf"(?:what|where) (?:did|has|have|does) {_OTHERS}(?: \S+){{1,4}}"
                r"|(?:another|other|someone else's) (?:customer's|person's|people's)? ?orders?",
            ),
        ),
        (
            OrderAction.REORDER,
            (
                r"(?:pesan|order|beli|mau)(?: lagi)? (?:yang )?(?:sama|persis|kayak|seperti|kaya)"
                r"(?: \S+){0,2} (?:kemarin|tadi|biasa|sebelumnya|terakhir|minggu lalu)",
                r"^(?:(?:mau|minta|tolong|saya|pesan|order|beli|bikin|lagi|yang|ya|oke|persis) )*"
                r"(?:sama|samakan|kayak|kaya|seperti)(?: (?:persis|dengan|sama|kayak|kaya|seperti"
                rf"|yang|{_ORDER}))* (?:kemarin|tadi|barusan|biasa|sebelumnya|terakhir|pertama"
                r"|(?:minggu|bulan) lalu)",
                r"yang (?:sama|tadi|kemarin|barusan)(?: persis)? (?:lagi|ulang|sekali lagi)",
                r"(?:kalau (?:\S+ ){1,2})?(?:pesan|order|buat)(?:kan)? (?:ulang|lagi)"
                r" yang (?:sama|tadi|kemarin)(?: persis)?",
                r"pesan(?:an)? (?:yang )?(?:sama|biasa)(?: (?:lagi|kayak kemarin|seperti biasa))*",
                r"yang biasa|seperti biasa|kayak biasa|ulangi pesanan|reorder|order again"
                r"|repeat (?:my|the) (?:last )?order|same (?:order|thing)(?: as \S+ \S+| again)?"
                r"|the usual|(?:the )?same (?:again|as (?:before|last time|yesterday))",
            ),
        ),
        (
            OrderAction.CANCEL,
            (
                r"(?:batal|cancel|tidak jadi)(?! (?:ganti|tukar|ubah|tambah|kurangi|hapus))"
                rf"(?: (?:saja|semua|dulu|my|the|pesan|beli|{_ORDER}|nya"
                r"|saya|whole|entire|itu|yang tadi))*",
                rf"{_ORDER}(?: \S+)? (?:batal|cancel|tidak jadi)",
                r"forget (?:it|about it|the order)|do not want (?:it|this|the order)(?: anymore)?",
            ),
        ),
        (
            OrderAction.PAID,
            (
                r"(?:(?<!ya )sudah|barusan|baru saja|tadi|telah)(?: saya| aku| di| saja)*"
                r" (?:bayar|transfer"
                r"|lunas|lunasi)(?: \S+){0,2}",
                r"(?:bayar|transfer|pembayaran)(?: (?:saya|via \S+|nya))* (?:sudah|berhasil|sukses"
                r"|masuk|done|selesai)(?: \S+)?",
                r"bukti (?:bayar|transfer|pembayaran)|i (?:have )?(?:just )?(?:already )?paid"
                r"|(?:already|just) paid|payment (?:is )?(?:done|sent|made|went through|successful)"
                r"|(?:is it|did you (?:get|receive)) (?:paid|my payment|the payment)|paid",
            ),
        ),
        (
            OrderAction.PAY,
            (
                r"(?:minta |mana |kirim |share |resend |send )*(?:me )?(?:the )?link"
                r"(?: (?:untuk |buat )?(?:bayar|pembayaran|payment|nya|to pay))*",
                r"(?:mau|langsung|saya|lanjut|bisa|aku|oke)* ?bayar (?:sekarang|di mana|ke mana"
                r"|gimana|bagaimana|caranya)",
                r"(?:cara|bagaimana cara|gimana cara) bayar|bayar (?:bagaimana|gimana|di mana"
                r"|ke mana)",
                r"(?:mau|lanjut|langsung|saya) bayar",
                r"(?:transfer|bayar) ke (?:rekening )?mana|(?:minta |boleh )?(?:nomor "
                r"|no )?rekening"
                r"(?: mana| berapa| apa)?",
                r"(?:i want to|let me|can i|ready to|how (?:do|can) i) pay(?: now)?|payment link"
                r"|pay now|where (?:do|can|should) i pay",
            ),
        ),
        (
            OrderAction.ORDERS,
            (
                r"(?:riwayat|daftar|semua|history) (?:pesanan|order|belanja)|my orders"
                r"|order history",
            ),
        ),
        (
            OrderAction.BASKET,
            (
                r"(?:lihat |cek |isi |check |show me )*(?:isi )?(?:keranjang|my cart|my basket|cart"
                r"|basket)(?: (?:saya|apa saja|isinya))*",
                rf"(?:(?:isi|jadi) )*{_ORDER}(?:nya)?(?: saya)? (?:tadi |ada )?(?:apa saja|berapa)",
                r"(?:tadi )?(?:saya )?(?:sudah )?pesan apa (?:saja|tadi)|what (?:did i order|have i"
                r" ordered|is in my (?:cart|basket|order))",
            ),
        ),
        (
            OrderAction.FREE_SHIPPING,
            (
                r"(?:kurang|tambah|nambah|belanja|beli|butuh)(?: \S+){0,2} berapa(?: \S+){0,5}"
                rf" {_FREE}",
                rf"(?:sudah|dapat|kena|masuk|bisa)(?: \S+){{0,2}} {_FREE}(?: \S+){{0,3}}",
                rf"{_FREE}(?: \S+){{0,2}} (?:kurang|tambah) berapa(?: \S+)?",
                r"how much more(?: \S+){0,8} (?:free|no) (?:shipping|delivery)"
                r"|(?:do|does|will|is)(?: \S+){1,4} free (?:shipping|delivery)",
            ),
        ),
        (
            OrderAction.ARRIVAL,
            (
                r"^(?:kira-kira )?kapan (?:\S+ )?(?:kirim|antar|sampai|tiba|datang|jalan|siap)"
                r"(?:nya)?(?! lagi)(?: rumah)?",
                r"^(?:sampai|kirim|datang)(?:nya)? kapan",
                r"^when will it (?:arrive|come|get here|be (?:here|delivered|sent))",
            ),
        ),
        (
            OrderAction.STATUS,
            (
                rf"(?:status|cek|check|lacak|track|update)(?: \S+)? {_ORDER}(?: saya)?",
                rf"{_ORDER}(?:nya)?(?: saya| aku)?(?: \S+)? (?:sudah|sampai|di mana|mana|kapan"
                r"|bagaimana|gimana)(?: \S+){0,2}",
                r"sudah(?: \S+)? (?:kirim|antar|sampai|jalan|proses"
                r"|siap)(?: belum)?",
                rf"(?:sudah |belum )?(?:masuk|terima|diterima"
                rf"|tercatat)(?: \S+){{0,2}} {_ORDER}(?:nya)?",
                rf"{_ORDER}(?:nya)?(?: saya)? (?:sudah |belum )?(?:masuk|diterima|tercatat)",
                r"(?:nomor )?resi(?:nya)?(?: berapa| mana)?|tracking(?: number)?",
                r"where is my (?:order|package|stuff)|when will (?:it|my order)(?: \S+){1,2}"
                r"|has (?:it|my order)(?: been)? (?:shipped|sent)|is my order (?:\S+)",
            ),
        ),
        (
            OrderAction.CHECK_OUT,
            (
                r"(?:itu|segitu|ini|sudah|cukup|oke|ya)(?: (?:itu|cukup|segitu|sudah))* (?:saja"
                r"|dulu)",
                r"bungkus|(?:itu )?(?:sudah )?cukup|selesai|check ?out|rekap|ringkasan(?:nya)?|fix",
                r"(?:total|jadi)(?: (?:semua|jadi|belanja|pesanan|harga|bayar))* berapa(?: total)?",
                r"berapa (?:total|semua|jadi)(?: \S+)?|total|(?:lanjut|proses|gas)"
                r"(?: (?:pesan|order|pesanan|checkout))?",
                r"that is (?:all|it)|nothing else|no more|how much (?:is (?:it|that|everything)"
                r"|in total|altogether|all together|for (?:all|everything))|what is (?:my"
                r"|the) total"
                r"|i am (?:done|good|ready)|place (?:the|my) order|confirm(?: (?:the|my) order)?",
            ),
        ),
    )
)


_HYPOTHETICAL: Final = re.compile(r"(?:kalau|if)(?!\S)(?! begitu)")
"""A hypothetical question, not about an existing order: "kalau pesan sekarang, kapan sampai?"."""


def read_actions(text: str) -> list[OrderAction]:
    """Return the sentence's order action, unless the sentence also names an item."""
    if _HYPOTHETICAL.match(text):
        return []
    for action, pattern in _ACTIONS:
        if (match := pattern.search(text)) is not None and _names_no_item(text, match):
            return [action]
    return []


def _names_no_item(text: str, match: re.Match[str]) -> bool:
    """Check that no item is named outside the match: "cancel the latte" is a basket change."""
    remainder = f"{text[: match.start()]} {text[match.end() :]}"
    return not any(
        item.is_named or item.sizes or item.quantity for item in read_items(remainder.split())
    )
