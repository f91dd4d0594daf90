name: Warung Promo
shipping: {flat_fee: 10000}
tax: {name: PB1, percent: 10}
vouchers:
  ONGKIR: {free_shipping: true}
  BARU-20: {amount_off: 20000, max_uses_per_customer: 1}
  TRAKTIR: {percent_off: 100}
products:
  - {name: Nasi Goreng, sku: NG, price: 30000}
  - {name: Es Jeruk, sku: EJ, price: 8000}
