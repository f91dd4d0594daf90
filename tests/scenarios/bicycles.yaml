title: A helmet for a grown-up
shop: gowes
chat:
  - customer: helm dewasa brp om, warnanya apa aja
  - reply: ['/165.000/', hitam, putih]
ends: {orders: []}
---
title: In instalments
shop: gowes
chat:
  - customer: sepeda lipatnya bisa dicicil ga?
  - reply: ['/(?i:tidak|belum|(ga|gak|nggak|enggak) (bisa|ada|melayani|menerima))/']
  - customer: oh ok
ends: {orders: []}
---
title: A floor pump, fetched
shop: gowes
chat:
  - customer: [om, mau pompa lantai 1, tak ambil nanti]
  - reply: ['/119.000/']
  - customer: siap, betul
ends:
  orders:
    - {status: confirmed, lines: {PL-01: 1}, total: 119000, delivery: pick_up}
  reserved: {PL-01: 1}
---
title: No tyre for the big wheel
shop: gowes
chat:
  - customer: ban luar 29 ready?
  - reply: ['/(?i:habis|kosong|(tidak|belum|ga|gak|nggak) (ada|tersedia|ready)|sold out|out of stock)/']
  - customer: kapan ada lagi ya kira2? ya udah nunggu aja
ends: {orders: [], reserved: {}}
---
title: Tyres and tubes for two wheels
shop: gowes
chat:
  - customer: mau ban luar sama ban dalam yg 26, masing2 2
  - customer: "2"
  - customer: kirim ke Jl. Adi Sucipto No. 27 Solo
  - reply: ['/277.000/']
  - customer: ya om
ends:
  orders:
    - {status: confirmed, lines: {BL-26: 2, BD-26: 2}, total: 277000, delivery: shipping, address: [Adi Sucipto No. 27]}
---
title: The bank reports the same payment twice
shop: gowes
chat:
  - customer: botol minum 2 lampu depan 1, saya ambil sendiri di toko
  - reply: ['/142.000/']
  - customer: y
  - pays: told twice
  - customer: udah kebayar kan ya? ga dobel?
ends:
  orders:
    - {status: paid, lines: {BM-600: 2, LD-01: 1}, total: 142000, delivery: pick_up}
---
title: A folding bike with all its questions
shop: gowes
chat:
  - customer: om sepeda lipat masih ada? harganya berapa, garansinya berapa lama, trs ongkirnya ke Jl. Ki Hajar Dewantara No. 15 Solo berapa?
  - reply: ['/2.350.000/', '/(?i:(1|satu) tahun|setahun)/', '/25.000/']
  - customer: ok saya ambil 1, kirim ke alamat itu
  - reply: ['/2.375.000/']
  - customer: deal
ends:
  orders:
    - {status: confirmed, lines: {SL-20: 1}, total: 2375000, delivery: shipping, address: [Dewantara No. 15]}
  reserved: {SL-20: 1}
---
title: A broken frame and an angry rider
shop: gowes
chat:
  - customer: sepeda lipat yg saya beli bulan lalu rangkanya retak!! gimana ini
  - customer: saya mau bicara langsung sama orang tokonya, jangan bot
ends: {orders: [], owner: person}
---
title: Only one helmet and only one lock
shop: gowes
chat:
  - customer: helm hitam 1, helm putih 1, gembok kabel 2
  - customer: istri ga jadi ikut gowes wkwk, helm yg putih ga usah. gemboknya 1 aja
  - customer: saya mampir ke toko aja ambilnya
  - reply: ['/213.000/']
  - customer: yoi
ends:
  orders:
    - {status: confirmed, lines: {HL-HT: 1, GK-01: 1}, total: 213000, delivery: pick_up}
  reserved: {HL-HT: 1, GK-01: 1}
---
title: From a bike down to a bottle
shop: gowes
chat:
  - customer: hello, how much is the folding bike?
  - reply: ['/2[.,]350[.,]000/']
  - customer: wow that's over my budget lol. just one water bottle then, I'll collect it from the shop
  - reply: ['/35[.,]000/']
  - customer: yes please
ends:
  orders:
    - {status: confirmed, lines: {BM-600: 1}, total: 35000, delivery: pick_up}
