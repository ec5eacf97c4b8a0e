"""Trains a small network with DistributedDataParallel on CPUs, and writes model.pt. The agents need PyTorch.

    moor batch run --workdir examples/training --nodes 2 --mem 1024 --output model.pt -- torchrun train.py

`python train.py` works too: each member of the gang is then one process. To resume after a failure, add
`--attempts 3 --volume /srv/shared/run1:checkpoints`, with a writable directory that all agents share.
"""

import argparse
import os
import socket
import time
from pathlib import Path

import torch
import torch.distributed as dist
from torch import nn

parser = argparse.ArgumentParser()
parser.add_argument("--epochs", type=int, default=10)
parser.add_argument("--pause", type=float, default=0, help="seconds after each epoch, to have time to kill a member")
arguments = parser.parse_args()

dist.init_process_group("gloo")
rank, size = dist.get_rank(), dist.get_world_size()
print(f"rank {rank} of {size} on {os.environ.get('HOST', socket.gethostname())}", flush=True)

# Every rank creates the same points, and learns from its own share of them.
torch.manual_seed(0)
points = torch.rand(4096, 2) * 2 - 1
inputs, targets = points[rank::size], points[rank::size].prod(dim=1, keepdim=True)

network = nn.Sequential(nn.Linear(2, 32), nn.Tanh(), nn.Linear(32, 1))
optimizer = torch.optim.Adam(network.parameters(), lr=0.02)
checkpoint = Path("checkpoints/latest.pt")
done = 0
if checkpoint.exists():
    saved = torch.load(checkpoint)
    network.load_state_dict(saved["network"])
    optimizer.load_state_dict(saved["optimizer"])
    done = saved["epoch"]
    print(f"resuming after epoch {done}", flush=True)

model = nn.parallel.DistributedDataParallel(network)
for epoch in range(done + 1, arguments.epochs + 1):
    for batch, expected in zip(inputs.chunk(16), targets.chunk(16)):
        optimizer.zero_grad()
        loss = nn.functional.mse_loss(model(batch), expected)
        loss.backward()
        optimizer.step()
    if rank == 0:
        # The rename keeps the last checkpoint whole if this process is killed while it writes.
        checkpoint.parent.mkdir(exist_ok=True)
        state = {"network": network.state_dict(), "optimizer": optimizer.state_dict(), "epoch": epoch}
        torch.save(state, checkpoint.with_suffix(".new"))
        checkpoint.with_suffix(".new").replace(checkpoint)
        print(f"epoch {epoch}: loss {loss.item():.5f}", flush=True)
    time.sleep(arguments.pause)

if rank == 0:
    torch.save(network.state_dict(), "model.pt")
dist.barrier()
dist.destroy_process_group()
