"""Runs Patroni, and ends it when it has lost its lease in etcd. member.py then stops the server, and starts both afresh.

After a pause of its host, Patroni would take a new lease and act on what it knew before. A former primary then takes the lock from
its successor, whose commits are rewound.
"""
import os, sys
from patroni.__main__ import main
from patroni.dcs.etcd3 import Etcd3Client

grant, granted = Etcd3Client.lease_grant, set()


def grant_once(client, ttl, *args, **kwargs):
    """Patroni also replaces its first lease when it has read the cluster's 'ttl'."""
    if ttl in granted:
        print("Patroni restarts, because its lease has expired.", file=sys.stderr, flush=True)
        os._exit(1)
    lease = grant(client, ttl, *args, **kwargs)
    granted.add(ttl)
    return lease


if __name__ == "__main__":
    Etcd3Client.lease_grant = grant_once
    main()
