paxos:
  # Keep id, members and data here. A remote client has servers instead.
  coordination: true
  transactions.enabled: true
orders:
  url: "jdbc:postgresql://db1/orders"
  user: shop
  password: "${ORDERS_PASSWORD}"
stock:
  url: "jdbc:postgresql://db2/stock"
  user: shop
  password: "${STOCK_PASSWORD}"
