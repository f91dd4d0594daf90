name: Kania Outfit
about: Baju harian perempuan dan anak, kirim ke seluruh Indonesia.
address: ITC Depok lantai 2 blok C 14
hours: 10.00–20.00
policies:
  - Tukar ukuran boleh dalam 3 hari selama label belum dilepas.
  - Pembayaran lewat transfer, QRIS, atau e-wallet.
shipping: {flat_fee: 15000, free_from: 300000}
products:
  - name: Kaos Polos Katun
    category: Atasan
    description: Katun combed 30s, adem dan tidak menerawang.
    variants:
      - {sku: KP-HT-M, name: Hitam M, price: 65000, stock: 20}
      - {sku: KP-HT-L, name: Hitam L, price: 65000, stock: 15}
      - {sku: KP-PT-M, name: Putih M, price: 65000, stock: 12}
      - {sku: KP-PT-L, name: Putih L, price: 65000, stock: 0}
  - name: Kemeja Linen Oversize
    category: Atasan
    variants:
      - {sku: KL-KR, name: Krem, price: 189000, stock: 6}
      - {sku: KL-SG, name: Sage, price: 189000, stock: 4}
  - name: Celana Kulot
    category: Bawahan
    description: Pinggang karet, bahan rayon.
    variants:
      - {sku: CK-M, name: M, price: 120000, stock: 9}
      - {sku: CK-L, name: L, price: 120000, stock: 9}
      - {sku: CK-XL, name: XL, price: 130000, stock: 5}
  - {name: Hijab Segi Empat Voal, category: Hijab, sku: HV, price: 45000, stock: 60}
  - {name: Pashmina Ceruty, category: Hijab, sku: PC, price: 39000, stock: 40}
  - {name: Daster Batik Pekalongan, category: Daster, sku: DB, price: 85000, stock: 25}
  - {name: Setelan Piyama Anak, category: Anak, description: Usia 3 sampai 8 tahun., sku: PA, price: 95000, stock: 14}
  - {name: Tas Kanvas, category: Aksesori, sku: TK, price: 55000, stock: 30}
