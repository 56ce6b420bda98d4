"""Wrong: a lost reply counts twice. The number is binary, as in Curator's counters."""
import os

from kazoo.client import KazooClient

zk = KazooClient(os.environ["ZABLAB_CONNECT"], command_retry={"max_tries": -1})
zk.start()
zk.create("/n", bytes(8))


def read() -> int:
    return int.from_bytes(zk.get("/n")[0], "big")


zk.retry(lambda: zk.set("/n", (read() + 1).to_bytes(8, "big")))
assert zk.retry(read) == 1, "counted twice"
