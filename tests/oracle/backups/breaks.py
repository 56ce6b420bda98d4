"""Runs `zablab backup run` on three members whose volumes are mounted late, or come back empty.

    breaks.py ZABLAB

It prints as JSON how often each result occurred.
"""
import json
import logging
import shutil
import subprocess
import sys
from collections import Counter
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parent.parent))

import kazoo_python
from kazoo.client import KazooClient

from ensemble import ALL, Ensemble, temporary_ensemble
from server import four_letters

ORDERS = {f'/order-{n}': 'paid' for n in range(6)}


class Trial:
    def __init__(self, zk: Ensemble, zablab: str) -> None:
        self.zk, self.zablab = zk, zablab
        self.tally: Counter[str] = Counter()
        zk.start(*ALL)
        for n in ALL:
            self.backup('init', self.vault(n), '--config', zk.members[n].config).check_returncode()

    def vault(self, n: int) -> Path:
        return self.zk.root / f'backup/zk{n}'

    def backup(self, *args: str | Path) -> subprocess.CompletedProcess[str]:
        command = [self.zablab, 'backup', *args, '--json']
        return subprocess.run(command, capture_output=True, text=True)

    def jobs(self, code: int, words: str = '') -> None:
        for n in ALL:
            done = self.backup('run', self.vault(n))
            assert done.returncode == code and words in done.stderr, done
            self.tally['job failed' if code else 'job passed'] += 1

    def restore(self, *name: str) -> subprocess.CompletedProcess[str]:
        out = self.zk.root / 'restored'
        shutil.rmtree(out, ignore_errors=True)
        return self.backup('restore', '--vault', self.vault(1), '--to', out, *name)

    def count_every_kind_of_znode(self) -> None:
        for path, value in ORDERS.items():
            self.zk.write(1, path, value)
        client = KazooClient(f'127.0.0.1:{self.zk.members[1].port}', timeout=20)
        client.start(60)
        client.create('/lock', ephemeral=True)
        for name in ('zookeeper_limits', 'zookeeper_stats'):
            client.create(f'/zookeeper/quota/order-0/{name}', b'count=9,bytes=-1', makepath=True)
        self.jobs(0)
        nodes = json.loads(self.restore().stdout)['nodes']
        assert f'Node count: {nodes + 1}\n' in four_letters(self.zk.members[1].port, 'srvr')
        client.stop()
        self.zk.expect(ORDERS)
        self.jobs(0)

    def start_on_empty_volumes(self) -> None:
        self.zk.stop(*ALL)
        for n in ALL:
            self.zk.files(n).rename(self.zk.root / f'volume{n}')
        self.zk.start(*ALL)
        self.zk.write(1, '/beat', '1')
        self.zk.expect({'/beat': '1'})

    def mount_late(self) -> None:
        """A rename acts like a mount: the server writes on into the log that it has open."""
        self.start_on_empty_volumes()
        for n in ALL:
            self.zk.files(n).rename(self.zk.root / f'hidden{n}')
            (self.zk.root / f'volume{n}').rename(self.zk.files(n))
        self.jobs(1, 'is not of the running server')
        assert self.restore().returncode == 1
        self.zk.stop(*ALL)
        self.zk.start(*ALL)
        self.zk.expect(ORDERS)
        self.jobs(0)

    def wipe_and_restore(self) -> None:
        self.start_on_empty_volumes()
        self.jobs(1, 'does not continue')
        for value in range(30):
            self.zk.write(1, '/beat', str(value))
        self.jobs(1, 'does not continue')
        refused = self.restore()
        assert refused.returncode == 1, refused
        self.restore(json.loads(refused.stdout)['candidates'][-1]['backup']).check_returncode()
        self.zk.stop(*ALL)
        for n in ALL:
            shutil.rmtree(self.zk.files(n))
            shutil.rmtree(self.zk.root / f'volume{n}')
            shutil.copytree(self.zk.root / 'restored/version-2', self.zk.files(n))
        self.zk.start(*ALL)
        self.jobs(0, 'went back')
        self.zk.expect(ORDERS)
        self.jobs(0)

    def wipe_and_accept(self) -> None:
        self.start_on_empty_volumes()
        self.jobs(1, 'does not continue')
        for n in ALL:
            self.backup('accept', self.vault(n)).check_returncode()
        self.jobs(0)
        assert json.loads(self.restore().stdout)['nodes'] == 5


if __name__ == '__main__':
    logging.getLogger('kazoo').setLevel(logging.ERROR)
    with temporary_ensemble() as ensemble:
        trial = Trial(ensemble, sys.argv[1])
        trial.count_every_kind_of_znode()
        trial.mount_late()
        trial.wipe_and_restore()
        trial.wipe_and_accept()
        print(json.dumps(trial.tally))
