"""A `zablab live` process for one test. It saves its run, and closing it checks that the run replays."""
import json
import re
import signal
import subprocess
import tempfile
import threading
from pathlib import Path
from typing import Any


class Ensemble:
    def __init__(self, script: str | None = None, port: int = 0) -> None:
        self._folder = tempfile.TemporaryDirectory()
        folder = Path(self._folder.name)
        self._run_file, self._log = folder / 'saved.zabrun', folder / 'log'
        command = ['zablab', 'live', '--json', '--port', str(port), '--save', str(self._run_file)]
        if script:
            (folder / 'set-up.zab').write_text(script)
            command.append(str(folder / 'set-up.zab'))
        with self._log.open('w') as log:
            self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, encoding='utf-8')
        # One of kazoo's tests stops two servers from two threads.
        self._typing = threading.Lock()
        ready = self._read()
        self.connect: str = ready['connect']
        self.servers: dict[int, str] = {int(n): address for n, address in ready['servers'].items()}

    def _read(self) -> Any:
        assert self._process.stdout
        line = self._process.stdout.readline()
        assert line, f'zablab live has ended:\n{self.log()}'
        return json.loads(line)

    def _ask(self, line: str) -> Any:
        with self._typing:
            print(line, file=self._process.stdin, flush=True)
            return self._read()

    def run(self, *lines: str) -> None:
        """Types lines of script, which must succeed."""
        for line in lines:
            answer = self._ask(line)
            assert answer['ok'], answer

    def holds(self, fact: str) -> bool:
        return bool(self._ask('expect ' + fact)['ok'])

    def server_with(self, fact: str) -> int:
        """The only server for which a fact such as `leader {}` is true."""
        server, = [n for n in self.servers if self.holds(fact.format(n))]
        return server

    def server_of(self, client: str) -> int:
        self.run(f'until session {client} connected')
        return self.server_with(f'session {client} connected on={{}}')

    def log(self) -> str:
        return self._log.read_text('utf-8')

    def close(self) -> None:
        with self._folder:
            self._process.send_signal(signal.SIGINT)
            try:
                self._process.communicate(timeout=60)
            finally:
                self._process.kill()
            assert self._process.returncode == 0, self.log()
            self._check_replay()

    def _check_replay(self) -> None:
        last_line = self._run_file.read_text('utf-8').splitlines()[-1]
        end = re.match(r'zablab end .*digest=(\w+)', last_line)
        assert end, last_line
        # The exit code also says that no guarantee was broken.
        replay = subprocess.run(['zablab', 'run', '--json', self._run_file], capture_output=True, encoding='utf-8', check=False)
        assert replay.returncode == 0, replay.stderr + replay.stdout[-3000:]
        digest = json.loads(replay.stdout)['digest']
        assert int(digest, 16) == int(end[1], 16), f'the replay has the digest {digest}, but the file ends in {last_line}'
