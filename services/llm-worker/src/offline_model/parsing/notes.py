"""Extraction of details in the customer's own words: wishes, names, times, address, budget."""

import re
from typing import Final

from offline_model.parsing.lexicon import FILLER, JOINERS
from offline_model.parsing.normalise import read

_NOTE: Final = re.compile(
    r"(?:^|[\n,.;!?]\s*|\s)(?:(?:catatan|notes?(?!\s*\d)|nb|pesan khusus|request)\s*[:=-]?\s+"
    r"|(?:card|cake|message|it|kartu(?:nya)?)?\s*(?:should|to|can|please)?\s*(?:say|saying|read"
    r"|reading|bertuliskan)\s*[:\"“']\s*"
    r"|(?=(?:kartu|kue)(?:nya)?\s+(?:tolong\s+)?(?:di)?tulis\w*\s+[\"“'\w])"
    r"|(?=(?:write|tulis)\s+[\"“'])"
    r"|(?=(?:(?:di)?tulis(?:an|in|kan|i)(?:nya)?|ditulis|(?:kartu )?ucapan(?:nya)?)"
    r"\s*[:=\"“']?\s*[^\W\d])"
    r"|(?=(?:nota|kwitansi|kuitansi|invoice|faktur|struk)(?:nya)?\s+(?:atas|pakai|a\.?n)\b)"
    r"|(?=(?:dropship\w*|(?:nama )?pengirim(?:nya)?|sender)\b(?![^\n]*\?))"
    r"|(?=(?:jangan|jgn|tanpa) (?:ada|cantum\w*|sertakan|nota|invoice)\b)"
    r"|(?<=tolong )(?=tulis\s)|(?<=minta )(?=tulis\s))"
    r"(?P<note>[^\n]{2,200})",
    re.IGNORECASE,
)
_REST: Final = (
    r"(?:[ \t]+(?!(?:sama|sm|dan|and|terus|trus|plus|di ?ambil|ambil|di ?kirim|kirim|anter|antar"
    r"|pick|ya|yah|kak|dong|min|please|pls|satu|dua|tiga|yang|yg)\b)[^\W\d][\w'-]*)"
)
"""One more word of a wish or a name: anything up to the next item, number or courtesy."""
_TASTES: Final = (
    r"(?:gula|es|ice|sugar|pedas|pedes|sambal|sambel|bawang|onions?|cabe|cabai|micin|manis|kecap"
    r"|mayo|spicy|sweet|hot|panas|shot|foam|plastik|sedotan|straw|sendok)"
)
_TOPPINGS: Final = r"(?:boba|cincau|jelly|pearl)"
_PASSIVE: Final = (
    r"di(?!(?:tambah|ganti|hapus|kurang|batal|kirim|antar|anter|ambil|jemput|ubah|tukar|jadi|cek"
    r"|bayar|proses|buang|cancel|masuk|toko|mana|sini|tunggu|bantu|pes[ae]n|giling|siap|hitung"
    r"|keluar|total|catat|balas|bales|jawab|dobel|ngin\b|skon|msum|kit|gital|nding|spenser))\w{4,}"
)
"""A passive verb that is not about the basket: "dipisah", "dihangatkan"."""
_NOTE_REQUEST: Final = re.compile(
    r"\b(?P<note>(?:\w+ ?nya\s+)?(?:tanpa|without|not too|do(?:n'?t| not) (?:put|ring|use)"
    rf"|(?:jangan|jgn)\s+(?:pakai|pake|pk|terlalu|kasih|banyak|sampai|sampe|{_PASSIVE}"
    r"|(?!batal|tambah|masuk|hapus|kirim|jadi)\w{3,}kan|tulis|bilang|taruh|ketuk|pencet)"
    rf"|(?:ga|gak|gk|nggak|tidak)\s*(?:usah\s+)?(?:pakai|pake|terlalu|{_PASSIVE})"
    r"|jangan lupa(?= \w+nya(?! \d))|kal(?:au|o) (?:s?uda?h )?(?:sampai|sampe|nyampe)(?= tel| wa)"
    rf"|titip(?:in|kan)?(?= (?:ke |di )?(?:satpam|resepsionis|security|pos))){_REST}{{0,5}}"
    r"|(?:less|no|normal|extra|ekstra|sedikit|dikit|kurang(?:in?)?|with|light|jangan(?: yang)?)\s+"
    rf"{_TASTES}|(?:pakai|pake|with|topping(?:nya)?)\s+{_TOPPINGS}"
    rf"(?: (?:dan|sama|and) {_TOPPINGS})*|(?:pedas|pedes|manis)(?:nya)?\s+(?:level|lv)\s*\d+"
    rf"|{_TASTES}(?: ?nya)?\s+(?:dikit|sedikit|banyak(?:in)?|dipisah|pisah|setengah|normal|standar"
    rf"|dikurangin?|(?<=nya )(?:biasa|sedang|jangan\s+\w+))(?:\s+aja|\s+saja)?"
    rf"|(?:(?:tolong|tlg|minta|mohon)\s+(?:\w+ ?nya\s+)?|\w{{3,}} ?nya\s+(?:tolong\s+|minta\s+)?)"
    rf"{_PASSIVE}(?: (?:jadi )?\d+| yang| yg)?{_REST}{{0,4}}|(?:warmed|heated)(?: up)?"
    r"|(?:di)?(?:bungkus|packing)(?:nya|in)?\s+(?:(?:pakai|pake|yang|yg)\s+)?"
    r"(?:kado|rapi|aman|tebal|kayu|terpisah|bubble ?wrap)|gift ?wrap(?:ped)?|bubble ?wrap)\b",
    re.IGNORECASE,
)
_PERSON: Final = re.compile(
    r"(?<!\w)(?P<note>(?:(?:atas|ats) nama|a\.n\.?|a/n|(?:nama )?penerima(?:nya)?|namanya"
    r"|(?<!my )name is|under the name(?: of)?|(?:yang|yg) (?:ambil|terima)(?= (?-i:[A-Zpbm])))"
    rf":?(?! (?:apa|siapa|lupa|besok)\b)(?:(?! jam\b){_REST}){{1,3}}"
    r"|(?:(?:no|nomor)(?:nya)?\.? ?)?(?:(?:hp|wa|telp)(?:nya)?:? )?(?:\+?62|0)8[\d -]{7,13}\d)",
    re.IGNORECASE,
)
"""Whom the order is for, or a phone number."""
_DAY: Final = (
    r"(?:besok|lusa|nanti|(?:hari )?(?:senin|selasa|rabu|kamis|jumat|sabtu)|hari minggu"
    r"|(?:tanggal|tgl\.?) ?\d\d?|tomorrow|tonight|[a-z]{3,6}day)"
)
_HOUR: Final = r"(?:pagi|siang|sore|malam|malem|morning|afternoon|evening)"
_TIME: Final = re.compile(
    r"\b(?P<verb>(?:di ?)?(?:ambil|kirim|antar|anter|jemput)\w*\s+|(?:buat|untuk|for)\s+)?"
    rf"(?:(?:{_DAY}\s+)?(?:{_HOUR}\s+)?(?:(?:sebelum|setelah|sekitar|before|after|around|at|by)\s+)?"
    r"(?:(?:jam|jm|pukul)\s*(?:setengah )?(?:\d\d?(?:[.:]\d\d)?(?:\s?an)?|satu|dua|tiga|empat|lima"
    r"|enam|tujuh|delapan|sembilan|sepuluh)|\d\d?(?:[.:]\d\d)?\s?[ap]m|\d\d?:\d\d"
    r"|(?:(?<=up at )|(?<=up around ))\d\d?(?![.:]\d)"
    rf"|\d+ (?:menit|mnt|jam) lagi|in \d+ min\w*)(?:\s+{_HOUR})?(?:\s+{_DAY})?"
    rf"|(?(verb)(?:{_DAY}(?:\s+{_HOUR})?)|(?!)))\b",
    re.IGNORECASE,
)
_ASKS: Final = re.compile(r"\A[^\"“']*\?|\A.*(?<!\w)ada\Z", re.DOTALL)
"""A question such as "tulisannya bisa custom ga?", which is not a note."""
_SEEKS: Final = re.compile(r"\b(?:ada|apa|mana|any|which|have)\b[^,.\n]*\Z", re.IGNORECASE)
"""The start of a search, which is not a wish: "ada yang tanpa gula"."""
_SOME: Final = re.compile(
    r"\b(?:yang|yg)\s+(?:\d+|satu|dua|tiga)(?:\s*nya)?\s+(?:tolong\s+)?\Z", re.IGNORECASE
)
"""A number that belongs to the note and is not a quantity: "yang 2 tanpa sambal"."""


def read_notes(message: str) -> tuple[list[str], str]:
    """Return the wishes and names in a message, and the message without them."""
    notes = []
    for pattern in (_NOTE, _NOTE_REQUEST, _PERSON):
        while match := pattern.search(message):
            if _ASKS.search(match["note"] + message[match.end() :][:4]):
                break
            if pattern is _NOTE_REQUEST and _SEEKS.search(message[: match.start()]):
                break
            before = message[: match.start("note")]
            note = match["note"]
            if (some := _SOME.search(before)) is not None:
                note = f"{some[0]}{note}"
                before = before[: some.start()]
            else:
                before = message[: match.start()]
            notes.append(" ".join(note.split()).strip(" .,"))
            message = f"{before}, {message[match.end() :]}"
    return notes, message


def read_times(message: str) -> list[str]:
    """Return the times and dates that a message names."""
    return [match[0] for match in _TIME.finditer(message)]


_NAME = re.compile(
    r"(?:\bnama\s*(?:saya|aku|gue|gw|ku)|\bnamaku|\bpanggil\s+(?:saja\s+|aja\s+)?(?:saya|aku)"
    r"|\bmy\s+name\s+is|\bmy\s+name's|\bcall\s+me)\s*(?:adalah|itu|:|=)?\s*"
    r"(?P<name>[^\W\d_][^\W\d_'’.-]*(?:\s+[^\W\d_][^\W\d_'’.-]*){0,2})",
    re.IGNORECASE,
)
_HOME = re.compile(
    r"(?:\balamat\s*(?:rumah\s*)?(?:saya|aku|ku)|\bmy\s+address\s+is|\bi\s+live\s+(?:at|in))"
    r"\s*(?:adalah|itu|di|:|=)?\s*(?P<home>[^\s?][^?\n]{4,200})",
    re.IGNORECASE,
)
_SPEAK = re.compile(
    r"(?:pakai|pake|in|speak|bahasa|switch to|using)\s+(?:bahasa\s+)?"
    r"(?P<language>inggris|english|indonesia|indonesian)\b",
    re.IGNORECASE,
)
_AMOUNT = r"(?P<number>\d{1,9}(?:[.,]\d{1,3}){0,3})\s*(?P<unit>rb|ribu|k|jt|juta)?\b"
_TOTAL = re.compile(
    rf"\b(?:total|jadi|semua|that's|that is|comes to)(?:nya| is)?:? (?:rp\.? ?)?{_AMOUNT}",
    re.IGNORECASE,
)
_BUDGET = re.compile(
    r"(?:di ?bawah|kurang dari|maksimal|max|budget|under|below|less than|cheaper than)"
    rf"\s*(?:rp\.?\s*)?{_AMOUNT}",
    re.IGNORECASE,
)
_ASKING = ("apa", "di mana", "mana", "yang", "berapa", "what", "where", "sudah")
_NO_NAME = FILLER | JOINERS | {"siapa", "halo", "makasih", "thanks"}
_UNITS = {"rb": 1000, "ribu": 1000, "k": 1000, "jt": 1_000_000, "juta": 1_000_000}


def profile_changes(message: str) -> tuple[dict[str, str], str]:
    """Return the name, address and language given, and the message without them."""
    changes: dict[str, str] = {}
    if match := _NAME.search(message):
        name, rest = _cut_name(match["name"])
        if name:
            changes["name"] = name
            message = f"{message[: match.start()]} , {rest} {message[match.end() :]}"
    if (match := _HOME.search(message)) and not read(match["home"]).text.startswith(_ASKING):
        changes["address"] = match["home"].strip(" .,!")
        message = _without(message, match)
    if match := _SPEAK.search(message):
        changes["language"] = "en" if match["language"].lower() in ("inggris", "english") else "id"
        message = _without(message, match)
    return changes, message


def budget(message: str) -> tuple[int | None, str]:
    """Return the price limit in whole currency units, and the message without it."""
    match = _BUDGET.search(message)
    if match is None:
        return None, message
    return _amount(match) or None, _without(message, match)


def total_in(message: str) -> int | None:
    """Return the amount that is named as a total: "jadi 126rb", but not "jadi 3"."""
    match = _TOTAL.search(message)
    return _amount(match) if match and _amount(match) >= _UNITS["rb"] else None


def _amount(match: re.Match[str]) -> int:
    unit = (match["unit"] or "").lower()
    number = match["number"]
    if unit and re.fullmatch(r"\d+[.,]\d\d?", number):  # "1,5 jt"
        return round(float(number.replace(",", ".")) * _UNITS[unit])
    return int(re.sub(r"\D", "", number)) * _UNITS.get(unit, 1)


def _without(message: str, match: re.Match[str]) -> str:
    return f"{message[: match.start()]} , {message[match.end() :]}"


def _cut_name(text: str) -> tuple[str, str]:
    """Split a name from the words after it: "budi mau pesan" gives "Budi"."""
    name_words: list[str] = []
    words = text.split()
    for word in words:
        if any(each in _NO_NAME for each in read(word).words):
            break
        name_words.append(word if word != word.lower() else word.capitalize())
    return " ".join(name_words), " ".join(words[len(name_words) :])
