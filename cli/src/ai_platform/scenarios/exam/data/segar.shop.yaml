name: Lapak Segar Bu Nur
about: Sayur, ikan dan sembako di Depok.
address: Jl. Nusantara 14, Depok
hours: 00.00–24.00
policies: [Harga sudah pas dan tidak bisa ditawar.]
shipping: {flat_fee: 6000}
products:
  - {name: Cabai Rawit, category: Sayur, sku: CR, price: 60000, unit: kg, order_steps: 20, stock: 400}
  - {name: Bawang Merah, category: Sayur, sku: BM, price: 40000, unit: kg, order_steps: 20, stock: 30}
  - {name: Tomat, category: Sayur, sku: TO, price: 14000, unit: kg, order_steps: 20, stock: 30}
  - {name: Udang, category: Ikan, sku: UD, price: 90000, unit: kg, order_steps: 20, stock: 10}
  - {name: Cumi, category: Ikan, sku: CU, price: 80000, unit: kg, order_steps: 20, stock: 0}
  - name: Ikan Nila
    category: Ikan
    sku: NI
    price: 36000
    unit: kg
    order_steps: 20
    stock: 20
    options:
      - {name: Bumbu, choices: {Bumbu Kuning: 3000}, multiple: true, by_count: true}
  - {name: Tempe, category: Lauk, sku: TE, price: 6000, unit: papan, stock: 40}
  - {name: Kangkung, category: Sayur, sku: KA, price: 3000, unit: ikat, stock: 40}
  - name: Mi Goreng Instan
    category: Sembako
    variants:
      - {sku: MI, name: Bungkus, price: 3500, stock: 400}
      - {sku: MI-DUS, name: Dus isi 40, price: 120000, pack: {sku: MI, count: 40}}
