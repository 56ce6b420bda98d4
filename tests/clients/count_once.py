import os

from kazoo.client import KazooClient

zk = KazooClient(os.environ["ZABLAB_CONNECT"], command_retry={"max_tries": -1})
zk.start()
counter = zk.Counter("/count")
counter += 1
value = zk.retry(lambda: counter.value)
assert value == 1, f"counted {value}"
