name: Martabak Bang Udin
about: Martabak manis dan telur di Bogor.
address: Jl. Pajajaran 21, Bogor
hours: 00.00–24.00
shipping: {flat_fee: 8000}
products:
  - name: Martabak Manis
    category: Martabak
    variants:
      - {sku: MM-K, name: Kecil, price: 20000}
      - {sku: MM-B, name: Besar, price: 35000}
    options:
      - {name: Topping, choices: {Cokelat: 4000, Kacang: 3000, Keju: 6000}, multiple: true}
  - name: Martabak Telur
    category: Martabak
    variants:
      - {sku: MT-A, name: Ayam, price: 30000}
      - {sku: MT-S, name: Sapi, price: 38000}
    options:
      - {name: Rasa, choices: {Pedas: 0, Tidak Pedas: 0}, required: true}
  - {name: Es Teh Manis, category: Minuman, sku: ET, price: 5000}
