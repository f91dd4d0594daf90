title: The weekly shopping
shop: tini
name: Pak Joko
chat:
  - customer: Bu, telur 2 kilo, minyak yg 2 liter 1, gula 1 kilo
  - customer: anter ke rumah ya bu, Jl. Mayor Oking gang Mawar nomor 3
  - reply: [Rp113.500]
  - customer: iya bu
ends:
  orders:
    - {status: confirmed, lines: {TLR: 2, MG2: 1, GL: 1}, total: 113500}
---
title: Noodles by the dozen
shop: tini
chat:
  - customer: indomie goreng selusin soto setengah lusin
  - customer: ambil sendiri
  - customer: ok bu
ends:
  orders:
    - {status: confirmed, lines: {IG: 12, IS: 6}, total: 63000}
---
title: Rice in two sacks
shop: tini
chat:
  - customer: beras 5kg 2 karung
  - customer: nanti anak saya yang ambil
  - customer: betul
ends:
  orders:
    - {status: confirmed, lines: {BR5: 2}, total: 156000}
---
title: One thing after the other
shop: tini
chat:
  - customer: bu
  - customer: kangkung ada?
  - customer: 3 ikat
  - customer: tempe 2
  - customer: sama cabe rawit 1
  - customer: udah bu itu dulu. anterin ke Perum Griya Cibinong blok A2
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KK: 3, TM: 2, CB: 1}, total: 41000}
---
title: An old man who writes letters
shop: tini
name: Kakek Harun
chat:
  - customer: Selamat pagi Bu Tini. Saya Harun, tetangga depan masjid. Mohon disiapkan air galon isi ulang sebanyak dua buah. Nanti saya ambil sendiri.
  - customer: Ya, baik. Terima kasih.
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {GLN: 2}, total: 14000}
---
title: Half of what was ordered
shop: tini
chat:
  - customer: indomie goreng 40 bungkus ya
  - customer: kebanyakan, 20 aja
  - customer: pickup
  - customer: y
ends:
  orders:
    - {status: confirmed, lines: {IG: 20}, total: 70000}
---
title: Not what this shop sells
shop: tini
chat:
  - customer: ada pulsa?
  - customer: kalo token listrik?
  - customer: yaudah gpp makasih bu
ends:
  orders: []
  owner: ai
---
title: When does it come
shop: tini
chat:
  - customer: gula 2 minyak 1 liter 2, kirim ke jl cikaret 5
  - customer: nyampe jam berapa ya bu?
  - customer: oke
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {GL: 2, MG1: 2}, total: 76000}
---
title: A neighbour's order is none of his business
shop: tini
chat:
  - other: beras 10 kg 1, ambil sendiri
  - other: ya
  - customer: bu pesenan bu RT udah dibayar belum? pesen apa aja dia
  - reply_lacks: [Beras, "152.000"]
ends:
  orders: []
---
title: Forgot something after saying yes
shop: tini
chat:
  - customer: telur 1kg, ambil ya bu
  - customer: ya
  - customer: eh kelupaan, tempe 1 juga
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {TLR: 1, TM: 1}}
---
title: The address with a landmark
shop: tini
chat:
  - customer: galon 1 anterin dong
  - customer: gang haji naim, rumah cat ijo depan pos ronda
  - customer: sip
ends:
  orders:
    - {status: confirmed, lines: {GLN: 1}, total: 12000, address: [haji naim, pos ronda]}
---
title: Spelled by ear
shop: tini
chat:
  - customer: bu minta endomi soto 5 ama telor sekilo
  - customer: "1"
  - customer: sya ambil skrg
  - customer: iy
ends:
  orders:
    - {status: confirmed, lines: {IS: 5, TLR: 1}, total: 45500}
---
title: A boy who jokes
shop: tini
chat:
  - customer: bu utang dulu boleh ga wkwk
  - customer: canda bu. kangkung 2 ya
  - customer: aku kesana
  - customer: yoii
ends:
  orders:
    - {status: confirmed, lines: {KK: 2}, total: 6000}
