"""Wrong: it does not retry. It always uses the first server."""
import os

from kazoo.client import KazooClient

zk = KazooClient(os.environ["ZABLAB_CONNECT"], randomize_hosts=False)
zk.start()
zk.get_children("/")
