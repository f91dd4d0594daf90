title: Options in the customer's words, with a surcharge
chat:
  - customer: mau 2 es kopi kelapa less sugar pakai boba, ambil sendiri
  - reply: ["Gula: Less sugar", "Topping: Boba", Rp62.000]
  - reply_lacks: [Catatan]
  - customer: ya
  - pays: exactly
  - reply: [Struk, "Topping: Boba", "Total: Rp62.000", Lunas]
ends:
  orders:
    - {status: paid, lines: {KD-KLP-R: 2}, total: 62000}
---
title: Options for one of three, and then one fewer
chat:
  - customer: es kopi kelapa 3
  - customer: yang satu tanpa gula ya
  - reply: ["× 2", "× 1", Tanpa gula]
  - customer: kelapanya tambah 1 lagi
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KD-KLP-R: 4}, total: 104000, note: [Tanpa gula]}
  reserved: {KD-KLP-R: 4}
---
title: Options belong to the drink that they follow
chat:
  - customer: 1 es kopi kelapa pakai cincau sama 1 kopi tonik jeruk esnya dikit, ambil sendiri
  - reply: ['/Kelapa.*Cincau.*\n.*Tonik.*Less ice\n/']
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KD-KLP-R: 1, KD-TON-R: 1}, total: 60000}
---
title: A placed order is changed and paid with its new link
chat:
  - customer: 2 donat kentang, ambil sendiri
  - customer: ya
  - customer: eh donatnya jadi 5 ya
  - reply: [Perubahan untuk pesanan, Rp50.000, "Balas *YA*"]
  - customer: ya
  - pays: exactly
ends:
  orders:
    - {status: paid, lines: {RP-DON: 5}, total: 50000}
  reserved: {}
---
title: A placed order gets another address
chat:
  - customer: 2 donat kentang, kirim ke Jl. Gatot Subroto 200, Bandung
  - customer: ya
  - customer: yah salah alamat, harusnya Jl. Gatot Subroto 220, Bandung
  - reply: [sudah kami ubah, "220"]
ends:
  orders:
    - {status: confirmed, lines: {RP-DON: 2}, address: ["220"]}
  reserved: {RP-DON: 2}
---
title: A change is dropped and the placed order stands
chat:
  - customer: 2 donat kentang, ambil sendiri
  - customer: ya
  - customer: tambah 1 cinnamon roll ke pesanan tadi
  - reply: [Donat Kentang, Cinnamon Roll, Rp48.000]
  - customer: batal aja deh
  - reply: [tidak kami ubah]
ends:
  orders:
    - {status: confirmed, lines: {RP-DON: 2}}
  reserved: {RP-DON: 2}
---
title: A catalogue cart with a sold-out and an unknown item
chat:
  - customer: {cart: {RP-CRO: 2, KD-ALP-R: 1, KUE-LAMA: 1}}
  - reply: [Croissant Mentega × 2, KUE-LAMA tidak ada, Alpukat]
  - customer: ambil sendiri
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {RP-CRO: 2}, total: 48000}
---
title: The same as last time keeps the options and takes today's price
chat:
  - customer: 1 es kopi kelapa pakai boba, ambil sendiri
  - customer: ya
  - pays: exactly
  - wait: 7 d
  - prices: {KD-KLP-R: 27000}
  - customer: pesan lagi yang sama kayak kemarin dong
  - reply: ["Topping: Boba", Rp32.000]
ends:
  orders:
    - {status: paid, total: 31000}
    - {lines: {KD-KLP-R: 1}, status: draft, total: 32000}
