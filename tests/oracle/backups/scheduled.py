"""Runs `zablab backup run` on three members under load, through ordinary events and accidents.

    scheduled.py ZABLAB ROUNDS DIGESTS

DIGESTS is `true` or `false`. After each job that passes, a restore must give the znodes that a kazoo
client has recorded. It prints as JSON how often each result occurred.
"""
import base64
import itertools
import json
import logging
import shutil
import subprocess
import sys
import threading
import time
from collections import Counter
from pathlib import Path
from typing import Any

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parent.parent))

import kazoo_python
from kazoo.client import KazooClient
from kazoo.exceptions import KazooException, NodeExistsError

from ensemble import ALL, Ensemble, temporary_ensemble, wait_for
from server import jvm

SNAP_COUNT = 100
# How many writes a leader keeps in memory for a DIFF.
COMMIT_LOG = 500


class Load(threading.Thread):
    """Creates one znode after the other, and records the zxid of each."""

    def __init__(self, zk: Ensemble) -> None:
        super().__init__(daemon=True)
        hosts = ','.join(f'127.0.0.1:{it.port}' for it in zk.members.values())
        self.client = KazooClient(hosts, timeout=4, connection_retry={'max_tries': -1, 'max_delay': 0.2})
        self.client.start(60)
        self.created: dict[str, int] = {}
        self.turn, self.is_paused = threading.Lock(), False

    def run(self) -> None:
        for number in itertools.count():
            with self.turn:
                path = f'/n{number}'
                self.created[path] = self.create(path)
            time.sleep(0.005)

    def create(self, path: str) -> int:
        while True:
            try:
                try:
                    return self.client.create(path, path.encode(), include_data=True)[1].czxid
                except NodeExistsError:
                    return self.client.get(path)[1].czxid
            except KazooException:
                time.sleep(0.05)

    def wait_for_writes(self, count: int) -> None:
        goal = len(self.created) + count
        wait_for(f'{count} writes', lambda: len(self.created) >= goal)

    def at(self, zxid: int) -> dict[str, str]:
        # The write that is under way may have a zxid up to this one.
        if not self.is_paused:
            self.wait_for_writes(1)
        return {path: path for path, czxid in dict(self.created).items() if czxid <= zxid}


class Trial:
    def __init__(self, zk: Ensemble, zablab: str, digests: str) -> None:
        self.zk, self.zablab = zk, zablab
        self.tally: Counter[str] = Counter()
        self.logs = {n: zk.root / f'wal{n}' for n in ALL}
        for n in ALL:
            # A leader then never sends a DIFF from its log files.
            zk.members[n].options = {'digest.enabled': digests, 'snapCount': SNAP_COUNT,
                                     'snapshotSizeFactor': -1}
            self.configure(n, f'syncLimit=3\ndataLogDir={self.logs[n]}')
        zk.start(*ALL)
        self.load = Load(zk)
        self.load.start()
        for n in ALL:
            self.run('backup', 'init', self.vault(n), '--config', zk.members[n].config).check_returncode()

    def configure(self, n: int, lines: str) -> None:
        with open(self.zk.members[n].config, 'a') as config:
            config.write(lines + '\n')

    def vault(self, n: int) -> Path:
        return self.zk.root / f'backup/zk{n}'

    def run(self, *args: str | Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.zablab, *args, '--json'], capture_output=True, text=True)

    def fails(self, n: int, code: int, words: str) -> None:
        done = self.run('backup', 'run', self.vault(n))
        assert done.returncode == code and words in done.stderr, done
        self.tally['job failed'] += 1

    def passes(self, n: int) -> dict[str, Any]:
        done = self.run('backup', 'run', self.vault(n))
        # Under load, 3.8.0 may fail during a synchronization (ZOOKEEPER-4394), and then leaves
        # writes out of its log. Its next snapshot repairs that.
        while 'was given up' in done.stderr and 'Learner.syncWithLeader' in self.zk.members[n].log():
            assert 'out of order' not in done.stderr, done
            self.tally['server spoiled its log'] += 1
            assert done.returncode == 1 and self.tally['server spoiled its log'] < 20, done
            self.load.wait_for_writes(2 * SNAP_COUNT)
            done = self.run('backup', 'run', self.vault(n))
        assert done.returncode == 0, done
        said: dict[str, Any] = json.loads(done.stdout)
        asked, end = int(said['server_zxid'], 16), int(said['taken'][-1]['zxid'], 16)
        assert end >= asked or asked & 0xffffffff == 0, said
        assert self.compare(n), f'zk{n} cannot be restored after {said}'
        if asked & 0xffffffff:
            assert self.compare(n, '--until', hex(asked)), f'zk{n} lacks the zxid of {said}'
        self.tally['job passed'] += 1
        return said

    def compare(self, n: int, *point: str) -> bool:
        """Returns False if the restore is refused."""
        out = self.zk.root / 'restored/data'
        shutil.rmtree(out, ignore_errors=True)
        if self.run('backup', 'restore', '--vault', self.vault(n), '--to', out, *point).returncode:
            return False
        found = json.loads(self.run('recover', out).stdout)
        assert not point or found['zxid'] == point[1], (point, found['zxid'])
        znodes = {path: base64.b64decode(znode['data']).decode()
                  for path, znode in found['tree'].items() if path.startswith('/n')}
        recorded = self.load.at(int(found['zxid'], 16))
        assert znodes == recorded, f'zk{n} {point}: {len(znodes)} znodes for {len(recorded)}'
        self.tally['restore equals the record'] += 1
        return True

    def follower(self) -> int:
        leader = self.zk.leader()
        return next(n for n in ALL if n != leader)

    def rolling_restart(self) -> None:
        for n in ALL:
            self.passes(n)
            self.zk.stop(n)
            self.fails(n, 1, 'does not answer')
            self.zk.start(n)
            self.passes(n)

    def election_without_a_write(self) -> None:
        # Every member first gets a snapshot after its last DIFF.
        self.load.wait_for_writes(2 * SNAP_COUNT)
        with self.load.turn:
            self.load.is_paused = True
            old = self.zk.leader()
            self.zk.stop(old)
            self.zk.start(old)
            said = self.passes(self.zk.leader())
            self.tally['leader reported the start of its epoch'] += said['server_zxid'].endswith('0' * 8)
            self.load.is_paused = False

    def snap_and_purge(self) -> None:
        zk, leader, n = self.zk, self.zk.leader(), self.follower()
        self.passes(n)
        zk.freeze(n)
        wait_for('the leader to drop it', lambda: zk.members[leader].metric('learners') == 1)
        self.load.wait_for_writes(COMMIT_LOG + 20)
        zk.stop(leader)
        zk.members[n].resume()
        self.load.wait_for_writes(1)
        zk.start(leader)
        assert zk.synced_by(n)[-1] == 'snap', zk.synced_by(n)
        self.load.wait_for_writes(5 * SNAP_COUNT)
        purge = 'org.apache.zookeeper.server.PurgeTxnLog'
        subprocess.run([*jvm(log='error'), purge, self.logs[n], zk.files(n).parent, '-n', '3'],
                       stdout=subprocess.DEVNULL, check=True)
        assert self.passes(n)['replaced'], 'the chain went on across the SNAP'

    def move_the_log(self) -> None:
        n = self.follower()
        old, new = self.logs[n], Path(f'{self.logs[n]}-new')
        shutil.copytree(old, new)
        self.configure(n, f'dataLogDir={new}')
        self.load.wait_for_writes(20)
        # The job rightly passes in the moment after a snapshot, which has all writes.
        wait_for('a job to fail', lambda: 'directories that the running server uses'
                 in self.run('backup', 'run', self.vault(n), '--wait', '1s').stderr)
        self.tally['job failed'] += 1
        self.zk.stop(n)
        shutil.copytree(old, new, dirs_exist_ok=True)
        self.logs[n] = new
        self.zk.start(n)
        self.passes(n)

    def unmount_the_vault(self) -> None:
        mount = self.vault(1).parent
        volume = mount.rename(mount.with_name('volume'))
        mount.mkdir()
        self.fails(1, 2, 'Mount its volume')
        mount.rmdir()
        volume.rename(mount)
        self.passes(1)


if __name__ == '__main__':
    logging.getLogger('kazoo').setLevel(logging.ERROR)
    with temporary_ensemble() as ensemble:
        trial = Trial(ensemble, sys.argv[1], sys.argv[3])
        for _ in range(int(sys.argv[2])):
            trial.rolling_restart()
            trial.election_without_a_write()
            trial.snap_and_purge()
            trial.move_the_log()
            trial.unmount_the_vault()
        print(json.dumps(trial.tally))
