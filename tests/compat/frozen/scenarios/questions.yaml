title: Questions in the middle of an order
chat:
  - customer: 2 croissant mentega
  - customer: buka sampai jam berapa?
  - reply: ["22.00"]
  - customer: ongkir ke cimahi berapa?
  - customer: bisa bayar pakai qris?
  - reply: [QRIS]
  - customer: oke ambil sendiri aja
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {RP-CRO: 2}}
---
title: A price is asked while the bill waits
chat:
  - customer: matcha latte dingin 1, ambil di toko
  - customer: cheesecake potong berapa kak?
  - reply: [Rp38.000]
  - customer: oh ya udah ga usah. lanjut yang tadi aja
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {NK-MAT-I: 1}}
---
title: What is in the basket so far
chat:
  - customer: 1 mocha large
  - customer: tadi saya pesan apa aja ya?
  - reply: [Mocha]
ends:
  orders:
    - {status: draft, lines: {KP-MOC-L: 1}}
---
title: A person in the middle of an order
chat:
  - customer: paket rapat 10 orang 1
  - customer: saya mau ngomong sama adminnya dulu
ends:
  orders:
    - {status: draft, lines: {PK-RPT: 1}}
  owner: person
---
title: A complaint goes to people
chat:
  - customer: kak kuenya basi! saya kecewa banget
ends:
  orders: []
  owner: person
---
title: Where is my order
chat:
  - customer: 1 hampers pencinta kopi, ambil di toko
  - customer: ya
  - customer: pesanan saya gimana statusnya?
  - reply: [KB-, menunggu pembayaran]
ends:
  orders:
    - {status: confirmed, lines: {PK-HPK: 1}}
