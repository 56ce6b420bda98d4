"""Measures `zablab live` beside three real servers, for `cargo xtask bench-live`. Its argument is the path of `zablab`.

Both have a tick of 2 s. An ensemble is ready when a write through each of its three servers has been confirmed.
"""
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import NamedTuple

from server import Server, classpath, free_ports, release
from wire import Wire

STARTS = 5
# A JVM goes on compiling for a moment after it is ready.
SETTLE_SECONDS = 5
IDLE_SECONDS = 30
PING_SECONDS = 3


class Running(NamedTuple):
    pids: list[int]
    ports: list[int]


class Figures(NamedTuple):
    ready_ms: float
    memory_mib: float
    idle_ms: float


def start_simulated(cleanup: ExitStack) -> Running:
    command = [sys.argv[1], 'live', '--port', '0', '--json']
    process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    cleanup.enter_context(process)
    cleanup.callback(process.kill)
    line = process.stdout and process.stdout.readline()
    if not line:
        sys.exit(f'`{" ".join(command)}` does not start')
    return Running([process.pid], [int(address.split(':')[1]) for address in json.loads(line)['connect'].split(',')])


def start_real(cleanup: ExitStack) -> Running:
    folder = cleanup.enter_context(tempfile.TemporaryDirectory())
    peers = '\n'.join('server.{}=127.0.0.1:{}:{}'.format(n, *free_ports(2)) for n in (1, 2, 3))
    servers = [Server(tempfile.mkdtemp(dir=folder), tick=2000, peers=peers, my_id=n) for n in (1, 2, 3)]
    for server in servers:
        cleanup.callback(server.start().stop)
    for server in servers:
        if not server.wait_serving(60):
            sys.exit('a real server does not serve:\n' + server.log())
    return Running([server.process.pid for server in servers], [server.port for server in servers])


def write_through(port: int, cleanup: ExitStack) -> Wire:
    client = Wire(port, 'bench')
    cleanup.callback(client.drop)
    reply = client.call('create', path=f'/{port}')
    assert reply['err'] == 0, reply
    return client


def processor_ms(pid: int) -> float:
    user, system = Path(f'/proc/{pid}/stat').read_text().rpartition(')')[2].split()[11:13]
    return (int(user) + int(system)) * 1000 / os.sysconf('SC_CLK_TCK')


def memory_mib(pid: int) -> float:
    """The proportional set size, which counts the pages that the JVMs share only once."""
    lines = Path(f'/proc/{pid}/smaps').read_text().splitlines()
    return sum(int(line.split()[1]) for line in lines if line.startswith('Pss:')) / 1024


def measure(start: Callable[[ExitStack], Running]) -> Figures:
    ready_ms = []
    with ExitStack() as cleanup:
        for _ in range(STARTS):
            cleanup.close()
            began = time.perf_counter()
            pids, ports = start(cleanup)
            clients = [write_through(port, cleanup) for port in ports]
            ready_ms.append((time.perf_counter() - began) * 1000)
        time.sleep(SETTLE_SECONDS)
        before = sum(map(processor_ms, pids))
        for _ in range(IDLE_SECONDS // PING_SECONDS):
            time.sleep(PING_SECONDS)
            for client in clients:
                client.ping()
        return Figures(statistics.median(ready_ms), sum(map(memory_mib, pids)), sum(map(processor_ms, pids)) - before)


def main() -> None:
    # Looking for the jars must not count as the servers' time.
    os.environ['ZK_CLASSPATH'] = classpath()
    print(f'| In one run | `zablab live` | three servers of {release()} | Ratio |\n| --- | --- | --- | --- |', flush=True)
    rows = [(f'time until ready, median of {STARTS} starts', 'ms'), ('memory (PSS)', 'MiB'),
            (f'processor time in {IDLE_SECONDS} s with three idle sessions', 'ms')]
    for (name, unit), ours, theirs in zip(rows, measure(start_simulated), measure(start_real)):
        ratio = f'1 : {theirs / ours:.0f}' if ours else 'too small to measure'
        print(f'| {name} | {ours:,.0f} {unit} | {theirs:,.0f} {unit} | {ratio} |')


if __name__ == '__main__':
    main()
