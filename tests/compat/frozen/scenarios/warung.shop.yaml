name: Warung Bu Tini
address: Jl. Cihapit 8, Bandung
shipping: {flat_fee: 10000}
payment:
  methods: [bank_transfer, cod]
  unique_amount: true
  cod_limit: 100000
  cod_area: [Bandung]
products:
  - {name: Bolu Pandan, category: Kue, sku: BP, price: 45000, stock: 10}
