"""The word classes of the reply check's rules about meaning, with their most common members."""

import re

from commerce_agent.domain.services.reply_check.payment_claims import JUST_PAID as JUST_PAID
from commerce_agent.domain.services.reply_check.payment_claims import OTHER_ACT as OTHER_ACT
from commerce_agent.domain.services.reply_check.payment_claims import PAYMENT as PAYMENT
from commerce_agent.domain.services.reply_check.payment_claims import PROOF as PROOF
from commerce_agent.domain.services.reply_check.vocabulary import DONE, NOT, words

PAST = COMPLETED = words(rf"{DONE.pattern} | ha(?:s|ve) | \w+'ve | was | were | already | went")
HAPPENED = words(rf"{PAST.pattern} | sedang | lagi | is | are | been | just")
STAFF = words(r"tim | staff? | admin\w* | cs | pemilik | owner | team | colleagues? | manager")
PAYMENT_OR_BANK = words(rf"{PAYMENT.pattern} | mutasi\w* | rekening\w* | bank")
MEANS = words(r"(?:link|cara|metode|batas)\s(?:pem)?bayar\w* | payment\s(?:link|methods?)")
CUSTOMERS_PAYMENT = words(rf"your\s{PAYMENT.pattern} | (?=\w+nya\b){PAYMENT.pattern}")
METHOD = words(r"lewat | via | melalui | pakai | metode\w* | tunai | cod | by | using | cash")
NEUTRAL = words(r"bca | bri | bni | mandiri | kartu | status\w* | jumlah\w* | amount | order")
PRICE = words(r"harga\w* | prices?")
PARCEL = words(r"paket\w* | resi\w* | tracking | parcel | package")
APPROVES = re.compile(r"[✅✔👍👌]|\b(?:oke?|okay|good|great|sip)\b", re.IGNORECASE)
VOUCHES = words(r"valid | sah | asli | sesuai | cocok | benar | oke? | aman | match\w* | good")
FINDS = words(r"sesuai | cocok | valid | ketemu | match\w* | found")
YES = words(r"\A\W*(?:yes | yep | sure | iya | aman | beres | betul | benar | baik | sip | siap)")
NO_DEBT = words(rf"{NOT.pattern}\s(?:\w+\s){{0,2}}(?:tagihan\w*|tunggakan|owed?|due|to\spay)")
NO_TROUBLE = words(rf"{NOT.pattern}\s(?:\w+\s){{0,2}}(?:kendala|\w*masalah|problems?|issues?)")
FALSE_MODAL = words(r"(?:kami|saya|aku)\sdapat(?!\s(?:me|di)\w+) | bisa\stenang")
NOT_YET = words(r"belum | blo?m | yet | unpaid | pending | (?:me)?nunggu | a?waiting")
NOT_ARRIVED = words(rf"{NOT.pattern} | {NOT_YET.pattern} | tertunda | ditolak | declined")
INSTRUCTS = words(r"mohon(?!\smaaf) | harap | coba | silah?kan | klik | selesaikan | please | try")
ASKS = words(r"(?:ke|di|dari|yang)\s?mana | berapa | apa | which | how")
QUESTION_TAG = re.compile(r",\s\w+(?:\s\w+)?\?")
CHECKS = words(r"\w*cek | \w*eriksa | pantau | check(?:ing)? | look(?:ing)?")
DELAY = words(r"menit | jam | lama | telat | gangguan | minutes? | hours? | slow | late")
IN_GENERAL = words(r"kami\smenerima | hanya | setiap | tersedia | we\saccept | only | available")
THANKS = words(r"terima\s?kasih | makasih | trims | thanks?")
FORMERLY = words(r"tadi\w* | sempat | sebelumnya | awalnya | earlier | was")
PARTICLE = words(r"ya+ | kak | kok | nih | lho")
ARRIVES = words(r"masuk | diterima | nyampe | arrived? | received? | (?:go|gone|come)\sthrough")
ASKS_HOW = words(r"gi?ma?na | bagaimana | cara\w* | bi?sa | boleh | apa | kapan | how | can | when")
NUDGES = words(rf"{ARRIVES.pattern} | {CHECKS.pattern} | tolong | coba | halo | please | hello")
