# Minimizes (x - 3)^2 by gradient descent with 12 settings, and picks the one with the smallest loss.
#   moor run examples/best-parameters.yaml
#   moor logs tune--pick
moorage: 1
kind: workflow
id: tune
mem: 32MiB
steps:
  train:
    matrix:
      RATE: [0.01, 0.1, 0.4, 0.95]
      ROUNDS: [2, 4, 8]
    concurrency: 6
    command: |
      sleep 1
      awk -v rate="$RATE" -v rounds="$ROUNDS" 'BEGIN {
        for (i = 0; i < rounds; i++) x -= rate * 2 * (x - 3)
        printf "%.12f RATE=%s ROUNDS=%s\n", (x - 3) * (x - 3), rate, rounds
      }' > loss.txt
    outputs: [loss.txt]

  pick:
    after: [train]
    command: |
      LC_ALL=C sort -n inputs/train/*/loss.txt > ranking.txt
      echo "best of $(wc -l < ranking.txt): $(head -n 1 ranking.txt)"
    outputs: [ranking.txt]
