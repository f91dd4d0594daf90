name: Toko Elektronik Jaya
about: Aksesori HP dan komputer.
address: Mangga Dua Mall lt 3 no 45
hours: 10.00–19.00
shipping: {flat_fee: 0}
policies: [Garansi toko 7 hari dengan nota.]
products:
  - name: Kabel Data Type-C
    category: Kabel
    variants:
      - {sku: KC1, name: 1 meter, price: 25000, stock: 50}
      - {sku: KC2, name: 2 meter, price: 35000, stock: 40}
  - {name: Kabel Data Micro USB, category: Kabel, sku: KM, price: 15000, stock: 60}
  - name: Charger Fast Charging
    category: Charger
    variants:
      - {sku: CH20, name: 20W, price: 95000, stock: 25}
      - {sku: CH33, name: 33W, price: 135000, stock: 15}
  - {name: Tempered Glass Universal, category: Pelindung, sku: TG, price: 20000, stock: 100}
  - name: Casing Silikon
    category: Pelindung
    variants:
      - {sku: CS-H, name: Hitam, price: 30000, stock: 30}
      - {sku: CS-B, name: Biru, price: 30000, stock: 30}
      - {sku: CS-P, name: Pink, price: 30000, stock: 0}
  - {name: Mouse Wireless, category: Komputer, sku: MW, price: 75000, stock: 20}
  - {name: Keyboard Mechanical, category: Komputer, sku: KB, price: 350000, stock: 5}
  - {name: Flashdisk 32 GB, category: Komputer, sku: F32, price: 60000, stock: 30}
  - {name: Flashdisk 64 GB, category: Komputer, sku: F64, price: 85000, stock: 20}
  - {name: Earphone Bass, category: Audio, sku: EB, price: 45000, stock: 40}
