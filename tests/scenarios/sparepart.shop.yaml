name: Roxy Sparepart
address: Jl. Hasyim Ashari 125, Jakarta
shipping: {flat_fee: 12000}
products:
  - name: Tempered Glass
    category: Aksesori
    variants:
      - {sku: TG-IP11, name: iPhone 11, price: 25000}
      - {sku: TG-IP12, name: iPhone 12, price: 25000}
      - {sku: TG-IP13, name: iPhone 13, price: 25000}
      - {sku: TG-IP13P, name: iPhone 13 Pro, price: 25000}
      - {sku: TG-IP13PM, name: iPhone 13 Pro Max, price: 25000}
      - {sku: TG-A12, name: Samsung A12, price: 25000}
      - {sku: TG-A52, name: Samsung A52, price: 25000}
      - {sku: TG-RN10, name: Redmi Note 10, price: 25000}
      - {sku: TG-RN11, name: Redmi Note 11, price: 25000}
      - {sku: TG-A16, name: Oppo A16, price: 25000}
      - {sku: TG-Y20, name: Vivo Y20, price: 25000}
  - name: Softcase Bening
    category: Aksesori
    variants:
      - {sku: SC-IP11, name: iPhone 11, price: 30000}
      - {sku: SC-IP12, name: iPhone 12, price: 30000}
      - {sku: SC-IP13, name: iPhone 13, price: 30000}
      - {sku: SC-IP13P, name: iPhone 13 Pro, price: 30000}
      - {sku: SC-IP13PM, name: iPhone 13 Pro Max, price: 30000}
  - {name: LCD iPhone 11, category: LCD, sku: LCD-IP11, price: 450000}
  - {name: Baterai iPhone 11, category: Baterai, sku: BAT-IP11, price: 180000}
