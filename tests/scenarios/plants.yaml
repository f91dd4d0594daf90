title: Plants for a balcony
shop: hijau
chat:
  - customer: Hi! do you ship plants? I'm looking for a snake plant and some cactus
  - customer: 1 snake plant, 3 cactus and 1 bag of potting soil please
  - customer: 1 and 2
  - customer: ship to Apartemen Kalibata City tower Ebony unit 12, Jakarta
  - customer: "yes"
ends:
  orders:
    - {status: confirmed, lines: {LM: 1, KM: 3, MT: 1}, address: Kalibata City}
---
title: Pot and soil, then more for the same order
shop: hijau
chat:
  - customer: min pot tanah liat yg kecil 4 ya, pupuk cair 1
  - customer: saya ke kebun aja sore ini
  - customer: oke
  - customer: eh min kurang, media tanam 2 lagi ya
  - customer: diambil bareng tadi
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {PT-15: 4, PC: 1, MT: 2}, delivery: pick_up}
---
title: Cancels and comes back
shop: hijau
chat:
  - customer: gunting tanaman 1 kirim ke jl cihampelas 4 bandung
  - customer: ya
  - customer: kak batalin aja deh kemahalan ongkirnya
  - customer: ya
  - customer: kaktus mini 5 aja, saya ambil
  - customer: ya
ends:
  orders:
    - {status: cancelled, lines: {GT: 1}}
    - {status: confirmed, lines: {KM: 5}, delivery: pick_up}
