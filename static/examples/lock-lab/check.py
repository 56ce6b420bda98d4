"""Exits with 0 if a lock of locks.py works. To try it under a fault at every request, run:

    zablab explore --program python3 check.py NaiveLock
"""
import os
import sys

from kazoo.client import KazooClient
from kazoo.retry import KazooRetry

import locks

if len(sys.argv) != 2 or "ZABLAB_CONNECT" not in os.environ:
    sys.exit(__doc__)

zk, other = (KazooClient(os.environ["ZABLAB_CONNECT"]) for _ in range(2))
zk.start()
other.start()
kind = getattr(locks, sys.argv[1])
holder, rival = kind(zk, "/lock"), kind(other, "/lock")

print("Taking the lock, which is free.")
assert holder.acquire(), "the free lock was refused"
print("A rival asks for it, and gives up.")
assert not rival.acquire(timeout=0.05), "two clients hold the lock"
rival.release()
holder.release()

# This client made the last write, so its read cannot be stale.
left = KazooRetry(max_tries=-1)(zk.get_children, "/lock")
assert not left, f"both have released the lock, but {left} still blocks it"
