title: A number that ends a name is no quantity
shop: bangunan
chat:
  - customer: mau 2 kuas dan 5 besi 10, kirim ke Jl. Dago 10, Bandung
  - reply: [Kuas × 2, Besi 10 Polos, Besi 10 Ulir]
  - customer: yang ulir
  - customer: ya
ends:
  orders:
    - {status: confirmed, lines: {KUAS: 2, B10-U: 5}}
