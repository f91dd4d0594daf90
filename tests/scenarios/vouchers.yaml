title: A code after the recap lowers the total
chat:
  - customer: 2 cinnamon roll, ambil sendiri
  - customer: pakai voucher hemat10 ya
  - reply: ["Potongan (HEMAT10): -Rp5.600"]
  - customer: ya
  - pays: exactly
ends:
  orders:
    - {status: paid, total: 50400, payments: [{status: paid, amount: 50400}]}
---
title: A code comes before the basket
chat:
  - customer: saya punya kode promo HEMAT10
  - customer: pesan 2 cinnamon roll
  - reply: [HEMAT10]
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, total: 50400}
---
title: Too little for the voucher, and a code that does not exist
chat:
  - customer: 1 cinnamon roll, ambil sendiri, pakai voucher HEMAT10
  - reply: [Rp40.000]
  - customer: voucher DISKON50
  - reply_lacks: [Potongan]
ends:
  orders:
    - {status: draft, total: 28000}
---
title: Takes the voucher off again, in English
chat:
  - customer: I want 2 cinnamon roll, pick up please
  - customer: use coupon HEMAT10
  - reply: ["-Rp5.600"]
  - customer: remove the coupon please
  - customer: "yes"
ends:
  orders:
    - {status: confirmed, total: 56000}
---
title: Free shipping, with tax on the food only
shop: warung-promo
chat:
  - customer: 2 nasi goreng, kirim ke Jl. Melati 5, Bandung
  - customer: pake voucher ONGKIR
  - reply: ["Potongan ongkir (ONGKIR): -Rp10.000", "Pajak (PB1 10%): Rp6.000"]
  - customer: ya
  - pays: exactly
ends:
  orders:
    - {status: paid, total: 66000}
---
title: A voucher for one use comes back when the order expires
shop: warung-promo
chat:
  - customer: 1 nasi goreng, ambil sendiri, pakai voucher BARU-20
  - customer: ya
  - wait: 2 h
  - customer: pesan 2 nasi goreng, ambil sendiri, pakai voucher BARU-20
  - customer: ya
ends:
  orders:
    - {status: expired, total: 11000}
    - {status: confirmed, total: 44000}
---
title: Nothing is left to pay
shop: warung-promo
chat:
  - customer: 1 es jeruk, ambil sendiri, pakai voucher TRAKTIR
  - customer: ya
  - reply_lacks: ["/pay/", Maaf]
ends:
  orders:
    - {status: paid, total: 0, payments: []}
  on_hand: {EJ: 99}
