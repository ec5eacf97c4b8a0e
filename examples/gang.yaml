# Four members pass their numbers around a ring of TCP connections until each has the sum. The agents need python3.
#   moor run examples/gang.yaml
#   moor logs ring
moorage: 1
kind: job
id: ring
gang: true
array: 4
mem: 64MiB
timeout: 5m
retries: 2
command: |
  exec python3 - <<'END'
  import os, socket, time

  rank = int(os.environ["GANG_RANK"])
  peers = [(host, int(port)) for host, port in (peer.rsplit(":", 1) for peer in os.environ["GANG_PEERS"].split(","))]
  server = socket.create_server(peers[rank])
  while True:
      try:
          right = socket.create_connection(peers[(rank + 1) % len(peers)])
          break
      except ConnectionRefusedError:  # That member is still starting.
          time.sleep(0.1)
  left = server.accept()[0].makefile()

  total = number = rank + 1
  for _ in peers[1:]:
      time.sleep(1)
      right.sendall(b"%d\n" % number)
      number = int(left.readline())
      total += number
  print(f"rank {rank} of {len(peers)}: the sum is {total}")
  END
