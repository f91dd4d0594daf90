title: By instant QRIS, from hello to delivered
chat:
  - customer: halo kak
  - customer: pesan 2 croissant mentega
  - customer: ambil sendiri
  - reply: [QRIS (biasa atau otomatis), virtual account BCA/Mandiri]
  - customer: pakai qris otomatis aja
  - reply: ["Cara bayar: QRIS otomatis"]
  - customer: ya
  - reply: [Simpan gambar QRIS, tidak perlu kirim bukti]
  - pays: exactly
  - reply: [sudah kami terima]
  - staff: packs
  - ships: ""
  - staff: delivers
ends:
  orders:
    - {status: delivered, payment_method: dynamic_qris, payments: [{status: paid}]}
---
title: By virtual account, from hello to delivered
chat:
  - customer: halo kak
  - customer: 2 donat kentang, kirim ke Jl. Riau 5 Bandung
  - customer: bayar pakai VA Mandiri
  - reply: ["Cara bayar: virtual account Mandiri"]
  - customer: ya
  - reply: [Transfer ke virtual account Mandiri, "0000"]
  - pays: exactly
  - reply: [sudah kami terima]
  - ships: JNE 1
  - staff: delivers
ends:
  orders:
    - {status: delivered, payment_method: mandiri_va, payments: [{status: paid}]}
  on_hand: {RP-DON: 58}
---
title: From the link to a virtual account after the order was placed
chat:
  - customer: 2 donat kentang, ambil sendiri
  - customer: ya
  - customer: ganti virtual account aja
  - reply: ["Cara bayar: virtual account BCA"]
  - pays: exactly
ends:
  orders:
    - {status: paid, payment_method: bca_va}
