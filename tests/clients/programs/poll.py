"""Right: it polls until a worker has finished, which takes longest in the first run."""
import os
import threading
import time
from pathlib import Path

from kazoo.client import KazooClient

zk = KazooClient(os.environ["ZABLAB_CONNECT"], command_retry={"max_tries": -1})
zk.start()
work = 0.1 if Path("ran").exists() else 0.8
Path("ran").touch()
threading.Timer(work, lambda: zk.retry(zk.set, "/", b"done")).start()
while zk.retry(zk.get, "/")[0] != b"done":
    time.sleep(0.2)
