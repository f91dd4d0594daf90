name: TB Sumber Makmur
about: Toko bahan bangunan di Sleman. Diantar dengan pikap toko.
address: Jl. Magelang km 8, Mlati, Sleman
hours: 07.00–17.00
policies: [Barang diturunkan di depan rumah., Bisa transfer atau bayar ke sopir (COD).]
shipping:
  zones:
    - {name: Dekat, places: ["Mlati, Sleman", "Ngaglik, Sleman"], fee: 20000}
    - {name: Sedang, places: ["Depok, Sleman", "Gamping, Sleman"], fee: 35000}
    - {name: Jauh, places: ["Kalasan, Sleman", "Pakem, Sleman"], fee: 60000}
payment: {methods: [bank_transfer, cod, cash]}
products:
  - {name: Semen Tiga Roda, category: Semen, variants: [
      {sku: STR-40, name: 40 kg, price: 54000}, {sku: STR-50, name: 50 kg, price: 66000}]}
  - {name: Semen Gresik, category: Semen, variants: [
      {sku: SGR-40, name: 40 kg, price: 53000}, {sku: SGR-50, name: 50 kg, price: 65000}]}
  - {name: Semen Dynamix, category: Semen, variants: [
      {sku: SDY-40, name: 40 kg, price: 51000}, {sku: SDY-50, name: 50 kg, price: 63000}]}
  - {name: Semen Putih Tiga Roda, category: Semen, variants: [
      {sku: SPT-1, name: 1 kg, price: 5000}, {sku: SPT-40, name: 40 kg, price: 118000}]}
  - {name: Semen Instan Perekat Keramik, category: Semen, variants: [
      {sku: SIK-5, name: 5 kg, price: 27000}, {sku: SIK-25, name: 25 kg, price: 98000}]}
  - {name: Semen Instan Perekat Granit, category: Semen, variants: [
      {sku: SIG-5, name: 5 kg, price: 38000}, {sku: SIG-25, name: 25 kg, price: 145000}]}
  - {name: Semen Instan Perekat Bata Ringan, category: Semen, variants: [
      {sku: SIB-20, name: 20 kg, price: 49000}, {sku: SIB-40, name: 40 kg, price: 88000}]}
  - {name: Semen Nat Keramik 1 kg, category: Semen, variants: [
      {sku: NAT-PUT, name: Putih, price: 14000}, {sku: NAT-ABU, name: Abu, price: 15000},
      {sku: NAT-KRE, name: Krem, price: 15000}, {sku: NAT-HIT, name: Hitam, price: 16000}]}
  - {name: Sendok Semen, category: Alat, variants: [
      {sku: SEN-6, name: 6 inci, price: 18000}, {sku: SEN-8, name: 8 inci, price: 24000}]}
  - {name: Ember Semen, category: Alat, variants: [
      {sku: EMB-KEC, name: Kecil, price: 8000}, {sku: EMB-BES, name: Besar, price: 12000}]}
  - {name: Besi Beton Polos SNI, category: Besi, variants: [
      {sku: BPS-6, name: 6 mm, price: 28000}, {sku: BPS-8, name: 8 mm, price: 46000},
      {sku: BPS-10, name: 10 mm, price: 71000}, {sku: BPS-12, name: 12 mm, price: 102000}]}
  - {name: Besi Beton Polos Non-SNI, category: Besi, variants: [
      {sku: BPN-6, name: 6 mm, price: 21000}, {sku: BPN-8, name: 8 mm, price: 36000},
      {sku: BPN-10, name: 10 mm, price: 57000}, {sku: BPN-12, name: 12 mm, price: 84000}]}
  - {name: Besi Beton Ulir SNI, category: Besi, variants: [
      {sku: BUS-10, name: 10 mm, price: 76000}, {sku: BUS-13, name: 13 mm, price: 124000},
      {sku: BUS-16, name: 16 mm, price: 189000}]}
  - {name: Besi Hollow Galvanis, category: Besi, variants: [
      {sku: HGS-2X4, name: 2x4, price: 62000}, {sku: HGS-4X4, name: 4x4, price: 88000},
      {sku: HGS-4X6, name: 4x6, price: 121000}]}
  - {name: Besi Hollow Galvalum, category: Besi, variants: [
      {sku: HGM-2X4, name: 2x4, price: 19000}, {sku: HGM-4X4, name: 4x4, price: 26000}]}
  - {name: Kawat Bendrat, category: Besi, variants: [
      {sku: BEN-1, name: 1 kg, price: 20000}, {sku: BEN-R2, name: Rol 20 kg, price: 345000}]}
  - {name: Paku Kayu 1 kg, category: Paku, variants: [
      {sku: PK-3, name: 3 cm, price: 22000}, {sku: PK-4, name: 4 cm, price: 21000},
      {sku: PK-5, name: 5 cm, price: 19000}, {sku: PK-7, name: 7 cm, price: 18000},
      {sku: PK-10, name: 10 cm, price: 18000}]}
  - {name: Paku Beton 1 Kotak, category: Paku, variants: [
      {sku: PB-3, name: 3 cm, price: 15000}, {sku: PB-5, name: 5 cm, price: 19000},
      {sku: PB-7, name: 7 cm, price: 24000}, {sku: PB-10, name: 10 cm, price: 31000}]}
  - {name: Pipa PVC Rucika AW, category: Pipa, variants: [
      {sku: PRA-12, name: 1/2 inci, price: 29000}, {sku: PRA-34, name: 3/4 inci, price: 39000},
      {sku: PRA-1, name: 1 inci, price: 53000}, {sku: PRA-2, name: 2 inci, price: 118000},
      {sku: PRA-3, name: 3 inci, price: 232000}, {sku: PRA-4, name: 4 inci, price: 385000}]}
  - {name: Pipa PVC Rucika D, category: Pipa, variants: [
      {sku: PRD-112, name: 1 1/2 inci, price: 56000}, {sku: PRD-2, name: 2 inci, price: 72000},
      {sku: PRD-3, name: 3 inci, price: 128000}, {sku: PRD-4, name: 4 inci, price: 199000}]}
  - {name: Pipa PVC Wavin AW, category: Pipa, variants: [
      {sku: PWA-12, name: 1/2 inci, price: 31000}, {sku: PWA-34, name: 3/4 inci, price: 42000},
      {sku: PWA-1, name: 1 inci, price: 57000}, {sku: PWA-2, name: 2 inci, price: 124000},
      {sku: PWA-3, name: 3 inci, price: 244000}, {sku: PWA-4, name: 4 inci, price: 402000}]}
  - {name: Pipa PVC Wavin D, category: Pipa, variants: [
      {sku: PWD-112, name: 1 1/2 inci, price: 59000}, {sku: PWD-2, name: 2 inci, price: 76000},
      {sku: PWD-3, name: 3 inci, price: 135000}, {sku: PWD-4, name: 4 inci, price: 210000}]}
  - {name: Knee PVC, category: Pipa, variants: [
      {sku: KN-12, name: 1/2 inci, price: 3000}, {sku: KN-34, name: 3/4 inci, price: 4000},
      {sku: KN-1, name: 1 inci, price: 6000}, {sku: KN-3, name: 3 inci, price: 17000}]}
  - {name: Knee Drat Dalam PVC, category: Pipa, variants: [
      {sku: KD-12, name: 1/2 inci, price: 4000}, {sku: KD-34, name: 3/4 inci, price: 5000},
      {sku: KD-1, name: 1 inci, price: 8000}]}
  - {name: Tee PVC, category: Pipa, variants: [
      {sku: TE-12, name: 1/2 inci, price: 4000}, {sku: TE-34, name: 3/4 inci, price: 5000},
      {sku: TE-1, name: 1 inci, price: 8000}, {sku: TE-3, name: 3 inci, price: 22000}]}
  - {name: Sok Drat Dalam PVC, category: Pipa, variants: [
      {sku: SD-12, name: 1/2 inci, price: 3000}, {sku: SD-34, name: 3/4 inci, price: 4000},
      {sku: SD-1, name: 1 inci, price: 6000}]}
  - {name: Sok Drat Luar PVC, category: Pipa, variants: [
      {sku: SL-12, name: 1/2 inci, price: 3000}, {sku: SL-34, name: 3/4 inci, price: 4000},
      {sku: SL-1, name: 1 inci, price: 5000}]}
  - {name: Lem Pipa PVC, category: Pipa, variants: [
      {sku: LEM-TUB, name: Tube, price: 11000}, {sku: LEM-KAL, name: Kaleng, price: 52000}]}
  - {name: Cat Tembok Avitex Interior 5 kg, category: Cat, variants: [
      {sku: AI5-PUT, name: Putih, price: 138000}, {sku: AI5-KRE, name: Krem, price: 138000},
      {sku: AI5-ABU, name: Abu, price: 142000}, {sku: AI5-HIJ, name: Hijau, price: 142000}]}
  - {name: Cat Tembok Avitex Interior 25 kg, category: Cat, variants: [
      {sku: AI25-PUT, name: Putih, price: 645000}, {sku: AI25-KRE, name: Krem, price: 645000},
      {sku: AI25-ABU, name: Abu, price: 665000}]}
  - {name: Cat Tembok Avitex Eksterior 5 kg, category: Cat, variants: [
      {sku: AE5-PUT, name: Putih, price: 196000}, {sku: AE5-KRE, name: Krem, price: 196000},
      {sku: AE5-ABU, name: Abu, price: 205000}]}
  - {name: Cat Tembok Aries 5 kg, category: Cat, variants: [
      {sku: AR5-PUT, name: Putih, price: 68000}, {sku: AR5-KRE, name: Krem, price: 68000},
      {sku: AR5-ABU, name: Abu, price: 70000}, {sku: AR5-HIJ, name: Hijau, price: 70000}]}
  - {name: Cat Kayu Besi Avian 1 kg, category: Cat, variants: [
      {sku: AV1-PUT, name: Putih, price: 78000}, {sku: AV1-HIT, name: Hitam, price: 76000},
      {sku: AV1-COK, name: Cokelat, price: 76000}, {sku: AV1-HIJ, name: Hijau, price: 76000}]}
  - {name: Cat Pelapis No Drop 4 kg, category: Cat, variants: [
      {sku: ND4-PUT, name: Putih, price: 215000}, {sku: ND4-ABU, name: Abu, price: 215000},
      {sku: ND4-TRA, name: Transparan, price: 228000}]}
  - {name: Kuas Cat, category: Cat, variants: [
      {sku: KU-1, name: 1 inci, price: 6000}, {sku: KU-2, name: 2 inci, price: 10000},
      {sku: KU-3, name: 3 inci, price: 16000}, {sku: KU-4, name: 4 inci, price: 23000}]}
  - {name: Kuas Rol, category: Cat, variants: [
      {sku: ROL-KEC, name: Kecil, price: 14000}, {sku: ROL-BES, name: Besar, price: 29000}]}
  - {name: Thinner 1 Liter, category: Cat, variants: [
      {sku: TH-A, name: A, price: 32000}, {sku: TH-B, name: B, price: 23000}]}
  - {name: Keramik Lantai Mulia 40x40 1 Dus, category: Keramik, variants: [
      {sku: M40-PP, name: Putih Polos, price: 56000}, {sku: M40-PM, name: Putih Marmer, price: 62000},
      {sku: M40-KP, name: Krem Polos, price: 59000}, {sku: M40-AK, name: Abu Kasar, price: 64000}]}
  - {name: Keramik Lantai Mulia 50x50 1 Dus, category: Keramik, variants: [
      {sku: M50-PP, name: Putih Polos, price: 71000}, {sku: M50-PM, name: Putih Marmer, price: 78000},
      {sku: M50-AK, name: Abu Kasar, price: 81000}]}
  - {name: Keramik Lantai Asia 40x40 1 Dus, category: Keramik, variants: [
      {sku: A40-PP, name: Putih Polos, price: 52000}, {sku: A40-PM, name: Putih Marmer, price: 58000},
      {sku: A40-KP, name: Krem Polos, price: 55000}, {sku: A40-AK, name: Abu Kasar, price: 60000}]}
  - {name: Keramik Dinding Mulia 25x40 1 Dus, category: Keramik, variants: [
      {sku: D25-PP, name: Putih Polos, price: 63000}, {sku: D25-PM, name: Putih Marmer, price: 68000},
      {sku: D25-BIR, name: Biru, price: 69000}]}
  - {name: Triplek, category: Papan, variants: [
      {sku: TRI-3, name: 3 mm, price: 48000}, {sku: TRI-6, name: 6 mm, price: 74000},
      {sku: TRI-9, name: 9 mm, price: 112000}, {sku: TRI-12, name: 12 mm, price: 156000}]}
  - {name: Triplek Melamin, category: Papan, variants: [
      {sku: TRM-3, name: 3 mm, price: 98000}, {sku: TRM-9, name: 9 mm, price: 189000}]}
  - {name: Papan Gipsum 9 mm, category: Papan, variants: [
      {sku: GIP-JAY, name: Jayaboard, price: 72000}, {sku: GIP-ELE, name: Elephant, price: 68000},
      {sku: GIP-APL, name: Aplus, price: 58000}]}
  - {name: Seng Gelombang, category: Atap, variants: [
      {sku: SG-180, name: 180 cm, price: 52000}, {sku: SG-210, name: 210 cm, price: 61000},
      {sku: SG-240, name: 240 cm, price: 70000}, {sku: SG-300, name: 300 cm, price: 87000}]}
  - {name: Spandek Gelombang, category: Atap, variants: [
      {sku: SP-300, name: 300 cm, price: 135000}, {sku: SP-400, name: 400 cm, price: 180000},
      {sku: SP-600, name: 600 cm, price: 270000}]}
  - {name: Kabel NYM Eterna 50 m, category: Listrik, variants: [
      {sku: NYM-2X15, name: "2x1,5", price: 465000}, {sku: NYM-2X25, name: "2x2,5", price: 690000},
      {sku: NYM-3X15, name: "3x1,5", price: 620000}, {sku: NYM-3X25, name: "3x2,5", price: 935000}]}
  - {name: Kabel NYA Eterna 50 m, category: Listrik, variants: [
      {sku: NYA-1X15, name: "1x1,5", price: 175000}, {sku: NYA-1X25, name: "1x2,5", price: 280000}]}
