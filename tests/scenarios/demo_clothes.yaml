title: A dress in one colour and size, picked up and paid
shop: demo-sekar
name: Nadia Safitri
chat:
  - customer: kak mau dress laras navy ukuran M 1
  - customer: ambil di toko aja
  - customer: ya
  - pays: exactly
ends:
  orders:
    - {status: paid, lines: {LRS-NAV-M: 1}, total: 189000, delivery: pick_up}
---
title: One size of a colour is sold out
shop: demo-sekar
chat:
  - customer: mau dress laras sage ukuran L 1
  - reply: ['/habis|kosong|tidak tersedia/']
ends:
  orders: []
---
title: The largest size costs more, and goes across town
shop: demo-sekar
name: Dimas Prakoso
chat:
  - customer: pesan kaos polos hitam XL 2
  - customer: kirim ke Jl. Slamet Riyadi No. 20, Laweyan, Surakarta
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KPC-HIT-XL: 2}, total: 128000, delivery: shipping}
  reserved: {KPC-HIT-XL: 2}
---
title: The size table answers a question about measurements
shop: demo-sekar
chat:
  - customer: ada size chart kak?
  - reply: [98 cm]
ends:
  orders: []
---
title: Two colours together reach the price for a dozen
shop: demo-sekar
chat:
  - customer: pesan kaos polos hitam M 8
  - customer: tambah kaos polos putih L 4
  - customer: ambil di toko
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KPC-HIT-M: 8, KPC-PUT-L: 4}, total: 600000}
---
title: The reseller pays a fifth less
shop: demo-sekar
name: Ratna Reseller
phone: '+6281200003003'
chat:
  - customer: mau gamis ayana hitam M 2
  - customer: ambil di toko
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {AYN-HIT-M: 2}, total: 392000}
