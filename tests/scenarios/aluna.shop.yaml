name: Aluna Modest
address: Jl. Pajajaran 21, Bogor
hours: 09.00–17.00
policies:
  - Pesanan yang dibayar sebelum jam 14.00 dikirim hari itu juga.
  - Tukar ukuran bisa dalam 3 hari setelah paket diterima.
shipping: {like_demo: demo-sekar}
payment: {methods: [bank_transfer, cod]}
products:
  - name: Gamis Aluna
    category: Gamis
    description: Katun toyobo, resleting depan.
    variants:
      - {sku: AL-HIT-S, name: Hitam / S, price: 189000}
      - {sku: AL-HIT-M, name: Hitam / M, price: 189000}
      - {sku: AL-HIT-L, name: Hitam / L, price: 189000}
      - {sku: AL-HIT-XL, name: Hitam / XL, price: 189000}
      - {sku: AL-HIT-XXL, name: Hitam / XXL, price: 204000}
      - {sku: AL-SAG-S, name: Sage / S, price: 189000}
      - {sku: AL-SAG-M, name: Sage / M, price: 189000}
      - {sku: AL-SAG-L, name: Sage / L, price: 189000, stock: 0}
      - {sku: AL-SAG-XL, name: Sage / XL, price: 189000}
      - {sku: AL-SAG-XXL, name: Sage / XXL, price: 204000}
      - {sku: AL-DUS-S, name: Dusty Pink / S, price: 189000}
      - {sku: AL-DUS-M, name: Dusty Pink / M, price: 189000}
      - {sku: AL-DUS-L, name: Dusty Pink / L, price: 189000}
      - {sku: AL-DUS-XL, name: Dusty Pink / XL, price: 189000}
      - {sku: AL-DUS-XXL, name: Dusty Pink / XXL, price: 204000}
      - {sku: AL-MOC-S, name: Mocca / S, price: 189000}
      - {sku: AL-MOC-M, name: Mocca / M, price: 189000}
      - {sku: AL-MOC-L, name: Mocca / L, price: 189000}
      - {sku: AL-MOC-XL, name: Mocca / XL, price: 189000}
      - {sku: AL-MOC-XXL, name: Mocca / XXL, price: 204000}
      - {sku: AL-NAV-S, name: Navy / S, price: 189000}
      - {sku: AL-NAV-M, name: Navy / M, price: 189000}
      - {sku: AL-NAV-L, name: Navy / L, price: 189000}
      - {sku: AL-NAV-XL, name: Navy / XL, price: 189000}
      - {sku: AL-NAV-XXL, name: Navy / XXL, price: 204000}
  - name: Gamis Kirana
    category: Gamis
    variants:
      - {sku: KI-MAR-M, name: Maroon / M, price: 325000}
      - {sku: KI-MAR-L, name: Maroon / L, price: 325000}
      - {sku: KI-MAR-XL, name: Maroon / XL, price: 325000}
      - {sku: KI-SIL-M, name: Silver / M, price: 325000}
      - {sku: KI-SIL-L, name: Silver / L, price: 325000}
      - {sku: KI-SIL-XL, name: Silver / XL, price: 325000}
  - name: Pashmina Ceruty
    category: Hijab
    variants:
      - {sku: PC-HIT, name: Hitam, price: 45000}
      - {sku: PC-SAG, name: Sage, price: 45000}
      - {sku: PC-DUS, name: Dusty Pink, price: 45000}
      - {sku: PC-PIN, name: Pink, price: 45000}
      - {sku: PC-MOC, name: Mocca, price: 45000}
