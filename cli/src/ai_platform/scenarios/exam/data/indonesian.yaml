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
---
title: One of many cements
shop: makmur
wishes:
  - says: [semen ada apa aja mas?, "tiga roda yg 50 kg 8 sak, sama semen putihnya yg kiloan 2. tak ambil sendiri"]
    restates: semen Tiga Roda 50 kg 8 sak dan semen putih 1 kg 2, ambil sendiri
    wants: {lines: {STR-50: 8, SPT-1: 2}, total: 538000}
---
title: Names that differ in one word
shop: makmur
wishes:
  - says: hollow galvalum 4x4 12 batang, hollow galvanis 2x4 3 batang, perekat granit 25kg 2. kirim ke Jl. Kebon Agung, ngarep SD Tlogoadi, Mlati
    wants: {lines: {HGM-4X4: 12, HGS-2X4: 3, SIG-25: 2}, total: 808000, address: kebon agung}
---
title: Sizes that are fractions, and a district with a namesake
shop: makmur
wishes:
  - says: pipa rucika aw 3/4 5 btg, rucika D 3 inci 2 btg, knee drat dalam 3/4 4. anter ke jl seturan raya 9, depok. bayar ke sopir
    wants: {lines: {PRA-34: 5, PRD-3: 2, KD-34: 4}, total: 506000, address: seturan, payment: cod}
---
title: The cheapest of several
shop: makmur
wishes:
  - says: keramik lantai 40x40 putih polos yg paling murah 15 dus, nat putih 3, saya ambil
    wants: {lines: {A40-PP: 15, NAT-PUT: 3}, total: 822000}
---
title: The street follows a fee
shop: makmur
wishes:
  - says: [ongkir ke kalasan brp?, "avitex eksterior abu 2, kuas 4 inci 1", "Jl. Cangkringan 21, pagar ijo"]
    restates: Avitex eksterior 5 kg abu 2 dan kuas 4 inci 1, kirim ke Jl. Cangkringan 21, Kalasan
    wants: {lines: {AE5-ABU: 2, KU-4: 1}, total: 493000, address: cangkringan}
---
title: An open line that she answers
shop: makmur
wishes:
  - says:
      - semen tiga roda 50kg 10 sak, bendrat 3 kg, paku kayu 7cm 2 kg, besi 10 sni 15 batang, triplek biasa 9mm 4, ember semen besar 3, sendok semen 8 inci 2. kirim ke Jl. Kebon Agung 12, Mlati
      - yg ulir
    restates: semen tiga roda 50kg 10 sak, bendrat 3 kg, paku kayu 7cm 2 kg, besi ulir 10 sni 15 batang, triplek biasa 9mm 4, ember semen besar 3, sendok semen 8 inci 2, kirim ke Jl. Kebon Agung 12, Mlati
    wants: {lines: {STR-50: 10, BEN-1: 3, PK-7: 2, TRI-9: 4, EMB-BES: 3, SEN-8: 2, BUS-10: 15}, total: 2448000, address: kebon agung}
---
title: An open line and a bare oke
shop: makmur
wishes:
  - says:
      - rucika aw 1/2 6 batang, knee biasa 1/2 10, tee 1/2 4, sok drat dalam 1/2 3, sok drat luar 1/2 3, lem pipa tube 2, pipa wavin 3 inci 2 batang. ambil sendiri
      - oke
      - oh, wavinnya yg D aja
    restates: rucika aw 1/2 6 batang, knee biasa 1/2 10, tee 1/2 4, sok drat dalam 1/2 3, sok drat luar 1/2 3, lem pipa tube 2, pipa wavin D 3 inci 2 batang, ambil sendiri
    wants: {lines: {PRA-12: 6, KN-12: 10, TE-12: 4, SD-12: 3, SL-12: 3, LEM-TUB: 2, PWD-3: 2}, total: 530000}
---
title: An open line that she drops
shop: makmur
wishes:
  - says:
      - avitex interior 5kg putih 3, avian hitam 2, kuas 3 inci 2, rol besar 1, thinner A 1, keramik 40x40 putih polos 12 dus. kirim ke Jl. Palagan 40, Ngaglik, transfer
      - keramiknya ga usah dulu deh
    restates: avitex interior 5kg putih 3, avian hitam 2, kuas 3 inci 2, rol besar 1, thinner A 1, tanpa keramik, kirim ke Jl. Palagan 40, Ngaglik, transfer
    wants: {lines: {AI5-PUT: 3, AV1-HIT: 2, KU-3: 2, ROL-BES: 1, TH-A: 1}, total: 679000, address: palagan, payment: bank_transfer}
---
title: Two open lines, answered one by one
shop: makmur
wishes:
  - says:
      - semen gresik 20 sak, besi polos sni 8mm 30, bendrat 5 kg, paku beton 5cm 2 kotak, gipsum 10 lembar, seng 240 6 lembar. kirim ke Jl. Godean km 5 no 3, Gamping
      - semennya yg 40 kg
      - gipsum jayaboard
    restates: semen Gresik 40 kg 20, besi polos SNI 8 mm 30, bendrat 5 kg, paku beton 5 cm 2, gipsum Jayaboard 10, seng 240 cm 6, kirim ke Jl. Godean km 5 no 3, Gamping
    wants: {lines: {SGR-40: 20, BPS-8: 30, BEN-1: 5, PB-5: 2, GIP-JAY: 10, SG-240: 6}, total: 3753000, address: godean}
---
title: A note after the order
shop: makmur
wishes:
  - says: semen dynamix 40kg 6 sak, kirim ke Jl. Kebon Agung 12, Mlati
    wants: {lines: {SDY-40: 6}, total: 326000, address: kebon agung}
  - says: oh iya mas, nanti tolong diturunkan di garasi ya
    wants: {lines: {SDY-40: 6}, total: 326000, address: kebon agung, detail: garasi}
---
title: Someone else collects the order
shop: makmur
wishes:
  - says: triplek melamin 3mm 5 lembar, diambil
    wants: {lines: {TRM-3: 5}, total: 490000}
  - says: yg ambil nanti tukang saya, namanya Pardi
    wants: {lines: {TRM-3: 5}, total: 490000, detail: Pardi}
---
title: Another way to pay after the order
shop: makmur
wishes:
  - says: no drop abu 2, kirim ke Jl. Palagan 40, Ngaglik. saya transfer
    wants: {lines: {ND4-ABU: 2}, total: 450000, address: palagan, payment: bank_transfer}
  - says: mbanking saya error, bayar ke sopir aja ya
    wants: {lines: {ND4-ABU: 2}, total: 450000, address: palagan, payment: cod}
---
title: A question and more goods after the order
shop: makmur
wishes:
  - says: spandek 400 cm 8 lembar, kirim ke Jl. Kaliurang km 17 no 2, Pakem, COD
    wants: {lines: {SP-400: 8}, total: 1500000, address: kaliurang, payment: cod}
  - says: itu totalnya udah sama ongkir kan?
    wants: {lines: {SP-400: 8}, total: 1500000, address: kaliurang, payment: cod}
  - says: sekalian paku kayu 10cm 2 kg mas
    restates: pesanan tadi ditambah paku kayu 10 cm 2 kg, spandeknya tetap 8, alamat sama, COD
    wants: {lines: {SP-400: 8, PK-10: 2}, total: 1536000, address: kaliurang, payment: cod}
---
title: Like last time, with a change
shop: makmur
last_time:
  says: semen gresik 50kg 10 sak sama bendrat 2 kg, kirim ke Jl. Kebon Agung 12, Mlati, COD
  wants: {lines: {SGR-50: 10, BEN-1: 2}, total: 710000, address: kebon agung, payment: cod}
wishes:
  - says: mas pesen kayak kemarin lagi, tapi semennya 15
    restates: semen Gresik 50 kg 15 sak dan bendrat 2 kg, kirim ke Jl. Kebon Agung 12, Mlati, COD
    wants: {lines: {SGR-50: 15, BEN-1: 2}, total: 1035000, address: kebon agung, payment: cod}
