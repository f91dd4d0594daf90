title: Tyre size and fitting
shop: berkah
chat:
  - customer: om ban tubeless buat vario yg ring 14 ukuran 90/90 ready?
  - customer: pasang skalian gratis kan?
  - customer: sip ambil 1, sama busi 1 oli 1
  - customer: besok pagi meluncur ke bengkel
  - customer: ya om
ends:
  orders:
    - {status: confirmed, lines: {BT-90: 1, BU: 1, OL: 1}, delivery: pick_up}
---
title: Mechanic's list in bubbles
shop: berkah
chat:
  - customer:
      - bos pesen
      - vbelt 2
      - roler set 2
      - spion 1 pasang
      - krim ke bengkel saya jl tlogosari 5 semarang
  - customer: spionnya ga usah deh bos masih bagus
  - customer: oke bungkus
ends:
  orders:
    - {status: confirmed, lines: {VB: 2, RS: 2}, address: tlogosari 5}
---
title: Battery for a heavy hand
shop: berkah
chat:
  - customer: aki motor soak nih, ada yg 5ah?
  - customer: garansi brp lama
  - reply: [6 bulan]
  - customer: ambil satu
  - customer: eh salah motor saya pake yang 3.5
  - customer: jemput sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {AM-3: 1}, delivery: pick_up}
---
title: Oil filter for the right car
shop: onderdil
chat:
  - customer: pak filter oli
  - customer: buat avanza pak, 2
  - customer: "1"
  - customer: air radiator 3 botol
  - customer: kirim ke bengkel maju jaya jl sudirman 112 palembang
  - customer: oke pak
ends:
  orders:
    - {status: confirmed, lines: {FO-AV: 2, AR: 3}, address: sudirman 112}
---
title: One long wiper and one short one
shop: onderdil
chat:
  - customer: wiper 24 sama 16 inci masing2 1
  - customer: pewangi kopi 2 ya bang
  - customer: eh wiper yg 16 nya gausah
  - customer: sy ke toko jam 4
  - customer: siap
ends:
  orders:
    - {status: confirmed, lines: {WP-24: 1, PW: 2}, delivery: pick_up}
---
title: Bought the wrong lamp before
shop: onderdil
chat:
  - customer: kl salah beli bs dituker ga?
  - reply: [3 hari]
  - customer: ok. lampu h4 2 pcs, minyak rem 1
  - customer: transfer bisa?
  - customer: kirim jl demang lebar daun 9 palembang
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {LH: 2, MR: 1}, address: demang lebar daun}
---
title: Carpet, haggled and left
shop: onderdil
chat:
  - customer: karpet mobil 150 aja gimana bos
  - customer: 160 deh
  - customer: yaudah ga jadi
never: [Rp150.000, Rp160.000]
ends: {orders: []}
---
title: The address comes in pieces
shop: onderdil
chat:
  - customer: filter oli brio 1 kirim ya bang
  - customer: jl kapten a rivai
  - customer: no 88
  - customer: sebelah bank sumsel
  - customer: udah bener
ends:
  orders:
    - {status: confirmed, lines: {FO-BR: 1}, address: [rivai, "88", bank sumsel]}
