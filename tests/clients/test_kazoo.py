"""kazoo under real faults. Its own tests only fake an expiry or a lost connection inside the client."""
import queue

from kazoo.client import KazooClient
from kazoo.protocol.states import EventType, KazooState, WatchedEvent

from clients import WAIT_SECONDS, Clients
from ensemble import Ensemble


class States:
    """The states that a client reports from now on."""

    def __init__(self, client: KazooClient) -> None:
        self._states: queue.Queue[str] = queue.Queue()
        client.add_listener(self._states.put)

    def next(self, count: int) -> list[str]:
        return [self._states.get(timeout=WAIT_SECONDS) for _ in range(count)]


def test_the_session_moves_when_the_leader_loses_power(ensemble: Ensemble, clients: Clients) -> None:
    leader = ensemble.server_with('leader {}')
    client = clients.kazoo(leader)
    client.create('/mine', ephemeral=True)
    states, (session, _) = States(client), client.client_id

    ensemble.run(f'expect session c1 connected on={leader}', f'crash {leader} power')
    assert states.next(2) == [KazooState.SUSPENDED, KazooState.CONNECTED]
    stat = client.set('/mine', b'after')
    assert stat.ephemeralOwner == client.client_id[0] == session
    assert stat.mzxid >> 32 > stat.czxid >> 32, 'the write is of a new epoch'


def test_a_client_that_is_cut_off_learns_of_its_expiry_when_it_is_back(ensemble: Ensemble, clients: Clients) -> None:
    client, observer = clients.kazoo(timeout=6), clients.kazoo()
    client.create('/mine', ephemeral=True)
    states, (session, _) = States(client), client.client_id
    events: queue.Queue[WatchedEvent] = queue.Queue()
    assert observer.exists('/mine', watch=events.put)

    ensemble.run('partition 1,2,3 c1')
    assert events.get(timeout=WAIT_SECONDS).type == EventType.DELETED
    assert states.next(1) == [client.state] == [KazooState.SUSPENDED]
    ensemble.run('heal')
    assert states.next(2) == [KazooState.LOST, KazooState.CONNECTED]
    assert client.client_id[0] != session
    assert client.exists('/mine') is None


def test_the_manuals_line_provokes_a_stale_read(ensemble: Ensemble, clients: Clients) -> None:
    reader, writer = clients.kazoo(1), clients.kazoo(2)
    reader.create('/x', b'old')
    ensemble.run('late leader 1 commit 5s')
    writer.set('/x', b'new')
    assert reader.get('/x')[0] == b'old'
    reader.sync('/x')
    assert reader.get('/x')[0] == b'new'
    ensemble.run('expect struck')
