"""Many clients write and read at once, and every reply is checked."""
import pytest

from clients import WAIT_SECONDS, Clients
from ensemble import Ensemble

CLIENTS = 50
# Each client sends this many writes, with a read after each, before it waits for the replies.
BATCH = 10


@pytest.mark.timeout(1200)
@pytest.mark.parametrize('requests', [5_000, 200_000], ids=['sample', 'whole'])
def test_nothing_is_lost(ensemble: Ensemble, clients: Clients, requests: int) -> None:
    owners = {f'/client-{n}': clients.kazoo(first_server=n % 3 + 1, timeout=40) for n in range(CLIENTS)}
    changes_of_state: list[str] = []
    for path, client in owners.items():
        client.create(path, ephemeral=True)
        client.add_listener(changes_of_state.append)

    writes_each = requests // CLIENTS // 2
    zxids: set[int] = set()
    for first in range(0, writes_each, BATCH):
        sent = [(version + 1, client.set_async(path, b'%d' % (version + 1), version), client.get_async(path))
                for version in range(first, first + BATCH) for path, client in owners.items()]
        for version, write, read in sent:
            stat = write.get(timeout=WAIT_SECONDS)
            assert stat.version == version
            assert read.get(timeout=WAIT_SECONDS) == (b'%d' % version, stat)
            zxids.add(stat.mzxid)

    assert len(zxids) * 2 == requests
    assert not changes_of_state
    ensemble.run(*(f'until znode {path} version={writes_each} data="{writes_each}" on=1,2,3' for path in owners))
