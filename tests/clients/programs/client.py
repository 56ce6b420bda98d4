"""Waits for the result of manager.py. It only prints an error, and always exits with 0."""
import os
import time

from kazoo.client import KazooClient

zk = KazooClient(os.environ["ZABLAB_CONNECT"], command_retry={"max_tries": -1})
zk.start()
deadline = time.monotonic() + 8
while not (result := zk.retry(zk.exists, "/result")) and time.monotonic() < deadline:
    time.sleep(0.5)
print("Finished" if result else "Nobody answers")
