title: Nobody names the only thing there is
shop: madu
chat:
  - customer: halo masih ada?
  - reply: [Madu Hutan]
  - customer: berapaan kak?
  - reply: ['95.000']
  - customer: 3 botol ya, kirim ke Jl. Ijen 25 Malang
  - reply: ['299.000']
  - customer: setengahnya aja deh
  - customer: 2 aja
  - customer: oke
ends: {orders: [{status: confirmed, lines: {MH: 2}, total: 204000, address: Ijen 25}]}
---
title: One, and fetched
shop: madu
chat:
  - customer: mau 1
  - customer: ambil aja
  - customer: oke
ends: {orders: [{status: confirmed, lines: {MH: 1}, delivery: pick_up}]}
