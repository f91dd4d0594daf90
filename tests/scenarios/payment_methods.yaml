title: By link, from hello to delivered, with the other methods named once
chat:
  - customer: halo kak
  - customer: pesan 2 croissant mentega
  - customer: ambil sendiri
  - reply: ["Cara bayar: link pembayaran", "Bisa juga transfer bank, QRIS"]
  - reply_lacks: [COD]
  - customer: ya
  - customer: link
  - pays: exactly
  - staff: packs
  - ships: ""
  - staff: delivers
ends:
  orders:
    - {status: delivered, fulfilment: delivered, payment_method: link}
---
title: By transfer, from hello to delivered, after a rejected proof
chat:
  - customer: halo kak
  - customer: 2 donat kentang, kirim ke Jl. Riau 5 Bandung
  - customer: ya, transfer aja
  - reply: ["1234567890", foto buktinya]
  - reply_lacks: ["/pay/", tautan]
  - customer: {photo: blurred}
  - reply: [sedang kami cek]
  - staff: rejects the proof
  - reply: [Dananya belum masuk, sebelum]
  - customer: {photo: sharp, caption: ini ya kak}
  - reply: [sedang kami cek]
  - reply_lacks: [sudah kami terima, Maaf]
  - wait: 5 h
  - staff: approves the proof
  - reply: [sudah kami terima]
  - ships: JNE 1
  - staff: delivers
ends:
  orders:
    - {status: delivered, payment_method: bank_transfer, payments: [{status: paid}]}
  on_hand: {RP-DON: 58}
---
title: By QRIS, from hello to delivered, switched after the order was placed
chat:
  - customer: halo kak
  - customer: 2 donat kentang, ambil di toko
  - customer: ya
  - customer: ganti pakai qris aja
  - reply: ["Cara bayar: QRIS", Pindai kode QRIS]
  - customer: udah bayar kak
  - reply: [belum kami terima, foto buktinya]
  - customer: {photo: receipt}
  - staff: approves the proof
  - ships: ""
  - staff: delivers
ends:
  orders:
    - {status: delivered, payment_method: qris}
  on_hand: {RP-DON: 58}
---
title: In cash at pick-up, from hello to delivered
chat:
  - customer: halo kak
  - customer: 2 donat kentang, bayar tunai
  - customer: ambil sendiri
  - reply: ["Cara bayar: tunai saat ambil"]
  - customer: ya
  - reply: [Bayar tunai di toko]
  - staff: packs
  - ships: ""
  - reply: [siap diambil, "/Bayar \\*Rp[\\d.]+\\* di toko/"]
  - staff: takes the cash
  - reply: [sudah kami terima]
  - reply_lacks: [segera kami siapkan]
ends:
  orders:
    - {status: delivered, payment_method: cash, payments: [{status: paid}]}
  on_hand: {RP-DON: 58}
---
title: By COD, from hello to delivered
chat:
  - customer: halo kak
  - customer: bisa cod?
  - reply: [Rp2.000]
  - customer: 2 donat kentang kirim ke Jl. Riau 5 Bandung, bayar COD ya
  - reply: ["Cara bayar: COD", "(COD): Rp2.000"]
  - customer: ya cod
  - reply: [tunai ke kurir]
  - staff: packs
  - wait: 2 d
  - ships: JNE 2
  - reply: [Siapkan uang tunai]
  - customer: pesanan saya sampai mana?
  - reply: ["dalam pengiriman, dibayar saat diterima"]
  - staff: takes the cash
ends:
  orders:
    - {status: delivered, fulfilment: delivered, payment_method: cod, payments: [{status: paid}]}
  reserved: {}
  on_hand: {RP-DON: 58}
---
title: A COD parcel cannot be cancelled in the chat, and is refused at the door
shop: warung
chat:
  - customer: 1 bolu pandan, COD, kirim ke Jl. Riau 5 Bandung
  - customer: ya
  - ships: JNE 3
  - customer: batalin pesanan saya
  - reply_lacks: ["/\\* dibatalkan/"]
  - staff: takes it back
ends:
  orders:
    - {status: cancelled, fulfilment: returned, total: 55000, payments: []}
  on_hand: {BP: 10}
---
title: COD above the limit or outside the area becomes a transfer with a unique amount
shop: warung
chat:
  - customer: 3 bolu pandan kirim ke Jl. Riau 5 Bandung, cod
  - reply: [batasnya Rp100.000, "Cara bayar: transfer bank", Kode unik]
  - other: 1 bolu pandan kirim ke Jl. Pemuda 5 Surabaya, cod
  - customer: ya
  - reply: [harus persis]
says: [hanya untuk wilayah Bandung]
ends:
  orders:
    - {status: confirmed, payment_method: bank_transfer}
---
title: A transfer for an order that staff cancelled is checked, and its result is told
chat:
  - customer: 2 donat kentang, kirim ke Jl. Riau 5 Bandung
  - customer: ya, transfer aja
  - customer: ya
  - staff: cancels
  - customer: {photo: receipt, caption: sudah transfer ya kak}
  - reply: [sedang kami cek, dibatalkan]
  - reply_lacks: [perlu dibayar]
  - customer: sudah bayar, gimana?
  - reply: [sedang kami cek]
  - staff: rejects the proof
  - reply: [Dananya belum masuk]
  - reply_lacks: [Mohon bayar]
ends:
  orders:
    - {status: cancelled}
---
title: A photo that no model can look at reaches staff, and does not hide the account
chat:
  - customer: 2 donat kentang, kirim ke Jl. Riau 5 Bandung
  - customer: ya, transfer aja
  - customer: ya
  - customer: {photo: box, caption: "kak bisa dibungkus seperti ini? nanti sore saya transfer"}
  - reply: [Kalau itu bukti pembayaran]
  - customer: cara bayarnya gimana?
  - reply: ["1234567890"]
ends:
  orders:
    - {status: confirmed}
---
title: A receipt from a customer without an order reaches staff
chat:
  - customer: {photo: receipt, caption: sudah transfer ya kak}
  - reply: [sedang kami cek]
  - reply_lacks: [perlu dibayar, belum bisa melihat, Belum ada pesanan]
ends:
  orders: []
