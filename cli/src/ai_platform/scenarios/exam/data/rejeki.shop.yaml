name: Agen Rejeki
about: Gas, air dan kebutuhan dapur di Sleman.
address: Jl. Kaliurang km 7, Sleman
hours: 06.00–21.00
shipping: {flat_fee: 5000, free_from: 150000}
products:
  - name: Gas Tabung
    category: Gas
    variants:
      - {sku: GT-3, name: 3 kg, price: 22000, stock: 60}
      - {sku: GT-12, name: 12 kg, price: 215000, stock: 15}
  - {name: Air Galon 19 Liter, category: Air, sku: AG, price: 20000, stock: 50}
  - {name: Kompor Satu Tungku, category: Peralatan, sku: KT, price: 175000, stock: 8}
  - {name: Selang Regulator Set, category: Peralatan, sku: SR, price: 85000, stock: 12}
  - {name: Beras Karung 25 kg, category: Sembako, sku: BK, price: 340000, stock: 10}
  - {name: Telur Ayam 1 kg, category: Sembako, sku: TL, price: 29000, stock: 40}
