# Chats that staff answered. They are model-written, and their endings are model-labelled.
title: A plain sale
shop: rejeki
chat:
  - pak galon 2 anter ke Jl. Melon 4 ya
  - "> siap, 40rb ongkir 5rb jadi 45rb"
order: {lines: {AG: 2}, total: 45000, address: melon}
---
title: A sale without a price
shop: rejeki
chat:
  - gas 3 kilo 2 tabung pak, nanti saya ambil
  - "> oke bu, saya siapkan"
order: {lines: {GT-3: 2}, total: 44000}
---
title: Weights in grams and ons
shop: segar
chat:
  - bu cabe rawit 250 gram, bawang merah 2 ons. saya ambil ya
  - "> iya mba, 23rb ya"
order: {lines: {CR: 0.25, BM: 0.2}, total: 23000}
---
title: The weight on the scale
shop: segar
chat:
  - nila sekiloan ya bu, ga pake bumbu, saya ambil
  - "> ini pas ditimbang 1,2 kg, jadi 43.200 ya"
  - oke bu gpp
order: {lines: {NI: 1.2}, total: 43200}
---
title: A carton
shop: segar
chat:
  - mi goreng sedus brp bu?
  - "> 120rb"
  - mau 2 dus, nanti suami yg ambil
  - "> siap"
order: {lines: {MI-DUS: 2}, total: 240000}
---
title: Toppings
shop: martabak
chat:
  - bang manis besar keju kacang 1, es teh 2, gw ambil
  - "> oke 54rb, 15 menit ya"
order: {lines: {MM-B + Kacang + Keju: 1, ET: 2}, total: 54000}
---
title: A changed quantity
shop: glowy
chat:
  - kak sunscreen 3 ya, aku ambil di toko
  - "> siap kak"
  - eh 2 aja deh
  - "> oke 2 ya, 136rb"
order: {lines: {SS-50: 2}, total: 136000}
---
title: An addition
shop: segar
chat:
  - tempe 2 kangkung 3, anter ke Jl. Kenanga 5
  - "> siap bu"
  - tambah tomat setengah kilo
  - "> oke, semuanya 34rb sama ongkir"
order: {lines: {TE: 2, KA: 3, TO: 0.5}, total: 34000, address: kenanga}
---
title: A price that staff lowered
shop: kania
chat:
  - daster batik brp kak?
  - "> 85rb kak"
  - ambil 2 jadi 75 satunya boleh? aku ke toko
  - "> 80rb deh satunya"
  - oke deal 2 ya
  - "> sip, 160rb ya"
order: {lines: {DB: 2}, total: 160000}
---
title: A price that staff refused
shop: segar
chat:
  - udang sekilo 75rb ya bu
  - "> ga bisa mba, pas 90rb"
  - ya udah deh sekilo, saya ambil
  - "> oke"
order: {lines: {UD: 1}, total: 90000}
---
title: Sold out, so another colour
shop: glowy
chat:
  - lip cream merah bata 1 kak, aku ambil
  - "> merah bata habis kak, adanya nude sama pink"
  - pink aja
  - "> oke pink 1, 49rb"
order: {lines: {LC-PK: 1}, total: 49000}
---
title: A transfer that staff confirm
shop: kania
chat:
  - kulot L 1 kirim ke Jl. Akses UI 30 Depok
  - "> 120rb + ongkir 15rb jadi 135rb kak"
  - udah tf ya kak
  - "> iya 135rb sudah masuk, makasih"
order: {lines: {CK-L: 1}, total: 135000, address: akses}
payment: {amount: 135000}
---
title: A deposit
shop: rejeki
chat:
  - pak beras 25kg 1 karung, besok saya ambil. DP dulu boleh?
  - "> boleh, total 340rb, DP 100rb ya"
  - sudah saya transfer 100rb
  - "> DP 100rb sudah masuk bu"
order: {lines: {BK: 1}, total: 340000}
payment: {amount: 100000}
---
title: A transfer that only the customer claims
shop: glowy
chat:
  - bedak tabur 2 kak, aku ambil sore
  - "> oke 90rb ya"
  - udah aku tf 90rb
  - "> bentar aku cek dulu ya"
order: {lines: {BT-01: 2}, total: 90000}
payment: {amount: 90000, confirmed: false}
---
title: A promise to pay
shop: rejeki
chat:
  - gas 12 kg 1 pak, saya ambil. transfernya nanti malam ya
  - "> oke bu, 215rb"
order: {lines: {GT-12: 1}, total: 215000}
---
title: Money for an old debt
shop: segar
chat:
  - bu yg belanjaan bulan lalu 130rb udah ku tf
  - "> iya 130rb udah masuk, makasih mba"
payment: {amount: 130000}
---
title: Only questions
shop: kania
chat:
  - kemeja linen ada warna apa kak?
  - "> krem sama sage, 189rb"
  - oke aku pikir2 dulu ya
  - "> siap kak"
---
title: A cancelled order
shop: martabak
chat:
  - telor ayam pedes 2 bang, saya ambil
  - "> oke 60rb"
  - bang maaf ga jadi, ujan gede
  - "> oke gpp, batal ya"
---
title: The shop's own purchase
shop: segar
chat:
  - Bu Nur, udang dari tambak baru datang, 70rb sekilo. mau ambil berapa?
  - "> saya ambil 10 kg pak, kirim ke lapak ya"
  - siap bu, 700rb
  - "> sudah saya transfer pak"
---
title: A family errand
shop: rejeki
chat:
  - pak, nanti pulang bawain galon 1 buat rumah ya, adek udah tidur
  - "> iya mah, bapak pulang jam 9"
