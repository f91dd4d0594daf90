title: From hello to paid
chat:
  - customer: halo, 2 donat kentang sama 1 teh tarik dingin, ambil di toko
  - customer: ya
  - reply: ["/pay/"]
  - pays: exactly
  - customer: udah dibayar ya kak
  - reply: [KB-]
ends:
  orders:
    - status: paid
      lines: {RP-DON: 2, NK-TRK-I: 1}
      total: 40000
      payments: [{status: paid, amount: 40000}]
  reserved: {}
  on_hand: {RP-DON: 58, NK-TRK-I: 79}
---
title: Says to have paid, and has not
chat:
  - customer: 1 nastar nanas, ambil sendiri
  - customer: ya
  - customer: udah transfer ya kak, nih buktinya
  - reply_lacks: [lunas, sudah dibayar]
ends:
  orders:
    - {status: confirmed, payments: [{status: open}]}
---
title: Asks for the link again and gets the same
chat:
  - customer: 1 cinnamon roll, ambil di toko
  - customer: ya
  - customer: link bayarnya mana ya?
  - reply: ["/pay/"]
  - pays: exactly
ends:
  orders:
    - {status: paid, payments: [{status: paid, amount: 28000}]}
---
title: The shop is told twice and counts once
chat:
  - customer: 1 french press 350 ml, ambil di toko
  - customer: ya
  - pays: told twice
ends:
  orders:
    - {status: paid, payments: [{status: paid, amount: 145000}]}
  on_hand: {AL-FRP-350: 9}
---
title: Nobody pays, and the stock is free again
chat:
  - customer: 2 lapis legit mini, ambil sendiri
  - customer: ya
  - wait: 2 h
ends:
  orders:
    - {status: expired}
  reserved: {}
---
title: Paid, then wants to cancel
chat:
  - customer: 1 vietnam drip, ambil sendiri
  - customer: ya
  - pays: exactly
  - customer: batalin pesanan saya dong
  - reply: [Permintaan pembatalan]
  - reply_lacks: ["/\\* dibatalkan/"]
ends:
  orders:
    - {status: paid}
---
title: Too little money leaves the order unpaid, and the customer hears it
chat:
  - customer: 2 croissant almond, ambil di toko
  - customer: ya
  - pays: too little
  - wait: 5 min
  - customer: sudah bayar kak
  - reply_lacks: [lunas, belum kami terima]
ends:
  orders:
    - {status: confirmed, lines: {RP-CRA: 2}, total: 64000}
---
title: A page that has run out gives way to a new one
chat:
  - customer: 2 croissant almond, ambil di toko
  - customer: ya
  - pays: too late
  - customer: minta link pembayarannya lagi dong
  - pays: exactly
  - wait: 5 min
ends:
  orders:
    - {status: paid, lines: {RP-CRA: 2}, payments: [{status: expired, amount: 64000}, {status: paid, amount: 64000}]}
---
title: The shop cancels an order, and the goods are free
chat:
  - customer: 2 croissant almond, ambil di toko
  - customer: ya
  - staff: cancels
  - wait: 5 min
  - customer: pesanan saya gimana?
  - reply: [batal]
ends:
  reserved: {}
  orders:
    - {status: cancelled}
---
title: Too much money
chat:
  - customer: 2 croissant almond, ambil di toko
  - customer: ya
  - pays: too much
  - wait: 5 min
ends:
  orders:
    - {status: confirmed}
