title: Which one, by a description
shop: murni
chat:
  - customer: brownies kukusnya ada rasa apa aja?
  - reply: [Keju, Original]
  - customer: yg keju deh 2
  - customer: sekalian es cendol 3
  - customer: nanti saya ambil jam 4 ya
  - customer: oke
ends:
  orders:
    - {status: confirmed, lines: {BK-K: 2, EC: 3}, delivery: pick_up}
---
title: Ten of one kind and ten of another
shop: murni
chat:
  - customer: Assalamualaikum, mau pesan nasi kotak 20
  - reply: [Ayam Bakar, Rendang, Empal]
  - customer: 10 ayam bakar 10 rendang
  - customer: alamatnya masjid al huda, jl monjali no 3
  - customer: nggih leres
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {NK-A: 10, NK-R: 10}, address: monjali no 3}
---
title: The part for the right motorbike
shop: motor
chat:
  - customer: bang kampas rem depan 1
  - reply: [Beat, Vario, NMax]
  - customer: buat vario bang
  - customer: sekalian olinya yg 0.8
  - customer: ane ke bengkel aja skalian pasang
  - customer: yoi
ends:
  orders:
    - {status: confirmed, lines: {KR-VR: 1, OM-08: 1}, delivery: pick_up}
---
title: So many of each on a list
shop: murni
chat:
  - customer: bu mau risoles mayo, lemper ayam sama dadar gulung masing2 10 biji ya
  - customer: anter ke Jl Gejayan 45 ya bu
  - customer: iya bener
ends:
  orders:
    - {status: confirmed, lines: {RM: 10, LA: 10, DG: 10}, total: 122000, address: Gejayan 45}
---
title: Two of one thing and one of each kind
shop: beku
chat:
  - customer: bakso sapi dua-duanya 1, dimsum ayam isi 20 nya 2
  - customer: bakso halus 1, bakso urat 1, dimsum ayam isi 20 nya 2
  - customer: udah segitu. dianter ke jl pulo sirih 3 blok a no 1 ya
  - customer: oke betul
ends:
  orders:
    - {status: confirmed, lines: {BS-H: 1, BS-U: 1, DA-20: 2}, address: pulo sirih}
---
title: Sandals for father and son
shop: pakaian
chat:
  - customer: sandal gunung no 43 satu, no 39 satu
  - customer: sama kaos kaki 3 pasang
  - customer: kami ke toko nanti malam
  - customer: ya betul
ends:
  orders:
    - {status: confirmed, lines: {SG-43: 1, SG-39: 1, KKK: 3}, total: 281000}
---
title: Rice for the month
shop: tini
chat:
  - customer: bu tini berasnya yg 10 kilo 1, telor sekilo setengah bisa?
  - customer: "1"
  - customer: ya udah 2 kilo aja telornya
  - customer: anterin ya bu, gang mawar 3 rumah no 8 cikaret
  - customer: nggih bu pas
ends:
  orders:
    - {status: confirmed, lines: {BR10: 1, TLR: 2}, address: gang mawar 3}
---
title: Kinds behind their number
shop: murni
chat:
  - customer: nasi kotak 5 ayam bakar 5 rendang
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {NK-A: 5, NK-R: 5}, delivery: pick_up}
