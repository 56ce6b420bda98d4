"""Wrong: it takes three pipelined creates for a transaction, and checks only the first."""
import os
import socket
import sys

from kazoo.client import KazooClient

zk = KazooClient(os.environ["ZABLAB_CONNECT"], command_retry={"max_tries": -1})
zk.start()
# This makes the three requests share a packet. Otherwise they only usually do.
if sys.platform == "linux":
    zk._connection._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_CORK, 1)
found: list[str] = []
while "a" not in found:
    for sent in [zk.create_async(path) for path in ("/a", "/b", "/c")]:
        sent.wait()
    zk.retry(zk.sync, "/")
    found = sorted(zk.retry(zk.get_children, "/"))
    print(found)
assert "c" in found, "half a batch"
