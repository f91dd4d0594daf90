title: A colour in a question about sizes stays with the dress
shop: aluna
chat:
  - customer: gamis aluna ada warna apa aja
  - reply: [Hitam, Mocca, Navy]
  - customer: bb 64 tb 158 pake size apa y kak, mau yg dusty
  - reply: [4. Dusty Pink / XL]
  - reply_lacks: [Keranjang]
  - customer: yaudah xl 1
never: [Pashmina]
ends:
  orders:
    - {status: draft, lines: {AL-DUS-XL: 1}}
---
title: A size alone picks no colour
shop: aluna
chat:
  - customer: gamis aluna berapa
  - customer: yaudah xl 1
  - reply: [1. Hitam / XL, 5. Navy / XL]
  - customer: ok kak
ends:
  orders: []
---
title: Many variants are asked for one axis at a time
shop: aluna
chat:
  - customer: mau gamis aluna 2
  - reply: [5. Navy]
  - reply_lacks: [XL]
  - customer: "5"
  - customer: "4"
  - customer: ganti yg mocca
ends:
  orders:
    - {status: draft, lines: {AL-MOC-XL: 2}}
---
title: Stray words are not reported as missing goods
shop: aluna
chat:
  - customer: halo
  - customer: kerudung ada model apa aja
  - reply: [/Hijab|Pashmina/]
  - customer: selisih brp harganya
  - customer: bahannya melar ga?
never: ['/\bmenu\b/', belum ada di, selisih, melar]
---
title: Haggling gets no unrelated policy, and a loose answer is confirmed
shop: aluna
chat:
  - customer: gamis kirana brp
  - customer: 300 deh pas, free ongkir
  - reply: [tidak bisa mengubahnya]
  - customer: yaudah silver L pake kode yg paling untung. Jl Slamet Riyadi 20, Laweyan, Surakarta
  - reply: [1. Silver / L]
  - customer: "1"
never: ["14.00"]
ends:
  orders:
    - {status: draft, lines: {KI-SIL-L: 1}, address: Slamet Riyadi 20}
---
title: A pasted order form is read whole
shop: aluna
chat:
  - customer: |
      FORMAT ORDER
      Nama : Rina Wati
      Alamat : Jl. Darmo No. 5, Wonokromo, Surabaya
      No HP : 081234567890
      Order : gamis kirana
      Warna : maroon
      Ukuran : L
      Jumlah : 1
      Ekspedisi : J&T
      Pembayaran : COD
  - reply: [J&T, Ringkasan]
  - customer: ya
never: ["14.00"]
ends:
  orders:
    - {status: confirmed, lines: {KI-MAR-L: 1}, payment_method: cod, address: Darmo, note: Rina Wati}
---
title: A dropship sender and a wish reach the note
shop: aluna
chat:
  - customer: "gamis aluna navy M 1, dropship ya kak. pengirim: Toko Ayu, jgn ada nota harga"
  - customer: kirim ke Jl Slamet Riyadi 20, Laweyan, Surakarta
ends:
  orders:
    - {status: draft, lines: {AL-NAV-M: 1}, note: [Toko Ayu, jgn ada nota harga]}
---
title: Phone models are matched exactly or asked about
shop: sparepart
chat:
  - customer: tempered glass iphone 13 pro max 2
  - customer: softcase iphone 13 1
  - customer: mau tempered glass 1
  - reply: [11. Vivo Y20]
  - customer: "11"
  - customer: lcd iphone 11 pro 1
  - reply: [mau yang mana]
ends:
  orders:
    - {status: draft, lines: {TG-IP13PM: 2, SC-IP13: 1, TG-Y20: 1}}
---
title: The link of a part-paid order is shown on request
chat:
  - customer: 2 cinnamon roll, ambil sendiri
  - customer: ya
  - pays: too little
  - customer: minta link bayarnya
  - reply: [/pay/]
