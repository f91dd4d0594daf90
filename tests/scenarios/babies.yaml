title: How much are the nappies
shop: bunda
chat:
  - customer: bun popok ukuran M brp? isi brp
  - reply: ['/72.000/', '34']
ends: {orders: []}
---
title: A bath tub, if it is still there
shop: bunda
chat:
  - customer: bak mandi bayi msh ada?
  - reply: ['/98.000/']
  - customer: oke mau 1, nanti suami yg ambil ke toko
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {BM-01: 1}, total: 98000, delivery: pick_up}
---
title: May the wrong size be exchanged
shop: bunda
chat:
  - customer: kalo popoknya kekecilan bisa dituker ga kak
  - reply: ['/(?i:belum (pernah )?(di)?buka|masih (ter)?segel|belum terbuka)/']
  - customer: sip makasih ya
ends: {orders: []}
---
title: Nappies and wipes to a pin near by
shop: bunda
chat:
  - customer: popok L 2 sama tisu basah 3 ya kak
  - customer: dikirim aja, ini lokasinya
  - customer: {latitude: -7.2576, longitude: 112.7426, address: 'Jl. Genteng Besar No. 30, Surabaya'}
  - reply: ['/196.000/']
  - customer: iya betul
ends:
  orders:
    - status: confirmed
      lines: {PP-L: 2, TB-50: 3}
      total: 196000
      delivery: shipping
      address: [Genteng Besar No. 30]
---
title: One size is gone, so another one
shop: bunda
chat:
  - customer: popok yg xl ada?
  - reply: ['/(?i:habis|kosong|(tidak|belum|ga|gak|nggak) (ada|tersedia|ready)|sold out|out of stock)/']
  - customer: hmm yaudah yg L aja 1 pak, tak ambil ke toko
  - customer: oke
ends:
  orders:
    - {status: confirmed, lines: {PP-L: 1}, total: 72000, delivery: pick_up}
---
title: No bottle after all
shop: bunda
chat:
  - customer: [assalamualaikum kak, mau pesen, popok S 1, minyak telon 2, botol susu 125ml 1]
  - customer: botolnya ga jadi deh kak ternyata udah dibeliin neneknya
  - customer: sisanya saya ambil sendiri ke toko
  - reply: ['/126.000/']
  - customer: ya kak
ends:
  orders:
    - {status: confirmed, lines: {PP-S: 1, MT-60: 2}, total: 126000, delivery: pick_up}
  reserved: {PP-S: 1, MT-60: 2}
---
title: A gift to a pin further away, half in English
shop: bunda
chat:
  - customer: hi kak, I need a gift for a newborn, mau bak mandi bayi 1 and one teether yang silikon
  - customer: "1"
  - customer: please deliver ya, ini sharelocnya
  - customer: {latitude: -7.3386, longitude: 112.7426, address: 'Jl. Letjen Sutoyo No. 15, Waru'}
  - reply: ['/141.000/']
  - customer: yes correct
ends:
  orders:
    - status: confirmed
      lines: {BM-01: 1, MG-01: 1}
      total: 141000
      delivery: shipping
      address: [Sutoyo No. 15]
---
title: Too far to deliver, so it is fetched
shop: bunda
chat:
  - customer: gendongan kaos M 1 kak, bisa kirim ke sini?
  - customer: {latitude: -7.5456, longitude: 112.7426, address: 'Jl. Raya Porong No. 4, Sidoarjo'}
  - customer: yaudah gpp, saya ambil di toko aja pas ke surabaya
  - reply: ['/89.000/']
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {GK-M: 1}, total: 89000, delivery: pick_up}
---
title: The pillow comes back into stock
shop: bunda
chat:
  - customer: bantal menyusui ada kak?
  - reply: ['/(?i:habis|kosong|(tidak|belum|ga|gak|nggak) (ada|tersedia|ready)|sold out|out of stock)/']
  - customer: oke nanti tak tanya lg
  - wait: 3 h
  - stock: {BN-01: 5}
  - customer: kak bantal menyusuinya skrg udh ada blm
  - reply: ['/125.000/']
  - customer: alhamdulillah, mau 1 kak. ambil di toko
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {BN-01: 1}, total: 125000, delivery: pick_up}
  reserved: {BN-01: 1}
---
title: A second parcel to the same house
shop: bunda
chat:
  - customer: popok M 1 kirim kesini ya
  - customer: {latitude: -7.2576, longitude: 112.7426, address: 'Jl. Genteng Besar No. 30, Surabaya'}
  - reply: ['/82.000/']
  - customer: ya
  - pays: exactly
  - customer: kak lupa, tisu basahnya abis jg. pesan lagi 5 ya, alamatnya sama kaya tadi
  - reply: ['/80.000/']
  - customer: iya bener
ends:
  orders:
    - {status: paid, lines: {PP-M: 1}, total: 82000, delivery: shipping, address: [Genteng Besar]}
    - {status: confirmed, lines: {TB-50: 5}, total: 80000, delivery: shipping, address: [Genteng Besar]}
---
title: Clothes for a baby of five months
shop: cilik
chat:
  - customer: sis jumper buat bayi 5 bulan ada?
  - customer: mau 3 dong
  - customer: "2"
  - customer: sama kaos kakinya 2 set
  - customer: krim ke cluster palem blok b2 no 8 tangerang ya
  - customer: iya sis
ends:
  orders:
    - {status: confirmed, lines: {JB-6: 3, KK: 2}, address: palem}
---
title: Porridge without the flavour that is gone
shop: cilik
chat:
  - customer: bubur instan pisang 4
  - customer: yaah, yg beras merah aja kalo gt
  - customer: tambah dot 1
  - customer: pickup sore
  - customer: siap
ends:
  orders:
    - {status: confirmed, lines: {BI-BM: 4, DS: 1}, delivery: pick_up}
---
title: A stroller, after some hesitation
shop: cilik
chat:
  - customer: strollernya bisa dilipet? beratnya brp kilo
  - customer: hmm mahal ya.. nanti dulu deh
  - customer: selimut topi 1 aja sama sabun mandi 1
  - customer: kurang berapa lagi biar free ongkir?
  - reply: [Rp83.000]
  - customer: tambahin bubur ayam wortel 6 deh
  - customer: kirim jl hasyim ashari 20 tangerang
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {ST: 1, SM: 1, BI-AY: 6}, total: 207000, address: hasyim ashari}
---
title: A pin instead of words
shop: cilik
chat:
  - customer: sabun bayi 2 dot 3
  - customer:
      - kirim kesini ya
      - {latitude: -6.1783, longitude: 106.6319, address: "Jl. Daan Mogot 12, Tangerang"}
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {SM: 2, DS: 3}, address: Daan Mogot 12}
