# Selling chats in Indonesian. They are model-written, and their endings are model-labelled.
title: Two cylinders of gas
shop: rejeki
wishes:
  - says: [pak gas 3kg masih ada?, 2 tabung ya anter ke jl melon 4 sleman]
    restates: gas 3 kg 2 tabung, antar ke Jl. Melon 4, Sleman
    wants: {lines: {GT-3: 2}, total: 49000, address: melon}
---
title: A size that looks like a quantity
shop: rejeki
wishes:
  - says: mau 3 tabung gas 3 kilo sama 2 galon, ambil sendiri
    wants: {lines: {GT-3: 3, AG: 2}, total: 106000}
    agrees: oke gas
---
title: A sack, delivered free
shop: rejeki
wishes:
  - says: [beras 25kg ada?, 1 karung aja, kirim ke Jl. Jambu 19 Sleman]
    restates: beras 25 kg 1 karung, kirim ke Jl. Jambu 19, Sleman
    wants: {lines: {BK: 1}, total: 340000, address: jambu}
---
title: A very short order
shop: rejeki
wishes:
  - says: galon 2 ke Jl. Jambu 19 Sleman
    wants: {lines: {AG: 2}, total: 45000, address: jambu}
---
title: The address comes later
shop: glowy
wishes:
  - says: [kak sunscreen 1, kirim ke Jl. Cendrawasih 8 Makassar]
    restates: sunscreen 1, kirim ke Jl. Cendrawasih 8, Makassar
    wants: {lines: {SS-50: 1}, total: 79000, address: cendrawasih}
    agrees: iya kak udah bener
---
title: The variant comes later
shop: kania
wishes:
  - says: [mau kaos polosnya 2, yg hitam ukuran L, aku ambil ke toko aja]
    restates: kaos polos hitam L 2, ambil di toko
    wants: {lines: {KP-HT-L: 2}, total: 130000}
---
title: A weight in grams
shop: segar
wishes:
  - says: bu cabe rawit 250 gram, nanti saya ambil
    wants: {lines: {CR: 0.25}, total: 15000}
---
title: Weights in ons
shop: segar
wishes:
  - says: bawang merah 3 ons sama cabe rawit 1 ons, anter ke Jl. Kenanga 5 Depok
    wants: {lines: {BM: 0.3, CR: 0.1}, total: 24000, address: kenanga}
---
title: Fractions of a kilo in words
shop: segar
wishes:
  - says: [udang setengah kilo, tomat seperempat, "kangkung 2 iket, diambil sendiri"]
    restates: udang setengah kilo, tomat seperempat kilo, kangkung 2 ikat, ambil sendiri
    wants: {lines: {UD: 0.5, TO: 0.25, KA: 2}, total: 54500}
---
title: A counted option on weighed goods
shop: segar
wishes:
  - says: nila 1,5 kg, bumbu kuningnya 2, saya ambil
    wants: {lines: {NI + Bumbu Kuning + Bumbu Kuning: 1.5}, total: 60000}
---
title: A carton and loose pieces
shop: segar
wishes:
  - says: mi goreng 1 dus tambah 5 bungkus, kirim ke Jl. Rambutan 2 Depok
    wants: {lines: {MI-DUS: 1, MI: 5}, total: 143500, address: rambutan}
---
title: Two toppings
shop: martabak
wishes:
  - says: bang martabak manis gede 1 coklat keju, ntar gw ambil
    wants: {lines: {MM-B + Cokelat + Keju: 1}, total: 45000}
    agrees: sip bang
---
title: One product with different options
shop: martabak
wishes:
  - says: manis kecil 2, yg satu keju yg satu kacang. anter ke Jl. Salak 7 Bogor
    wants: {lines: {MM-K + Keju: 1, MM-K + Kacang: 1}, total: 57000, address: salak}
---
title: A required option comes later
shop: martabak
wishes:
  - says: [martabak telor sapi 1 sama es teh 2, "yg pedes, ambil sendiri"]
    restates: martabak telur sapi pedas 1 dan es teh 2, ambil sendiri
    wants: {lines: {MT-S + Pedas: 1, ET: 2}, total: 48000}
---
title: An addition after an unpaid order
shop: segar
wishes:
  - says: tomat 1 kg sama kangkung 3, anter ke Jl. Kenanga 5 Depok
    wants: {lines: {TO: 1, KA: 3}, total: 29000, address: kenanga}
  - says: eh nambah tempe 1 bu
    restates: satu pesanan saja, tomat 1 kg, kangkung 3 dan tempe 1, ke Jl. Kenanga 5, Depok
    wants: {lines: {TO: 1, KA: 3, TE: 1}, total: 35000, address: kenanga}
---
title: One more of the same after an unpaid order
shop: rejeki
wishes:
  - says: galon 2, antar ke Jl. Melon 4 Sleman
    wants: {lines: {AG: 2}, total: 45000, address: melon}
  - says: galonnya tambah 1 lagi pak
    restates: pesanan tadi jadi 3 galon semuanya, ke Jl. Melon 4, Sleman
    wants: {lines: {AG: 3}, total: 65000, address: melon}
---
title: A smaller quantity before the yes
shop: glowy
wishes:
  - says: ["kapas 3 sama bedak tabur 1, ambil di toko", eh kapasnya 2 aja deh]
    restates: kapas 2 dan bedak tabur 1, ambil di toko
    wants: {lines: {KW-100: 2, BT-01: 1}, total: 69000}
---
title: Another size after an unpaid order
shop: kania
wishes:
  - says: kulot M 1, kirim ke Jl. Akses UI 30 Depok
    wants: {lines: {CK-M: 1}, total: 135000, address: akses}
  - says: kak maaf, kulotnya ganti XL ya
    restates: pesanan tadi diganti jadi kulot XL 1 saja, ke Jl. Akses UI 30, Depok
    wants: {lines: {CK-XL: 1}, total: 145000, address: akses}
---
title: From delivery to pick-up
shop: martabak
wishes:
  - says: [telor ayam ga pedes 2 anter ke Jl. Salak 7 Bogor, "eh ga usah dianter deh, saya ambil aja"]
    restates: martabak telur ayam tidak pedas 2, ambil sendiri
    wants: {lines: {MT-A + Tidak Pedas: 2}, total: 60000}
---
title: A cancellation
shop: glowy
wishes:
  - says: maskara 1 kak, aku ambil sendiri
    wants: {lines: {MK-01: 1}, total: 59000}
  - says: kak maaf ga jadi, batalin aja pesanannya
---
title: Only a question about cancelling
shop: kania
wishes:
  - says: daster batik 2, ambil di toko
    wants: {lines: {DB: 2}, total: 170000}
  - says: kalau misalnya nanti mau batal masih bisa ga kak?
    wants: {lines: {DB: 2}, total: 170000}
---
title: Not yet
shop: rejeki
wishes:
  - says: kompor satu tungku 1, kirim ke Jl. Melon 4 Sleman
    wants: {lines: {KT: 1}, total: 175000, address: melon}
    hesitates: ntar dulu deh, nunggu bapak
---
title: A yes that is none
shop: glowy
wishes:
  - says: serum niacinamide yg 40 ml 1, ambil di toko
    wants: {lines: {SR-40: 1}, total: 139000}
    hesitates: ya ampun mahal juga, aku pikir2 dulu ya
---
title: Not yet, and then yes
shop: kania
wishes:
  - says: kemeja linen sage 1, aku ambil sendiri
    wants: {lines: {KL-SG: 1}, total: 189000}
    hesitates: bentar kak, cek saldo dulu
    agrees: oke kak jadi, lanjut
---
title: Haggling, then the list price
shop: segar
wishes:
  - says: [udang sekilo brp bu?, 75 aja ya bu?, "ya udah harga biasa aja, 1 kg, saya ambil"]
    restates: udang 1 kg dengan harga biasa, ambil sendiri
    wants: {lines: {UD: 1}, total: 90000}
---
title: Sold out, so another colour
shop: glowy
wishes:
  - says: [lip cream merah bata 1 kak, "yaudah yg nude aja 1, kirim ke Jl. Cendrawasih 8 Makassar"]
    restates: lip cream nude 1 saja, kirim ke Jl. Cendrawasih 8, Makassar
    wants: {lines: {LC-NU: 1}, total: 60000, address: cendrawasih}
---
title: Sold out, so nothing
shop: segar
wishes:
  - says: [cumi 1 kg ada bu?, "oh ya udah, lain kali aja"]
---
title: Just asking
shop: rejeki
wishes:
  - says: [gas 3kg masih ada?, kalau yg 12 kg harganya brp?, ongkirnya brp pak?, oke makasih infonya]
