"""Wrong: the holder of a lock never listens for the loss of its session."""
import os

from kazoo.client import KazooClient

first, second = (KazooClient(os.environ["ZABLAB_CONNECT"]) for _ in range(2))
first.start()
second.start()
assert first.Lock("/x").acquire()
assert not second.Lock("/x").acquire(blocking=False), "two leaders"
