title: A basket message is reduced to the stock, and the reply adds nothing to it
shop: demo-sekar
chat:
  - customer: 1 gamis ayana hitam XL
  - customer: |
      Halo Sekar Busana, saya mau pesan:

      50 x Rok Plisket Mayang, Dusty Pink [#RPM-DUS]
      1 x Dress Laras, Sage / L [#LRS-SAG-L]
  - reply: [kami kurangi, Dusty Pink × 2, Sage / L sedang tidak tersedia]
ends:
  orders:
    - {status: draft, lines: {RPM-DUS: 2}}
---
title: Edited lines of a basket message stay out of the basket, and are named
shop: demo-sekar
chat:
  - customer: |
      1 x Blus Kirana, Krem / S [#BLK-KRE-S]
      2 x Dress Laras, Navy / L [#LRS-NAV-M]
      1 x Gamis Ayana, Hitam / M [#AYN-HIT-M] Rp1.000
      1 x Hijab Voal Segi Empat, Sage
  - reply:
      - Dress Laras, Navy / L belum masuk
      - Gamis Ayana, Hitam / M belum masuk
      - Hijab Voal Segi Empat, Sage belum masuk
ends:
  orders:
    - {status: draft, lines: {BLK-KRE-S: 1}}
---
title: A basket message from another shop's page adds nothing
shop: demo-sekar
chat:
  - customer: |
      2 x Dress Laras, Navy / M [#LRS-NAV-M]

      Dari katalog https://toko.example/shop/butik-sari
  - reply: [toko lain]
ends:
  orders: []
---
title: Words added to a basket message are read, and a second basket is a second order
shop: demo-sekar
chat:
  - customer: |
      Halo Sekar Busana, saya mau pesan:

      6 x Seragam Batik Parang, Cokelat / M [#SBP-COK-M]
      ambil sendiri
  - reply: [DP sekarang]
  - customer: ya
  - customer: |
      Halo Sekar Busana, saya mau pesan:

      2 x Dress Laras, Navy / M [#LRS-NAV-M]
ends:
  orders:
    - {status: confirmed, lines: {SBP-COK-M: 6}}
    - {status: draft, lines: {LRS-NAV-M: 2}}
