name: Dapur Mak Ijah
about: Nasi kotak dan lauk rumahan di Bekasi.
address: Jl. Kemakmuran 17, Bekasi
hours: 07.00–20.00
shipping: {flat_fee: 0}
policies: [Pesanan di atas 30 kotak mohon sehari sebelumnya.]
products:
  - name: Nasi Kotak Ayam
    category: Nasi Kotak
    variants:
      - {sku: NA-B, name: Bakar, price: 28000, stock: 60}
      - {sku: NA-G, name: Goreng, price: 26000, stock: 60}
  - {name: Nasi Kotak Rendang, category: Nasi Kotak, sku: NR, price: 35000, stock: 40}
  - {name: Nasi Uduk, category: Sarapan, sku: NU, price: 15000, stock: 50}
  - {name: Sambal Goreng Kentang, category: Lauk, sku: SG, price: 20000, stock: 20}
  - {name: Sayur Asem, category: Sayur, sku: SA, price: 12000, stock: 25}
  - name: Es Teh
    category: Minuman
    variants:
      - {sku: ET-M, name: Manis, price: 5000, stock: 100}
      - {sku: ET-T, name: Tawar, price: 3000, stock: 100}
  - {name: Kerupuk Udang, category: Lauk, sku: KU, price: 8000, stock: 60}
  - {name: Puding Cokelat, category: Dessert, sku: PD, price: 10000, stock: 30}
