"""Exits with 0 if a lock of locks.py works. To try it under a fault at every request, run:

    zablab explore --program python3 check.py NaiveLock
"""
import os
import sys
from collections.abc import Callable
from typing import Any

from kazoo.client import KazooClient
from kazoo.retry import KazooRetry

import locks

if len(sys.argv) != 2 or "ZABLAB_CONNECT" not in os.environ:
    sys.exit(__doc__)


class Client(KazooClient):
    """Lets a rival act between a create and its result, which a thread would do only by chance."""

    race: Callable[[], None] | None = None

    def create_async(self, *args: Any, **options: Any) -> Any:
        result = super().create_async(*args, **options)
        if self.race:
            result.wait()
            self.run_race()
        return result

    def run_race(self) -> None:
        race, self.race = self.race, None
        if race:
            race()


# The map also strikes the requests of this file, so they are repeated after a lost connection.
retry = KazooRetry(max_tries=-1, ignore_expire=False)
zk, other = (Client(os.environ["ZABLAB_CONNECT"]) for _ in range(2))
zk.start()
other.start()
session, _ = zk.client_id
kind = getattr(locks, sys.argv[1])
holder, rival = kind(zk, "/lock"), kind(other, "/lock")


def release_both() -> None:
    rival.release()
    holder.release()
    # This client made the last write, so its read cannot be stale.
    left = retry(zk.get_children, "/lock")
    assert not left, f"both have released the lock, but {left} still blocks it"


print("Taking the lock, which is free.")
assert holder.acquire(), "the free lock was refused"
for name in retry(zk.get_children, "/lock"):
    owner = retry(zk.exists, f"/lock/{name}").ephemeralOwner
    assert owner == session, f"{name} would outlive its holder's session"
print("A rival asks for it, and gives up.")
assert not rival.acquire(timeout=0.05), "two clients hold the lock"
release_both()

print("Both ask for it at once.")
granted: list[bool] = []
zk.race = lambda: granted.append(rival.acquire(timeout=0.05))
granted.append(holder.acquire(timeout=0.05))
# If the lock makes its znode in a transaction, the rival has not had its turn yet.
zk.run_race()
assert not all(granted), "two clients hold the lock"
release_both()
