"""A pytest plugin that runs kazoo's own tests, unchanged, against `zablab live`.

kazoo's harness starts three Java servers and has no option for other ones, so this replaces the function that provides them.
"""
import functools
import os
import signal
import sys
from collections.abc import Iterator
from pathlib import Path
from types import ModuleType

import kazoo
import pytest

from ensemble import Ensemble
from server import free_ports

# The other files test SASL, the build, other event loops, or parts of the client that need no server.
FILES = ('barrier', 'cache', 'client', 'connection', 'counter', 'election', 'interrupt', 'lease', 'lock', 'partitioner',
         'party', 'queue', 'watchers')
LEFT_OUT = {
    # These name hosts and ports outside the ensemble.
    'TestClientConstructor', 'TestReconfig',
    # ZabLab has no TLS.
    'TestSSLClient',
    # These use no server.
    'TestSessionCallbacks', 'TestSequence',
}
# These classes cover the requests, authentication and transactions, and two recipes. Most of the others sleep a lot.
SAMPLE = {'TestClient', 'TestAuthentication', 'TestClientTransactions', 'KazooCounterTests', 'KazooElectionTests'}
# These are the settings that kazoo's harness gives to real servers, and the delays of servers on one machine.
SET_UP = ('ensemble servers=3 tick=2s init-limit=4 sync-limit=2 reconfig=yes read-only=yes super=test local-sessions={} '
          'latency=100us..300us fsync=500us..1ms')


@functools.cache
def first_port() -> int:
    """The first of three reserved ports. Some tests leave clients behind, which must not reconnect to another program."""
    while True:
        ports: list[int] = free_ports(3)
        if ports[2] == ports[0] + 2:
            return ports[0]


class Member:
    """Takes the place of kazoo's `ManagedZooKeeper`."""

    def __init__(self, ensemble: Ensemble, number: int) -> None:
        self._ensemble, self._number = ensemble, number
        self.address = ensemble.servers[number]
        self.running = True

    def run(self) -> None:
        if not self.running:
            self._ensemble.run(f'restart {self._number}')
            self.running = True

    def stop(self) -> None:
        if self.running:
            self._ensemble.run(f'crash {self._number} process')
            self.running = False


class Cluster(list[Member]):
    """Takes the place of kazoo's `ZookeeperCluster`."""

    _ensemble: Ensemble | None = None
    _script = ''

    def current(self) -> 'Cluster':
        """Starts an ensemble, unless one runs with the settings that the test has put into the environment."""
        script = SET_UP.format('yes' if os.environ.get('ZOOKEEPER_LOCAL_SESSION_RO') == 'true' else 'no')
        if self._ensemble is None or script != self._script:
            self.terminate()
            self._ensemble, self._script = Ensemble(script, first_port()), script
            self[:] = [Member(self._ensemble, number) for number in self._ensemble.servers]
        return self

    def start(self) -> None:
        for member in self:
            member.run()

    def terminate(self) -> None:
        ensemble, self._ensemble = self._ensemble, None
        if ensemble:
            ensemble.close()

    def get_logs(self) -> list[str]:
        return self._ensemble.log().splitlines()[-20:] if self._ensemble else []


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption('--sample', action='store_true', help="run only some classes of kazoo's tests")


def pytest_configure(config: pytest.Config) -> None:
    # The harness imports these two, but uses them only to make certificates.
    for name in ('OpenSSL', 'jks'):
        sys.modules[name] = ModuleType(name)
    config.args = [str(Path(kazoo.__file__).parent / 'tests' / f'test_{name}.py') for name in FILES]


def pytest_unconfigure() -> None:
    # A test that failed can leave a thread waiting for a lock, and Python would wait for that thread for ever.
    signal.alarm(30)


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    def is_wanted(class_name: str) -> bool:
        return class_name in SAMPLE if config.getoption('sample') else class_name not in LEFT_OUT

    items[:] = [item for item in items if item.parent and is_wanted(item.parent.name)]


@pytest.fixture(scope='session', autouse=True)
def simulated_cluster() -> Iterator[None]:
    cluster = Cluster()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr('kazoo.testing.harness.get_global_cluster', cluster.current)
        # The harness would otherwise hide a failed connection by trying again on a new ensemble.
        patch.setattr('kazoo.testing.harness.MAX_INIT_TRIES', 1)
        yield
    cluster.terminate()
