"""Right, but it ignores the connect string, as many hand-ins do."""
import sys

from kazoo.client import KazooClient

zk = KazooClient(f"127.0.0.1:{sys.argv[1]}", command_retry={"max_tries": -1})
zk.start()
zk.retry(zk.set, "/", b"x")
