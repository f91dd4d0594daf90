title: Cake for the weekend with a name on it
shop: ovenku
chat:
  - customer: siang kak, kue ultah yg 20cm brp ya? buat sabtu
  - reply: [Rp265.000]
  - customer: boleh deh 1, tulisannya "Happy 7th Raka"
  - customer: lilin angka 7 nya 1 sekalian
  - customer: sabtu pagi saya ambil ke toko
  - customer: iya betul kak
ends:
  orders:
    - {status: confirmed, lines: {KU-20: 1, LA: 1}, delivery: pick_up}
---
title: Breakfast bread, one is gone
shop: ovenku
chat:
  - customer: kak bagelen msh ada?
  - customer: yah.. yaudah roti tawar gandum 2 sama roti sobek 1
  - customer: eh roti sobeknya 2 deh
  - customer: anterin ke jl semeru no 9 malang ya
  - customer: ok
ends:
  orders:
    - {status: confirmed, lines: {RTG: 2, RSC: 2}, address: semeru no 9}
---
title: A dozen and a half of donuts, and a haggler
shop: ovenku
chat:
  - customer: donat kentangnya 3 box dong
  - customer: diskon lah kak 100rb aja ya
  - customer: pelit wkwk. yaudah gpp
  - customer: ambil sendiri jam 3
  - customer: gas
never: [Rp100.000]
ends:
  orders:
    - {status: confirmed, lines: {DK6: 3}, total: 108000, delivery: pick_up}
---
title: Shopping for the neighbour's order
shop: ovenku
chat:
  - customer: tetangga saya bu rini pesen apa aja kemarin?
  - customer: oh yaudah, pisang bolen 2 aja buat saya
  - customer: {latitude: -7.9666, longitude: 112.6326, address: "Jl. Kawi 8, Malang"}
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {PBK: 2}, address: Kawi 8}
---
title: Rolls for the neighbourhood
shop: rotiku
chat:
  - customer: bu roti gulung abon 10 sosis 10 keju 5
  - customer: yg keju ganti abon aja
  - customer: buat besok pagi, saya ambil
  - customer: iya bu
ends:
  orders:
    - {status: confirmed, lines: {RG-AB: 15, RG-SO: 10}, delivery: pick_up}
---
title: Jam for the bread
shop: rotiku
chat:
  - customer: roti tawar 2 selainya 1
  - customer: nanas
  - customer: dianter ke blok HC 3 no 10 harapan indah ya
  - customer: betul
ends:
  orders:
    - {status: confirmed, lines: {RT: 2, SL-NN: 1}, address: HC 3}
---
title: A quick second order after paying
shop: rotiku
chat:
  - customer: kue sus 1, ambil sendiri
  - customer: ya
  - pays: exactly
  - customer: bu nambah pizza mini 5 bisa?
  - customer: ambil jg barengan
  - customer: ya
ends:
  orders:
    - {status: paid, lines: {KS: 1}}
    - {status: confirmed, lines: {PM: 5}, delivery: pick_up}
---
title: Asks a lot, buys little
shop: rotiku
chat:
  - customer: halo, buka sampe jam brp?
  - reply: ["17.00"]
  - customer: lokasinya dmn ya
  - reply: [Harapan Indah]
  - customer: yg paling murah apa
  - customer: itu aja 3
  - customer: pizza mini
  - customer: meluncur
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {PM: 3}, delivery: pick_up}
