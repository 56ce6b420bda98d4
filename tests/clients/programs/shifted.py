"""Wrong: a retried sequential create makes two jobs. Later runs poll more often than the first."""
import os
from pathlib import Path

from kazoo.client import KazooClient

zk = KazooClient(os.environ["ZABLAB_CONNECT"], command_retry={"max_tries": -1})
zk.start()
for _ in range(3 if Path("ran").exists() else 1):
    zk.retry(zk.exists, "/ready")
Path("ran").touch()
zk.retry(zk.create, "/job-", sequence=True)
assert len(zk.retry(zk.get_children, "/")) == 2, "two jobs"
