"""Starts real clients on an ensemble, and ends them afterwards."""
import os
import queue
import subprocess
import threading
from contextlib import ExitStack
from pathlib import Path

from kazoo.client import KazooClient

from ensemble import Ensemble
from server import jvm

WAIT_SECONDS = 90
# A client notices a silent server after two thirds of this.
SESSION_SECONDS = 20
DEBIAN_CURATOR = [f'/usr/share/java/{name}.jar' for name in ('curator-client', 'curator-framework', 'curator-recipes', 'guava')]


class Console:
    """A program that reads and prints lines."""

    def __init__(self, command: list[str]) -> None:
        self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                         encoding='utf-8')
        self._lines: queue.Queue[str] = queue.Queue()
        self.output = ''
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self) -> None:
        for line in self._process.stdout or []:
            print(f'{self._process.pid}: {line}', end='')
            self.output += line
            self._lines.put(line)
        self._lines.put('')

    def type(self, line: str) -> 'Console':
        print(line, file=self._process.stdin, flush=True)
        return self

    def expect(self, text: str) -> str:
        """Reads up to the next line that contains the text, and returns it."""
        while line := self._lines.get(timeout=WAIT_SECONDS):
            if text in line:
                return line
        raise AssertionError(f'the program ended without printing {text!r}')

    def kill(self) -> None:
        self._process.kill()
        self._process.wait()


class Clients(ExitStack):
    """Each method returns once its client has a session, so the ensemble names them c1, c2, … in the order of the calls."""

    def __init__(self, ensemble: Ensemble) -> None:
        super().__init__()
        self._ensemble = ensemble

    def kazoo(self, first_server: int = 1, timeout: int = SESSION_SECONDS) -> KazooClient:
        servers = self._ensemble.servers
        hosts = [servers[n] for n in sorted(servers, key=lambda n: n != first_server)]
        client = KazooClient(','.join(hosts), timeout, randomize_hosts=False)
        self.callback(client.close)
        self.callback(client.stop)
        client.start(WAIT_SECONDS)
        return client

    def zkcli(self) -> Console:
        # This is the class that `zkCli.sh` starts.
        main = ['org.apache.zookeeper.ZooKeeperMain', '-server', self._ensemble.connect, '-timeout', str(SESSION_SECONDS * 1000)]
        return self._console(jvm(log='error') + main, 'state:SyncConnected')

    def curator_lock(self) -> Console:
        *java, jars = jvm(log='error')
        jars += os.pathsep + os.environ.get('CURATOR_CLASSPATH', os.pathsep.join(DEBIAN_CURATOR))
        source = str(Path(__file__).with_name('CuratorLock.java'))
        return self._console([*java, jars, source, self._ensemble.connect, str(SESSION_SECONDS * 1000)], 'state CONNECTED')

    def program(self, command: list[str]) -> Console:
        """Its last argument is the connect string. This method does not wait for a session."""
        console = Console([*command, self._ensemble.connect])
        self.callback(console.kill)
        return console

    def _console(self, command: list[str], when_connected: str) -> Console:
        console = Console(command)
        self.callback(console.kill)
        console.expect(when_connected)
        return console
