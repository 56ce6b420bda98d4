"""Wrong: it takes its own znode for a rival's. Like a server, it never exits."""
import os
import threading

from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError

zk = KazooClient(os.environ["ZABLAB_CONNECT"], command_retry={"max_tries": -1})
zk.start()
try:
    zk.retry(zk.create, "/manager", ephemeral=True)
    zk.retry(zk.ensure_path, "/result")
except NodeExistsError:
    print("Another process is the manager.")
threading.Event().wait()
