title: Two big bottles to a pin
shop: sri
name: Laras
chat:
  - customer: mbok, kunyit asam yg 1 liter 2 botol ya
  - customer: {latitude: -7.8406, longitude: 110.3695, address: "Jl. Parangtritis 88, Sewon, Bantul"}
  - customer: oke
ends:
  orders:
    - status: confirmed
      lines: {JMS-KA-1L: 2}
      total: 95000
      delivery: shipping
      address: [Parangtritis 88]
---
title: Something for sore muscles
shop: sri
name: Pak Harto
chat:
  - customer: badan saya pegel2 habis nyangkul, cocoknya jamu apa ya?
  - reply: [Beras Kencur]
  - customer: ya sudah beras kencur yang botol kecil 3
ends:
  orders:
    - {status: draft, lines: {JMS-BK-250: 3}}
---
title: Ginger for a visitor, in English
shop: sri
name: Emma
chat:
  - customer: Hi! do you have anything with ginger?
  - reply: [Jahe]
  - customer: great, one bottle of the red ginger syrup please. I'll pick it up at the shop
  - customer: "yes"
ends:
  orders:
    - {status: confirmed, lines: {JMS-SJM: 1}, total: 45000, delivery: pick_up}
---
title: Too far to bring, so the customer comes
shop: sri
name: Wahyu
chat:
  - customer: temulawak 1 liter 1, sirup jahe merah 1
  - customer:
      - kirim ke sini bisa?
      - {latitude: -7.5755, longitude: 110.8243, address: "Jl. Slamet Riyadi 200, Surakarta"}
  - customer: yaudah aku ambil sendiri aja, besok kebetulan ke jogja
  - customer: iya betul
ends:
  orders:
    - {status: confirmed, lines: {JMS-TL-1L: 1, JMS-SJM: 1}, total: 87000, delivery: pick_up}
---
title: Two of each, then one more and one out
shop: sri
name: dita
chat:
  - customer: kunyit asam, beras kencur, temulawak masing2 2 botol yg kecil
  - customer: 1 sama 3
  - customer: eh beras kencurnya tambah 1 lagi, temulawaknya gausah
  - customer: diambil di toko besok pagi
  - customer: yoi
ends:
  orders:
    - {status: confirmed, lines: {JMS-KA-250: 2, JMS-BK-250: 3}, total: 60000, delivery: pick_up}
