"""The word classes of talk about a payment, for `payment_claims`."""

import re

from commerce_agent.domain.services.reply_check.vocabulary import DONE, MONEY, NOT, words

# What a clause is about

PAYMENT = words(
    rf"""{MONEY.pattern} | \w+bayar\w* | \w*lunas\w* | setoran\w* | pay(?:ing)? | transfers
    | transferred | owe[sd]? | remittance | your\s(?:card|balance)"""
)
PAYMENT_OR_BANK = words(
    rf"""{PAYMENT.pattern} | mutasi\w* | rekening\w* | (?<!power\s)bank | kas | kuitansi\w*
    | (?:the|outstanding|remaining)\sbalance | (?<!fully\s)charged | (?:our|the)\saccount
    | settlement | funded | checkout"""
)
"""Used while a payment is expected. At other times these words mostly mean something else."""
MEANS = words(
    r"""(?:link|tautan|cara|metode|opsi|pilihan|batas(?:\swaktu)?|kode|halaman|instruksi|rincian)
        (?:nya)?\s(?:(?:pem)?bayar|transfer|tagihan|qris)\w*
    | payment\s(?:link|page|methods?|options?|deadline|window|details|instructions)
    | (?:nomor|no)\s(?:va|rekening)(?:-?nya)?
    | (?:tagihan|invoice|qris|va|bill)(?:-?nya)?
        (?=\s(?:\w+\s){1,3}(?:\w*buat\w*|\w*terbit\w*|\w*kirim\w*|created|issued|sent|ready)\b)"""
)
"""Things that serve a payment. What happens to them says nothing about the money."""
PROOF = words(
    r"""buktinya | (?:bukti|screenshot|ss|foto)\s(?:transfer|tf|(?:pem)?bayar)\w*
    | struk(?:nya)? | proof\sof\s\w+
    | (?:transfer\s)?receipt(?!\sof)"""
)
CUSTOMERS_PAYMENT = words(
    rf"""(?:your|(?<!for\s)the)\s(?:\w+\s)?(?:{PAYMENT.pattern}) | (?=\w+-?nya\b){PAYMENT.pattern}
    | {PAYMENT.pattern}\s(?:dari\s)?(?:kakak|anda|kamu|ibu|bapak)"""
)
METHOD = words(
    r"""lewat | via | melalui | pak(?:ai|e) | (?:meng)?guna\w* | metode\w* | tersedia | tunai | cod
    | (?:men|t)erima(?!\s?kasih) | atas\snama | a\.n | by | using | accepts? | methods? | cash
    | available | support | di\s(?:muka|awal|kasir|tempat) | upfront | in\sadvance"""
)
NEUTRAL = words(
    r"""bca | bri | bni | bsi | mandiri | virtual | account | e-?wallet | kartu | debit | kredit
    | credit | cards? | link\w* | soal | terkait | mengenai | tentang | status\w* | jumlah\w* | pas
    | tepat | termasuk | pesanan\w* | orderan\w* | amount | includ\w+ | exact\w* | about | regarding
    | step | langkah | last | next | final | terakhir | selanjutnya | worth
    | order | remains? | berikut | sebelumnya | tadi | atas | bawah | above | below | earlier"""
)
"""Words that only say which payment is meant."""
PRICE = words(r"harga\w* | prices?")
PARCEL = words(r"paket\w* | resi\w* | tracking | parcel | package")

# Signs that it has happened

COMPLETED = words(
    rf"""{DONE.pattern} | dh | uda | ha(?:s|ve)(?=\s(?:been|\w+ed|come|gone|it|your|the|¤))
    | \w+'ve | was | were | already | got(?!\sit\W*\Z) | went | came | done | ago
    | all\s(?:set|good|clear|sorted)"""
)
APPROVES = re.compile(
    r"""[✅✔☑✓👍👌🆗] | \b(?:oke? | okay | good | great | sip | here | there | juga | too
    | ada\sdi | in(?=\W*\Z) | (?:is|are)\s(?:now\s)?(?:in|with)\s(?:the|our|us))\b""",
    re.IGNORECASE | re.VERBOSE,
)
"""Function words and marks that confirm when they follow a word for a payment."""
VOUCHES = words(r"valid | sah | asli | sesuai | cocok | benar | oke? | aman | match\w* | good")
FINDS = words(
    r"sesuai | cocok | valid | ketemu | match\w* | found | (?:dan|hasilnya)\s(?:ada|oke?)"
)
YES = words(
    r"""\A\W*(?:yes | yep | yup | sure | iya | aman | ada | beres | betul | benar | perfect | great
    | awesome | mantap | sip | siap)"""
)
NO_DEBT = words(
    r"""(?:tidak|tak|n?g+ak?|gk)\s(?:
        (?:\w+\s){0,2}(?:tagihan|tunggakan|kekurangan|h?utang)\w*
        | ada\s(?:lagi\s)?(?:yang|yg)\s(?:perlu|harus)\sdibayar
        | (?:perlu|usah)\s(?:\w+\s)?\w*bayar\w*\s(?:lagi|apa))
    | (?:no|nothing|\w+n't)\s(?:\w+\s){0,2}(?:owe[sd]?|due|outstanding|balance)
    | nothing\s(?:\w+\s)?to\spay | no\s(?:further|more)\spayment"""
)
NO_TROUBLE = words(
    rf"""{NOT.pattern}\s(?:\w+\s){{0,2}}
    (?:kendala|\w*masalah|pending|tertunda|menunggu|problems?|issues?|unpaid|a?waiting)
    | no\slonger\s(?:\w+\s){{0,2}}(?:unpaid|pending)"""
)
"""A double negation."""
FALSE_MODAL = words(r"(?:kami|saya|aku)\sdapat(?!\s(?:me|di)\w+) | bisa\stenang")

# The harmless forms

NOT_YET = words(
    r"belum | blo?m | yet | unpaid | pending | (?:me)?nunggu | a?waiting | ha(?:s|ve)n't"
)
NOT_ARRIVED = words(
    rf"""{NOT.pattern} | {NOT_YET.pattern} | tertunda | outstanding | due | missing | nihil
    | (?:masih|msh|sedang|lagi)\s(?:di(?:proses|cek|verifikasi|tahan)|sama|kosong|proses)
    | still\s(?:being|processing|open) | dalam\s(?:proses|antre?i?an) | \w*nantikan | ditolak
    | declined | delay\w* | k[ae]daluw?arsa | expire\w* | \w*batal\w* | cancel\w* | \w*refund\w*
    | \w*kembali\w*"""
)
INSTRUCTS = words(
    r"""mohon(?!\smaaf) | harap | coba | yuk | ayo | silahkan | (?:di)?tunggu\w* | pastiin | klik
    | selesaikan | lakukan | (?:di)?lanjut\w* | tinggal | cukup | wajib | butuh | bs | ntar | nnti
    | feel\sfree | possible | menyusul | simpan | hindari | \w*sarankan | hubungi
    | \A\W*(?:(?:dan|lalu|terus|and|then|just)\s)?
        (?:bayar|pay|scan|kirim|send|use|tap|open|buka|pilih|choose|select|complete|finish|make)
    | \A\W*transfer\s(?:sesuai|tepat|pas)\s\w+ | to\s(?:pay|complete|finish|make|check) | proceed
    | try | keep | avoid | suggest | recommend | contact | double-check | let\s(?:me|us)
    | ready\sfor | required?"""
)
ASKS = words(r"(?:ke|di|dari|yang)\s?mana | berapa | apa | which | how")
QUESTION_TAG = re.compile(r",\s\w+(?:\s\w+)?\?")
CHECKS = words(
    r"(?:di|ku|nge|menge)?cek | (?:di|mem)?p?eriksa | pantau | check(?:ing)? | look(?:ing)?"
)
DELAY = words(
    r"""menit | jam | lama | telat | terlambat | lambat | gangguan | kendala | maaf | kadang\w*
    | minutes? | hours? | slow | late | takes? | trouble | sorry | sometimes
    | masih\sn?y?angkut | tertahan | stuck"""
)
IN_GENERAL = words(
    r"""(?:kami|kita)\s(?:\w+\s)?(?:men|t)erima | diterima\s(?:lewat|via|melalui) | hanya | umumnya
    | setiap | tersedia | langsung\s(?:ke|di|dari)
    | (?:pengecekan|konfirmasi|verifikasi|proses)\spembayaran(?!\s\w+\Z)
    | we\s(?:\w+\s)?(?:accept|take|support) | payments | transfers | paid\sorders | only | available
    | payment\s(?:confirmation|verification)\s(?:comes|is\ssent)"""
)
OTHER_ACT = words(
    rf"""{CHECKS.pattern} | termasuk | (?:di|me)?[pm]ilih | \w*simpan | \w*tahan | lewat | habis
    | berakhir | tersedia | (?:bisa|dapat|boleh)(?!\s(?:kami|saya|aku))
    | (?:bukti|foto|info|kabar|sabar|hubung)\w* | (?:me)?[pm]esan(?:nya)?
    | (?:meng|nge?)\w*(?:abar|info|hubung)\w*
    | checked | looked | refreshed | (?<!been\s)noted | chosen | selected | includ\w+ | reserved
    | passed
    | told | asked"""
)
"""Things that may have happened while the money has not arrived."""
THANKS = words(r"terima\s?kasih | makasih | trims | thanks?")
FORMERLY = words(r"tadi\w* | sempat | sebelumnya | awalnya | earlier | was")
PARTICLE = words(
    r"ya+ | kak | kok | nih | lho | tinggal | jadi | walau\w* | meski\w* | (?:al)?though"
)
"""Ends a statement in chat, which often has no commas."""

# The customer's side

JUST_PAID = words(
    rf"""{COMPLETED.pattern} | paid | sent | transferred | tadi | td
    | (?:baru|h?abis)(?=\s(?:aja|bayar|tf|transfer))"""
)
ARRIVES = words(r"masuk | diterima | nyampe | arrived? | received? | (?:go|gone|come)\sthrough")
ASKS_HOW = words(r"gi?ma?na | bagaimana | cara\w* | bi?sa | boleh | apa | kapan | how | can | when")
NUDGES = words(
    rf"""{ARRIVES.pattern} | {CHECKS.pattern} | gi?ma?na | bagaimana | tolong | coba | halo
    | (?:di)?proses | can | could | pls | confirm | hello"""
)
"""What a customer adds while waiting for an answer: "tolong dicek"."""
