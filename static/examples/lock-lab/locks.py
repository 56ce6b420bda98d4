"""Two locks that differ only in what they do when the reply to their create is lost.

They are for teaching. In an application, use a library's lock, and map that too.
"""
import threading
import uuid

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, NoNodeError
from kazoo.retry import KazooRetry


class NaiveLock:
    """Contenders queue as ephemeral sequential znodes, and the lowest number holds the lock."""

    def __init__(self, zk: KazooClient, path: str) -> None:
        self.zk, self.path = zk, path
        self.name = ""
        # This repeats a call after a lost connection. An expired session raises an error, because the lock is gone with it.
        self.retry = KazooRetry(max_tries=-1, ignore_expire=False)
        self.retry(zk.ensure_path, path)

    def create(self, prefix: str) -> str:
        created: str = self.zk.create(f"{self.path}/{prefix}-", ephemeral=True, sequence=True)
        return created.rpartition("/")[2]

    def queue(self) -> list[str]:
        return sorted(self.retry(self.zk.get_children, self.path), key=lambda name: name[-10:])

    def enqueue(self) -> str:
        while True:
            try:
                return self.create("lock")
            except ConnectionLoss:
                # This is the bug. The create may have succeeded, and then the next znode waits behind that one for ever.
                continue

    def acquire(self, timeout: float | None = None) -> bool:
        """Returns False if the contender ahead stays for `timeout` seconds. Call `release` in either case."""
        self.name = self.enqueue()
        changed = threading.Event()
        while True:
            changed.clear()
            queue = self.queue()
            place = queue.index(self.name)
            if place == 0:
                return True
            ahead = f"{self.path}/{queue[place - 1]}"
            try:
                # Unlike `exists`, this leaves no watch behind if the znode is gone already.
                self.retry(self.zk.get, ahead, watch=lambda _: changed.set())
            except NoNodeError:
                continue
            if not changed.wait(timeout):
                return False

    def release(self) -> None:
        # A recursive delete accepts a znode that is gone already, so it is safe to repeat.
        self.retry(self.zk.delete, f"{self.path}/{self.name}", recursive=True)


class CorrectLock(NaiveLock):
    """Gives its znode a name that it can recognise, and looks for that name before it tries again."""

    def enqueue(self) -> str:
        prefix = uuid.uuid4().hex
        while True:
            try:
                return self.create(prefix)
            except ConnectionLoss:
                # The session may have moved to a server that has not applied the create yet.
                self.retry(self.zk.sync, self.path)
                for name in self.queue():
                    if name.startswith(prefix):
                        return name
