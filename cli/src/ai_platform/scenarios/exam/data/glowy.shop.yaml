name: Glowy Makassar
about: Kosmetik dan perawatan wajah.
address: Jl. A.P. Pettarani No. 45, Makassar
hours: 10.00–21.00
policies:
  - Semua produk terdaftar di BPOM.
  - Produk yang segelnya sudah dibuka tidak bisa dikembalikan.
  - Pembayaran lewat transfer bank, QRIS, atau e-wallet. Tidak bisa COD.
shipping: {flat_fee: 11000, free_from: 200000}
products:
  - name: Lip Cream Matte
    category: Riasan
    variants:
      - {sku: LC-NU, name: Nude, price: 49000, stock: 18}
      - {sku: LC-PK, name: Pink, price: 49000, stock: 12}
      - {sku: LC-MB, name: Merah Bata, price: 49000, stock: 0}
  - {name: Sunscreen Gel SPF 50, category: Perawatan, description: Isi 50 ml., sku: SS-50, price: 68000, stock: 22}
  - name: Serum Niacinamide
    category: Perawatan
    variants:
      - {sku: SR-20, name: 20 ml, price: 79000, stock: 15}
      - {sku: SR-40, name: 40 ml, price: 139000, stock: 6}
  - name: Sabun Muka
    category: Perawatan
    description: Isi 100 ml.
    variants:
      - {sku: SM-SE, name: Kulit Sensitif, price: 38000, stock: 17}
      - {sku: SM-JE, name: Kulit Berjerawat, price: 42000, stock: 13}
  - {name: Bedak Tabur, category: Riasan, sku: BT-01, price: 45000, stock: 10}
  - {name: Maskara Waterproof, category: Riasan, sku: MK-01, price: 59000, stock: 7}
  - {name: Micellar Water 200 ml, category: Perawatan, sku: MW-200, price: 36000, stock: 0}
  - {name: Kapas Wajah, category: Perawatan, description: Isi 100 lembar., sku: KW-100, price: 12000, stock: 50}
