"""Three real servers, each in a folder that stands for its machine."""
import base64
import contextlib
import os
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from files import records
from server import SUPER, Server, free_ports
from verify import sync_modes
from wire import Wire

ALL = (1, 2, 3)
PATIENCE = 120
NO_NODE = -101


def wait_for(what: str, fact: Callable[[], object]) -> None:
    end = time.monotonic() + PATIENCE
    while not fact():
        assert time.monotonic() < end, f'waited in vain for {what}'
        time.sleep(0.05)


class Ensemble:
    """Member N has the data directory `root/zkN/data`."""

    def __init__(self, root: Path) -> None:
        self.root = root
        peers = '\n'.join('server.{}=127.0.0.1:{}:{}'.format(n, *free_ports(2)) for n in ALL)
        self.members: dict[int, Server] = {}
        for n in ALL:
            data = self.files(n).parent
            data.mkdir(parents=True)
            self.members[n] = Server(str(data), tick=1000, peers=peers, my_id=n)

    def files(self, n: int) -> Path:
        return self.root / f'zk{n}/data/version-2'

    def start(self, *numbers: int) -> None:
        for n in numbers:
            self.members[n].start()
        self.wait_serving()

    def wait_serving(self) -> None:
        started = [it for it in self.members.values() if it.process]
        wait_for('all started members to serve', lambda: all(it.mode() for it in started))

    def stop(self, *numbers: int) -> None:
        for n in numbers:
            self.members[n].stop()

    def freeze(self, n: int) -> None:
        """Returns only when the process stands still, because a signal takes a moment to act."""
        self.members[n].pause()
        os.waitpid(self.members[n].process.pid, os.WUNTRACED)

    def leader(self) -> int:
        self.wait_serving()
        return next(n for n in ALL if self.members[n].mode() == 'leader')

    def epoch(self, n: int) -> int:
        file = self.files(n) / 'acceptedEpoch'
        return int(file.read_text()) if file.exists() else 0

    def synced_by(self, n: int) -> list[str]:
        """How the member was synchronized since its start: `diff`, `trunc` or `snap`."""
        return sync_modes(self.members[n].log())

    @contextlib.contextmanager
    def client(self, n: int, last_seen: int = 0) -> Iterator[Wire]:
        """A session that is closed after use, so that its expiry cannot add a write later."""
        self.wait_serving()
        wire = Wire(self.members[n].port, 'client', timeout=600000, last=last_seen)
        with contextlib.closing(wire.s):
            wire.s.settimeout(PATIENCE)
            wire.call('auth', scheme='digest', auth=SUPER.encode())
            yield wire
            # The server may close the connection before it has sent the reply.
            with contextlib.suppress(EOFError, ConnectionError):
                wire.call('closeSession')

    def write(self, n: int, path: str, value: str | None) -> int:
        """Sets or creates a znode, or deletes it for `None`. Returns the zxid once member `n` has
        logged it, which may be after the reply."""
        with self.client(n) as wire:
            reply: dict[str, Any]
            if value is None:
                reply = wire.call('delete', path=path)
            else:
                is_new = wire.call('exists', path=path)['err'] == NO_NODE
                reply = wire.call('create' if is_new else 'setData', path=path, data=value.encode())
        assert reply['err'] == 0, f'{path}: {reply}'
        zxid: int = reply['zxid']
        wait_for(f'{zxid:#x} in the log of zk{n}', lambda: zxid in self.logged(n))
        return zxid

    def logged(self, n: int) -> dict[int, bytes]:
        """The records in a member's logs, by zxid."""
        logs = self.files(n).glob('log.*')
        return {it.zxid: it.payload for log in logs for it in records(log.read_bytes())}

    def read(self, n: int, path: str) -> str | None:
        """The read is fresh, because opening the session is itself a write."""
        with self.client(n) as wire:
            reply = wire.call('getData', path=path)
        return None if reply['err'] == NO_NODE else base64.b64decode(reply['data']).decode()

    def expect(self, values: dict[str, str | None], on: tuple[int, ...] = ALL) -> None:
        for n in on:
            found = {path: self.read(n, path) for path in values}
            assert found == values, f'zk{n} has {found}, not {values}'


@contextlib.contextmanager
def temporary_ensemble() -> Iterator[Ensemble]:
    with tempfile.TemporaryDirectory() as root:
        ensemble = Ensemble(Path(root))
        try:
            yield ensemble
        finally:
            ensemble.stop(*ALL)
