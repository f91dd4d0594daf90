title: One more, then one less, then another size
chat:
  - customer: pesan 1 cappuccino regular sama 2 donat kentang
  - customer: donatnya jadi 4 ya
  - customer: eh cappuccinonya ganti yang large
  - customer: ambil sendiri aja
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KP-CAP-L: 1, RP-DON: 4}, total: 73000}
---
title: Taken out again
chat:
  - customer: mau croissant mentega 2, roti bakar srikaya 1
  - customer: roti bakarnya ga jadi
  - customer: ambil di toko
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {RP-CRO: 2}, total: 48000}
---
title: '"Make it three" is about the last thing'
chat:
  - customer: croissant almond 1 kak
  - customer: jadi 3
  - customer: saya ambil
  - customer: iya
ends:
  orders:
    - {status: confirmed, lines: {RP-CRA: 3}}
---
title: Corrected in the same breath
chat:
  - customer: [mau 2 croissant mentega, eh 3 aja deh, "sama air mineral 1"]
  - customer: pick up ya
  - customer: ok
ends:
  orders:
    - {status: confirmed, lines: {RP-CRO: 3, NK-AIR-B: 1}, total: 80000}
---
title: One thing instead of another
chat:
  - customer: pesan 2 croissant mentega dong
  - customer: ganti croissantnya jadi donat kentang
  - customer: ambil di tempat
  - customer: deal
ends:
  orders:
    - {status: confirmed, lines: {RP-DON: 2}, total: 20000}
---
title: A change after the bill makes a new bill
chat:
  - customer: 1 tiramisu potong, diambil ya
  - reply: [Rp40.000, "Balas *YA*"]
  - customer: tambah 1 red velvet potong
  - reply: [Rp76.000, "Balas *YA*"]
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KU-TIR-S: 1, KU-RED-S: 1}, total: 76000}
---
title: '"Yes, but" is no yes'
chat:
  - customer: teh tarik panas 1, ambil sendiri
  - customer: ya tapi yang dingin
  - reply: [Dingin]
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {NK-TRK-I: 1}, total: 20000}
---
title: Two more of what is there
chat:
  - customer: pesan 1 brownies panggang potong
  - customer: tambah 2 lagi
  - customer: udah, ambil sendiri
  - customer: lanjut
ends:
  orders:
    - {status: confirmed, lines: {KU-BRW-S: 3}, total: 66000}
---
title: Called off before the yes
chat:
  - customer: mau 2 flat white, ambil di toko
  - customer: batal aja deh kak
ends:
  orders:
    - {status: cancelled}
  reserved: {}
---
title: Called off after the yes, and the stock is free again
chat:
  - customer: mau 2 flat white, ambil di toko
  - customer: ya
  - customer: maaf kak pesanannya dibatalin ya
  - customer: ya
ends:
  orders:
    - {status: cancelled}
  reserved: {}
---
title: The third item of the basket
chat:
  - customer: 1 espresso double, 1 affogato, 1 kopi jahe rempah
  - customer: hapus affogatonya, kopi jahenya 2
  - customer: pickup
  - customer: yes
ends:
  orders:
    - {status: confirmed, lines: {KP-ESP-D: 1, KP-JAH-R: 2}, total: 60000}
