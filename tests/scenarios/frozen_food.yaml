title: Nugget and dimsum, delivered and paid
shop: yati
name: Rina
chat:
  - customer: siang kak, mau nugget yg 500g 2 sama dimsum 1
  - customer: kirim ke Jl. Kenanga No. 5, Jatiasih, Bekasi
  - customer: ya bener
  - pays: exactly
  - customer: udah aku bayar ya kak
ends:
  orders:
    - status: paid
      lines: {FBY-NUG-500: 2, FBY-DIM: 1}
      total: 111000
      delivery: shipping
      address: [Kenanga, Jatiasih]
---
title: Smaller packs and one thing less
shop: yati
name: Bu Tuti
chat:
  - customer: Bu, pesan bakso isi 50 satu, kentang goreng yang 1 kg dua, risoles satu
  - customer: kentangnya ganti yang 500 gram aja dua-duanya
  - customer: kentangnya ganti yang 500 gram 2
  - customer: risolesnya ga jadi
ends:
  orders:
    - status: draft
      lines: {FBY-BAK-50: 1, FBY-KEN-500: 2}
---
title: Sold out, then something else
shop: yati
name: Dimas
chat:
  - customer: cireng ada kak?
  - reply: ['/habis|kosong|(tidak|belum|nggak|gak|ga) (ter)?(sedia|ada)/']
  - customer: yah.. yaudah dimsum aja 2, aku ambil sendiri ke toko
  - customer: iya
ends:
  orders:
    - {status: confirmed, lines: {FBY-DIM: 2}, total: 56000, delivery: pick_up}
---
title: More than there is, and half a kilo
shop: yati
name: Mama Kenzo
chat:
  - customer: sosis sapi 5 bungkus ya
  - customer: oh tinggal 3? yaudah 3 aja gapapa. plus nugget yg setengah kilo 1. nanti sore aku ambil ke toko
  - customer: oke sip
ends:
  orders:
    - status: confirmed
      lines: {FBY-SOS: 3, FBY-NUG-500: 1}
      total: 124000
      delivery: pick_up
---
title: A burst that corrects itself and asks the fee
shop: yati
name: yogaaa
chat:
  - customer:
      - kak mau pesen
      - nugget 250g 3
      - eh salah
      - 2 aja maksudnya
      - sama bakso yg isi 25 satu
      - kirim ke perum Taman Cikas blok C2 no 9, pekayon, bekasi selatan
      - ongkirnya brp?
  - reply: ['/15[.,]000|15 ?(rb|ribu)/']
  - customer: iya udah bener, lanjut kak
ends:
  orders:
    - status: confirmed
      lines: {FBY-NUG-250: 2, FBY-BAK-25: 1}
      total: 83000
      address: [Taman Cikas, C2]
