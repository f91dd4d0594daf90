name: Kriya Jawa
shipping:
  zones:
    - {name: Jawa, places: [Jawa Barat, Jawa Tengah, Jawa Timur], fee: 20000}
  outside: ask_staff
products:
  - {name: Tas Rotan, sku: TAS, price: 150000}
