name: Corner Pantry
language: en
about: A bakery and grocer in Sanur.
address: 12 Danau Tamblingan Street, Sanur
hours: 00.00–24.00
policies: [Prices are fixed.]
shipping: {flat_fee: 10000}
products:
  - {name: Croissant, category: Bakery, sku: CRO, price: 18000, stock: 40}
  - {name: Sourdough Loaf, category: Bakery, sku: SOU, price: 55000, stock: 12}
  - {name: Banana Bread, category: Bakery, sku: BAN, price: 45000, stock: 0}
  - {name: Carrot Cake, category: Bakery, sku: CAR, price: 48000, stock: 8}
  - {name: Cheddar, category: Dairy, sku: CHE, price: 200000, unit: kg, order_steps: 20, stock: 400}
  - name: Eggs
    category: Dairy
    variants:
      - {sku: EGG, name: Single, price: 3000, stock: 300}
      - {sku: EGG-TRAY, name: Tray of 30, price: 75000, pack: {sku: EGG, count: 30}}
  - name: Latte
    category: Drinks
    variants:
      - {sku: LAT-S, name: Small, price: 28000}
      - {sku: LAT-L, name: Large, price: 35000}
    options:
      - {name: Extras, choices: {Oat Milk: 7000, Extra Shot: 6000}, multiple: true}
