name: Toko Bangunan Maju
about: Bahan dan alat bangunan.
shipping: {flat_fee: 15000}
products:
  - {name: Kuas, category: Alat, sku: KUAS, price: 12000, stock: 50}
  - {name: Besi 8 Polos, category: Besi, sku: B8-P, price: 48000, stock: 100}
  - {name: Besi 10 Polos, category: Besi, sku: B10-P, price: 72000, stock: 100}
  - {name: Besi 10 Ulir, category: Besi, sku: B10-U, price: 81000, stock: 100}
