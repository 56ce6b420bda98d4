"""Repeats three of the lessons' experiments on real servers, for `cargo xtask bench-costs`.

    costs.py PROGRAM [LESSON...]

PROGRAM is the path of `zablab`. Each script is read from its lesson, and gives the values and the
settings for both sides. The tables have the means. Nothing is asserted about them, because a real
server's times depend on the machine.
"""
import contextlib
import json
import os
import re
import select
import struct
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from statistics import fmean
from typing import Any

from backups.ensemble import PATIENCE, wait_for
from server import Server, classpath, free_ports, release
from wire import OP, Wire, body, i32

HERE = Path(__file__).resolve().parent
LESSONS = HERE.parents[1] / 'static/scenarios'
PATH = '/n'
RUNS = 11
# A real outage is waited for in real time, so there are fewer of them.
OUTAGES = 3
# The interval of `recipe write`.
WRITE_SECONDS = 0.25
RETRY_SECONDS = 0.05
# A server skips a snapshot while it still writes the last one, so the writes must not be too dense.
SNAPSHOT_PAUSE_SECONDS = 0.002
WARM_UP_WRITES = 3_000


class Experiment:
    def __init__(self, lesson: str, program: str) -> None:
        text = (LESSONS / f'{lesson}.md').read_text(encoding='utf-8')
        self.script = re.findall(r'^```experiment\n(.*?)^```', text, re.M | re.S)[0]
        self.program = program
        self.values = [int(it) for it in self.find(r'^# vary: [\w-]+=([\d,]+)').split(',')]

    def find(self, pattern: str) -> str:
        found = re.search(pattern, self.script, re.M)
        if not found:
            sys.exit(f'the script has changed: it has no {pattern}\n{self.script}')
        return found[1]

    def setting(self, key: str, unit: str = '') -> int:
        return int(self.find(rf'^ensemble .*\b{key}=(\d+){unit}\b'))

    def simulate(self, *measures: str) -> list[list[float]]:
        """For each measure, the mean at each value."""
        with tempfile.NamedTemporaryFile('w', suffix='.zab', encoding='utf-8') as file:
            file.write(self.script)
            file.flush()
            command = [self.program, 'experiment', file.name, '--json', '--measure', ','.join(measures)]
            means = json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True).stdout)['means']
        return [[it[measure] for it in means] for measure in measures]


@contextlib.contextmanager
def serving(count: int, **arguments: Any) -> Iterator[list[Server]]:
    """New servers that serve. A single one is standalone."""
    numbers = range(1, count + 1)
    peers = ['server.{}=127.0.0.1:{}:{}'.format(n, *free_ports(2)) for n in numbers if count > 1]
    with tempfile.TemporaryDirectory() as root, contextlib.ExitStack() as stack:
        servers = []
        for n in numbers:
            home = Path(root) / str(n)
            home.mkdir()
            servers.append(Server(str(home), peers='\n'.join(peers), my_id=n, **arguments))
            stack.callback(servers[-1].start().stop)
        leader_of(servers)
        yield servers


def leader_of(servers: list[Server]) -> Server:
    """Waits until all serve."""
    modes: dict[str | None, Server] = {}

    def all_serve() -> bool:
        modes.clear()
        modes.update((it.mode(), it) for it in servers)
        return None not in modes and modes.keys() != {'follower'}

    wait_for('all servers to serve', all_serve)
    return modes.get('leader') or modes['standalone']


@contextlib.contextmanager
def client_of(server: Server) -> Iterator[Wire]:
    """A session that outlasts the measurement, on a server that has the znode."""
    wire = Wire(server.port, 'writer', timeout=600000)
    with contextlib.closing(wire.s):
        wire.call('create', path=PATH)
        yield wire


def write(wire: Wire) -> None:
    reply = wire.call('setData', path=PATH, data=b'1')
    assert reply['err'] == 0, reply


def total(servers: Sequence[Server], metric: str) -> int:
    return sum(it.metric(metric) for it in servers)


def write_at_rate(wire: Wire, per_second: int, count: int) -> list[float]:
    """Writes without waiting for replies, and returns the latencies in milliseconds."""
    request = i32(OP['setData']) + body('setData', {'path': PATH, 'data': b'1'})
    began, sent, latencies = time.monotonic(), [], []
    while len(latencies) < count:
        wait = began + len(sent) / per_second - time.monotonic() if len(sent) < count else PATIENCE
        if wait <= 0:
            wire.xid += 1
            sent.append(time.monotonic())
            wire.send(i32(wire.xid) + request)
        elif select.select([wire.s], [], [], wait)[0]:
            _, _, error = struct.unpack_from('>iqi', wire.recv())
            assert error == 0, error
            latencies.append(1000 * (time.monotonic() - sent[len(latencies)]))
        else:
            assert len(sent) < count, 'a reply is missing'
    return latencies


@contextlib.contextmanager
def slow_fsync(milliseconds: int) -> Iterator[list[str]]:
    """A launcher for servers whose fsync takes this long."""
    with tempfile.TemporaryDirectory() as folder:
        library = os.path.join(folder, 'slow_fsync.so')
        subprocess.run(['cc', '-shared', '-fPIC', f'-DFSYNC_MS={milliseconds}', '-o', library, HERE / 'slow_fsync.c'], check=True)
        yield ['env', f'LD_PRELOAD={library}']


def group_commit(experiment: Experiment) -> None:
    seconds = int(experiment.find(r'per-second=\d+\nrun (\d+)ms')) / 1000
    fsyncs, latency = [], []
    with (
        slow_fsync(experiment.setting('fsync', 'ms')) as launcher,
        serving(experiment.setting('servers'), tick=2000, launcher=launcher) as servers,
        client_of(leader_of(servers)) as wire,
    ):
        write_at_rate(wire, max(experiment.values), WARM_UP_WRITES)
        for rate in experiment.values:
            time.sleep(WRITE_SECONDS)
            before, latencies = total(servers, 'cnt_fsynctime'), []
            for _ in range(RUNS):
                latencies += write_at_rate(wire, rate, round(rate * seconds))
                # The slowest server's fsync may end after the reply.
                time.sleep(RETRY_SECONDS)
            fsyncs.append((total(servers, 'cnt_fsynctime') - before) / len(servers) / len(latencies))
            latency.append(fmean(latencies))
    simulated = experiment.simulate('fsyncs', 'latency')
    print_head('Writes a second', experiment.values)
    print_rows('fsyncs per write', simulated[0], fsyncs, 2)
    print_rows('latency, ms', simulated[1], latency, 0)


def snapshots(experiment: Experiment) -> None:
    shortest, longest = (int(it) for it in experiment.find(r'^run (\d+s\.\.\d+)s').split('s..'))
    seconds = [shortest + (longest - shortest) * (run + 0.5) / RUNS for run in range(RUNS)]
    writes = [round(it / WRITE_SECONDS) for it in seconds]
    replayed, taken = [], []
    for snap_count in experiment.values:
        replays, count = [], 0
        # A killed process loses nothing that it has written, so an fsync would only cost time.
        with serving(1, options={'snapCount': snap_count, 'forceSync': 'no'}) as (server,):
            for run in writes:
                # A standalone server takes a snapshot as it starts, so each run begins afresh.
                before = server.metric('cnt_snapshottime')
                with client_of(server) as wire:
                    for _ in range(run):
                        write(wire)
                        time.sleep(SNAPSHOT_PAUSE_SECONDS)
                count += server.metric('cnt_snapshottime') - before
                server.stop()
                leader_of([server.start()])
                replays.append(server.metric('sum_startup_txns_loaded'))
        replayed.append(fmean(replays))
        taken.append(100 * count / sum(writes))
    simulated = experiment.simulate('replayed', 'snapshots')
    print_head('`snapCount`', experiment.values)
    print_rows('replayed records', simulated[0], replayed, 0)
    print_rows('snapshots per 100 writes', simulated[1], taken, 1)


def outage(servers: list[Server]) -> float:
    """The seconds between two OKs when the leader freezes. As after a power loss, it falls silent
    without closing its connections."""
    leader = leader_of(servers)
    follower = next(it for it in servers if it is not leader)
    with client_of(follower) as wire:
        write(wire)
        last_ok = time.monotonic()
        time.sleep(WRITE_SECONDS / 2)
        leader.pause()
        time.sleep(WRITE_SECONDS / 2)
        with contextlib.suppress(EOFError, OSError):
            write(wire)
            sys.exit('a write succeeded without its leader')

    def writes_again() -> bool:
        with contextlib.suppress(EOFError, OSError):
            again = Wire(follower.port, 'writer', 600000, wire.session, wire.passwd)
            with contextlib.closing(again.s):
                write(again)
                return True
        return False

    wait_for('a new leader', writes_again)
    seconds = time.monotonic() - last_ok
    leader.resume()
    wait_for('the old leader to follow', lambda: leader.mode() == 'follower')
    return seconds


def timeout(experiment: Experiment) -> None:
    count, tick = experiment.setting('servers'), experiment.setting('tick', 'ms')
    outages = []
    for limit in experiment.values:
        with serving(count, tick=tick, sync_limit=limit) as servers:
            outages.append(fmean(outage(servers) for _ in range(OUTAGES)))
    # Only the first fault is compared. The length of the second is the script's own choice.
    experiment.script = experiment.find(r'(?s)\A(.*?)^restart ')
    print_head('`syncLimit`', experiment.values)
    print_rows('outage, s', *experiment.simulate('outage'), outages, 1)


def print_head(key: str, values: list[int]) -> None:
    print(f'\n| {key} |', *(f'{it:,} |' for it in values))
    print('| --- |' + ' --- |' * len(values))


def print_rows(name: str, simulated: list[float], real: list[float], digits: int) -> None:
    for label, means in ((name, simulated), ('real', real)):
        print(f'| {label} |', *(f'{it:.{digits}f} |' for it in means), flush=True)


COMPARISONS: dict[str, Callable[[Experiment], None]] = {
    'pipeline': group_commit,
    'where-a-write-lives': snapshots,
    'paused-leader': timeout,
}


def main() -> None:
    lessons = sys.argv[2:] or list(COMPARISONS)
    if len(sys.argv) < 2 or not set(lessons) <= COMPARISONS.keys():
        sys.exit(f'{__doc__}\nThe lessons are {", ".join(COMPARISONS)}.')
    os.environ['ZK_CLASSPATH'] = classpath()
    print(f'ZooKeeper {release()} on {os.cpu_count()} cores, with a load of {os.getloadavg()[0]:.1f} at the start')
    for lesson in lessons:
        COMPARISONS[lesson](Experiment(lesson, sys.argv[1]))


if __name__ == '__main__':
    main()
