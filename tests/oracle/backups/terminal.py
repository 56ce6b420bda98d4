"""An interactive bash on one of the ensemble's machines, into which recipes are pasted.

The machines are folders, so `ssh` only changes the folder, and `nc` is given the port of the
machine that it names. ZooKeeper's tools run the classes that Apache's scripts run. `zkServer.sh`
asks this process to act, so that every server remains its child and ends with the test.
"""
import os
import select
import shlex
import shutil
import signal
import subprocess
import tempfile
import time
from pathlib import Path

from ensemble import PATIENCE, Ensemble
from server import jvm


class Terminal:
    def __init__(self, ensemble: Ensemble, zablab: Path) -> None:
        self.ensemble = ensemble
        self.tools = ensemble.root / 'bin'
        # Each start and stop that the last paste asked for, with the members' epochs before it.
        self.actions: list[tuple[str, list[int]]] = []
        self.tools.mkdir()
        (self.tools / 'zablab').symlink_to(zablab)
        for name in ('requests', 'replies'):
            os.mkfifo(ensemble.root / name)
        for n, member in ensemble.members.items():
            (ensemble.root / f'zk{n}/port-2181').write_text(str(member.port))
        for name, script in self.stand_ins().items():
            (self.tools / name).write_text(f'#!/bin/sh -e\n{script}\n')
            (self.tools / name).chmod(0o755)

    @staticmethod
    def stand_ins() -> dict[str, str]:
        java = f'exec {shlex.join(jvm(log="error"))} org.apache.zookeeper'
        netcat = shutil.which('nc')
        assert netcat, 'nc is not installed'
        return {
            'ssh': 'cd "$MACHINES/$1"; export MACHINE=$1; shift; exec sh -c "$*"',
            'nc': '[ "$1" = localhost ] || MACHINE=$1; port=$(cat "$MACHINES/$MACHINE/port-$2")\n'
                  f'exec {shlex.quote(netcat)} 127.0.0.1 $port',
            'zkServer.sh': 'echo "${MACHINE#zk} $1 $SERVER_JVMFLAGS" > "$MACHINES/requests"\n'
                           'read code < "$MACHINES/replies"; exit $code',
            'zkCli.sh': 'port=$(cat "$MACHINES/$MACHINE/port-2181")\n'
                        f'{java}.ZooKeeperMain -server 127.0.0.1:$port "$@"',
            'zkCleanup.sh': f'{java}.server.PurgeTxnLog "$MACHINES/$MACHINE/data" "$@"',
            'zkTxnLogToolkit.sh': f'{java}.server.persistence.TxnLogToolkit "$@"',
            'zkSnapShotToolkit.sh': f'{java}.server.SnapshotFormatter "$@"',
        }

    def paste(self, script: str, on: int) -> tuple[bool, str]:
        """Returns whether every command succeeded, and the output. As in a user's terminal, a
        failure does not end the shell."""
        root = self.ensemble.root
        self.actions = []
        env = {**os.environ, 'PATH': f'{self.tools}:{os.environ["PATH"]}', 'HISTFILE': '',
               'PS1': '', 'PS2': '', 'MACHINES': str(root), 'MACHINE': f'zk{on}', 'no_proxy': '*'}
        with tempfile.TemporaryFile() as typed, tempfile.TemporaryFile() as output:
            typed.write(f'trap failed=1 ERR\n{script}\nexit $(($? || failed))\n'.encode())
            typed.seek(0)
            shell = subprocess.Popen(
                ['bash', '--norc', '--noediting', '-i', '+m'], cwd=root / f'zk{on}', env=env,
                stdin=typed, stdout=output, stderr=output, start_new_session=True)
            try:
                self.serve(shell)
            finally:
                if shell.poll() is None:
                    os.killpg(shell.pid, signal.SIGKILL)
            output.seek(0)
            said = output.read().decode(errors='replace')
        assert shell.wait() >= 0, f'the recipe did not end:\n{script}\n{said}'
        return shell.returncode == 0, said

    def serve(self, shell: subprocess.Popen[bytes]) -> None:
        """Answers `zkServer.sh` until the shell ends, or the time is over."""
        root, end = self.ensemble.root, time.monotonic() + 2 * PATIENCE
        with open(root / 'requests', 'r+b', 0) as asked, open(root / 'replies', 'r+b', 0) as reply:
            while shell.poll() is None and time.monotonic() < end:
                if select.select([asked], [], [], 0.05)[0]:
                    number, verb, *flags = asked.readline().decode().split()
                    reply.write(b'0\n' if self.act(int(number), verb, flags) else b'1\n')

    def act(self, n: int, verb: str, flags: list[str]) -> bool:
        member = self.ensemble.members[n]
        if verb == 'status':
            return member.mode() is not None
        self.actions.append((verb, [self.ensemble.epoch(it) for it in self.ensemble.members]))
        if verb == 'stop':
            member.stop(kill=False)
        else:
            assert verb == 'start' and not member.alive(), f'zkServer.sh {verb} on zk{n}'
            member.flags = flags
            member.start()
        return True
