title: After ordering, more goods join the unpaid order
chat:
  - customer: 2 donat kentang, kirim ke Jl. Gatot Subroto 200, Bandung
  - customer: ya
  - customer: tambah 1 cinnamon roll
  - reply: [Donat Kentang × 2, Cinnamon Roll × 1]
  - customer: ya
  - customer: add 1 donat kentang
  - customer: "yes"
ends:
  orders:
    - {status: confirmed, lines: {RP-DON: 3, RP-CIN: 1}}
---
title: After ordering, goods for another address are a second order
chat:
  - customer: 2 donat kentang, kirim ke Jl. Gatot Subroto 200, Bandung
  - customer: ya
  - customer: tambah 1 cinnamon roll, kirim ke Jl. Dago 10, Bandung
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {RP-DON: 2}, address: [Gatot]}
    - {status: confirmed, lines: {RP-CIN: 1}, address: [Dago]}
---
title: After ordering twice, only the named order changes
chat:
  - customer: 2 donat kentang, ambil sendiri
  - customer: ya
  - customer: mau pesan lagi 1 donat kentang, ambil sendiri
  - customer: ya
  - customer: pesanan KB-2612-0009 donatnya jadi 7
  - reply_lacks: [× 7]
  - customer: pesanan 0002 tetap, pesanan 0001 donatnya jadi 6
  - reply: [Satu per satu]
  - customer: pesanan 0001 donatnya jadi 3
  - customer: ya
  - customer: pesanan 0001 tambah 1 cinnamon roll
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {RP-DON: 3, RP-CIN: 1}}
    - {status: confirmed, lines: {RP-DON: 1}}
---
title: After ordering twice, a begun change does not take the change of the other order
chat:
  - customer: 2 donat kentang, ambil sendiri
  - customer: ya
  - customer: mau pesan lagi 1 donat kentang, ambil sendiri
  - customer: ya
  - customer: donatnya jadi 5
  - customer: pesanan 0001 donatnya jadi 5
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {RP-DON: 5}}
    - {status: confirmed, lines: {RP-DON: 1}}
---
title: After ordering, a note is saved at once
chat:
  - customer: 2 donat kentang, kirim ke Jl. Gatot Subroto 200, Bandung
  - customer: ya
  - customer: "catatan: titip di pos satpam"
  - reply: [sudah kami ubah, titip di pos satpam]
  - customer: "catatan: jangan ketuk pintu"
  - reply: [sudah kami ubah, titip di pos satpam, jangan ketuk pintu]
ends:
  orders:
    - {status: confirmed, lines: {RP-DON: 2}}
---
title: After ordering, a yes to a change that her payment has overtaken goes to staff
chat:
  - customer: 2 donat kentang, ambil sendiri
  - customer: ya
  - customer: tambah 1 cinnamon roll
  - pays: exactly
  - customer: ya
  - reply: [sudah diteruskan ke tim, 1 × Cinnamon Roll]
  - reply_lacks: [tanpa catatan, sekali lagi]
ends:
  orders:
    - {status: paid, lines: {RP-DON: 2}}
