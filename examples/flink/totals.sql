CREATE TABLE orders (customer STRING, amount BIGINT, seen AS PROCTIME()) WITH (
  'connector' = 'kafka',
  'topic' = 'orders',
  'properties.bootstrap.servers' = 'kafka.moorage:9092',
  'scan.startup.mode' = 'earliest-offset',
  'format' = 'csv'
);

CREATE TABLE totals (customer STRING, amount BIGINT, total BIGINT) WITH (
  'connector' = 'kafka',
  'topic' = 'totals',
  'properties.bootstrap.servers' = 'kafka.moorage:9092',
  'format' = 'csv',
  'sink.delivery-guarantee' = 'exactly-once',
  'sink.transactional-id-prefix' = 'totals'
);

INSERT INTO totals
SELECT customer, amount, SUM(amount) OVER (PARTITION BY customer ORDER BY seen) FROM orders;
