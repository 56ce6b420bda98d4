"""Wrong: the leader never listens for the loss of its session, so two can lead at once."""
import os

from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError


def leads() -> bool:
    zk = KazooClient(os.environ["ZABLAB_CONNECT"], command_retry={"max_tries": -1})
    zk.start()
    try:
        return bool(zk.retry(zk.create, "/leader", ephemeral=True))
    except NodeExistsError:
        return False


first = leads()
assert not (leads() and first), "two leaders"
