title: A second order after the first
chat:
  - customer: 1 espresso single, ambil sendiri
  - customer: ya
  - customer: mau pesan lagi 1 donat kentang
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KP-ESP-S: 1}}
    - {status: confirmed, lines: {RP-DON: 1}}
---
title: The same again
chat:
  - customer: 2 kopi susu hangat, ambil di toko
  - customer: ya
  - wait: 3 d
  - customer: pesan lagi yang sama kayak kemarin dong
  - customer: ya
ends:
  orders:
    - {status: expired, lines: {KP-KSH-R: 2}}
    - {status: confirmed, lines: {KP-KSH-R: 2}}
---
title: A basket survives the night
chat:
  - customer: 2 nastar nanas
  - wait: 1 d
  - customer: yang kemarin jadi ya, 3 aja nastarnya
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KU-NAS: 3}, total: 255000}
---
title: A yes that comes too late is asked for again
chat:
  - customer: 1 banana bread potong, ambil sendiri
  - wait: 4 d
  - customer: ya
  - reply: ["Balas *YA*"]
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KU-BAN-S: 1}}
---
title: The price changes before the yes
chat:
  - customer: 1 lapis legit mini, ambil sendiri
  - prices: {KU-LGT: 99000}
  - customer: ya
  - reply: [Rp99.000]
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KU-LGT: 1}, total: 99000}
---
title: The stock goes before the yes
chat:
  - customer: 3 lapis legit mini, ambil sendiri
  - stock: {KU-LGT: 1}
  - customer: ya
  - reply: [Lapis Legit Mini, tinggal 1]
  - customer: ya
  - reply: [Rp95.000]
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KU-LGT: 1}, total: 95000}
  reserved: {KU-LGT: 1}
