"""Right: after a lost connection it starts over with a new session, and waits for its turn."""
import os
import sys
import threading

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, NodeExistsError

zk = KazooClient(os.environ["ZABLAB_CONNECT"], timeout=30)
zk.start()
try:
    while True:
        try:
            zk.create("/master", ephemeral=True)
            break
        except NodeExistsError:
            gone = threading.Event()
            if zk.exists("/master", watch=lambda _: gone.set()):
                gone.wait()
except ConnectionLoss:
    os.execv(sys.executable, [sys.executable, *sys.argv])
