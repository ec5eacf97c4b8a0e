# Builds a program, tests it in parallel and packages it.
#   moor run examples/ci-pipeline.yaml
#   moor batch outputs ci--package 0 | tar -xv
moorage: 1
kind: workflow
id: ci
mem: 32MiB
timeout: 5m
steps:
  build:
    command: |
      set -e
      mkdir bin
      printf '#!/bin/sh\necho $(($1 * $1))\n' > bin/square
      chmod +x bin/square
    outputs: [bin]

  test:
    after: [build]
    array: 1-4
    command: |
      sleep 2
      actual=$(inputs/build/bin/square "$MOORAGE_INDEX")
      echo "square of $MOORAGE_INDEX: $actual" | tee report.txt
      test "$actual" -eq $((MOORAGE_INDEX * MOORAGE_INDEX))
    outputs: [report.txt]

  package:
    after: [build, test]
    command: |
      set -e
      mv inputs/build/bin .
      cat inputs/test/*/report.txt > TESTED
      tar -czf square.tar.gz bin TESTED
      echo "packaged with $(wc -l < TESTED) passed tests"
    outputs: [square.tar.gz]

  report-failure:
    afterFailure: [test]
    command: echo 'The pipeline failed.'; cat inputs/test/*/report.txt || true
