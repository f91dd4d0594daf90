title: What the rackets are for
shop: juara
chat:
  - customer: |-
      raket latihan 4
      kok 2
      buat ekskul
  - customer: kirim jl gejayan 12 jogja
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {RL: 4, KB: 2}, address: gejayan 12}
---
title: Several lines with purpose
shop: juara
chat:
  - customer: mau pesen raket latihan 4 buah, kok 2 slop buat ekskul
  - customer: sama matras yoga 3 buat ibu2 senam
  - customer: kirim jl gejayan 12 jogja
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {RL: 4, KB: 2, MY: 3}, address: gejayan 12}
---
title: A kit by its Indonesian name
shop: juara
chat:
  - customer: kotak p3k 1 sama skipping 2, saya ambil
  - customer: "1"
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {FA: 1, TLP: 2}, delivery: pick_up}
---
title: A kit by its English name
shop: juara
chat:
  - customer: hi, 2 jump ropes and 1 yoga mat please
  - customer: "1"
  - customer: pick up
  - customer: "yes"
ends:
  orders:
    - {status: confirmed, lines: {MY: 1, TLP: 2}, delivery: pick_up}
---
title: A size of what has sizes
shop: juara
chat:
  - customer: sepatu futsal 42 satu, kaos kaki 2
  - customer: ukuran 43 aja
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {SF-43: 1, KK: 2}, delivery: pick_up}
---
title: A size of what has sizes, added after
shop: juara
chat:
  - customer: sepatu futsal 42 satu
  - customer: kaos kaki 2
  - customer: eh ukuran 43 aja
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {SF-43: 1, KK: 2}, delivery: pick_up}
---
title: An address in pieces after the bill
shop: juara
chat:
  - customer: matras yoga 1 kirim ke jl godean km 4
  - customer: gang melati no 3
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {MY: 1}, address: [godean km 4, melati no 3]}
---
title: An address in pieces after the bill, the other way round
shop: juara
chat:
  - customer: matras yoga 1
  - customer: kirim ke perumahan griya asri
  - customer: blok c 12, ring road utara
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {MY: 1}, address: [griya asri, blok c 12]}
---
title: Another address after the bill
shop: juara
chat:
  - customer: matras yoga 1 kirim ke jl godean km 4
  - customer: eh salah, kirim ke jl magelang 20 aja
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {MY: 1}, address: magelang 20}
---
title: How much until free shipping
shop: juara
chat:
  - customer: matras yoga 1, tali lompat 1
  - customer: kurang berapa lagi biar gratis ongkir?
  - reply: [Rp245.000]
  - customer: oh ya udah segitu aja, kirim jl magelang 20
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {MY: 1, TLP: 1}, address: magelang 20}
