name: Toko Kemas
address: Jl. Riau No. 8, Bandung
hours: 09.00–17.00
shipping:
  area: [Kota Bandung, Cimahi]
  zones:
    - {name: Coblong, places: [Coblong], fee: 5000}
    - {name: Dalam kota, places: [Kota Bandung, Cimahi], fee: 10000, fee_per_kg: 2000}
  lead_minutes: 120
products:
  - {name: Beras Pandan, sku: BRS, price: 70000, weight_grams: 5000}
  - {name: Keripik Tempe, sku: KRP, price: 15000, weight_grams: 200}
