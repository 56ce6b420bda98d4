"""`zablab explore --program` finds the bugs of real programs without being told where to look."""
import json
import os
import re
import shutil
import socket
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from clients import DEBIAN_CURATOR
from server import jvm

HERE = Path(__file__).parent
PYTHON = [sys.executable, '-B', '-S']
LAB = HERE / '../../static/examples/lock-lab'
PROGRAMS = HERE / 'programs'


def broken_cells(folder: Path, *program: str | Path, jobs: int = 3, options: str = '') -> list[Any]:
    all_options = ['--json', '--jobs', str(jobs), '--keep', str(folder), *options.split()]
    command = ['zablab', 'explore', *all_options, '--program', *program]
    done = subprocess.run(command, stdout=subprocess.PIPE, cwd=folder, check=False)
    cells = [cell for cell in json.loads(done.stdout)['cells'] if cell['outcome'] != 'holds']
    assert done.returncode == (1 if cells else 0)
    for cell in cells:
        subprocess.run(['zablab', 'run', cell['runFile']], check=True)
    return cells


def graded(folder: Path, lock: str) -> list[Any]:
    sources = [path.read_text('utf-8') for path in (LAB / 'locks.py', PROGRAMS / 'more_locks.py')]
    (folder / 'locks.py').write_text(''.join(sources), 'utf-8')
    return broken_cells(folder, *PYTHON, shutil.copy(LAB / 'check.py', folder), lock)


def saying(cells: list[Any], message: str) -> list[str]:
    outputs = [(cell, Path(cell['output']).read_text('utf-8')) for cell in cells]
    # A traceback also quotes the source of a message, and kazoo's threads may log after it.
    return summary([cell for cell, output in outputs if re.search(f'{message}(?!")', output)])


def summary(cells: list[Any]) -> list[str]:
    return ['{row} {column} {outcome}'.format(**cell) for cell in cells]


@pytest.mark.quick
def test_kazoos_counter_counts_twice(tmp_path: Path) -> None:
    cells = broken_cells(tmp_path, *PYTHON, HERE / 'count_once.py')
    assert summary(cells) == saying(cells, 'counted 2') == [
        'reply-lost setData /count fails', 'commit-late setData /count fails']


def test_the_guides_mended_counter_holds(tmp_path: Path) -> None:
    guide = (HERE / '../../docs/guides/test-your-program.md').read_text('utf-8')
    mended = guide.split('```python\n')[-1].partition('```')[0]
    assert not broken_cells(tmp_path, *PYTHON, '-c', mended)


def test_the_naive_lock_waits_for_itself_or_leaves_a_znode(tmp_path: Path) -> None:
    assert summary(graded(tmp_path, 'NaiveLock')) == [
        f'{row} create /lock/lock- {outcome}'
        for row in ('reply-lost', 'commit-late') for outcome in ['hangs'] + ['fails'] * 3]


@pytest.mark.parametrize('lock, row', [
    ('NoSync', 'commit-late'), ('Sleeps', 'commit-late'), ('SharedPrefix', 'request-lost'),
    ('TakeLast', 'request-lost'), ('LooksAtLast', 'reply-lost')])
def test_a_wrong_lock_fails_the_lab(tmp_path: Path, lock: str, row: str) -> None:
    cells = graded(tmp_path, lock)
    assert any(cell['row'] == row and cell['outcome'] == 'fails' for cell in cells)
    assert all(cell['column'].startswith('create /lock/') for cell in cells)


@pytest.mark.parametrize('lock', ['CorrectLock', 'ByOwner', 'ByData', 'StartsOver'])
def test_a_right_lock_passes_the_lab(tmp_path: Path, lock: str) -> None:
    assert not graded(tmp_path, lock)


@pytest.mark.quick
def test_the_requests_before_a_lost_one_are_carried_out(tmp_path: Path) -> None:
    for nth, path in [(2, '/b'), (3, '/c')]:
        options = f'--cell request-lost:{nth}'
        cells = broken_cells(tmp_path, *PYTHON, PROGRAMS / 'batch.py', options=options)
        assert saying(cells, 'half a batch') == [f'request-lost create {path} fails']


@pytest.mark.parametrize('program', ['leaders.py', 'with_lock.py'])
def test_an_idle_leader_loses_its_session(tmp_path: Path, program: str) -> None:
    cells = broken_cells(tmp_path, *PYTHON, PROGRAMS / program, options='--fault expire')
    assert any(line.startswith('c1-expired create') for line in saying(cells, 'two leaders'))


@pytest.mark.quick
def test_a_read_always_meets_the_death_of_the_leader(tmp_path: Path) -> None:
    for _ in range(8):
        options = '--cell leader-killed:1'
        cells = broken_cells(tmp_path, *PYTHON, PROGRAMS / 'read.py', options=options)
        assert saying(cells, 'ConnectionLoss') == ['leader-killed getChildren / fails']


@pytest.mark.quick
def test_more_polls_do_not_move_the_fault_to_another_request(tmp_path: Path) -> None:
    cells = broken_cells(tmp_path, *PYTHON, PROGRAMS / 'shifted.py')
    assert saying(cells, 'two jobs') == [
        'reply-lost create /job- fails', 'commit-late create /job- fails']
    assert [(cell['event'], cell['differs']) for cell in cells] == [('2', True)] * 2


def test_fewer_polls_do_not_fail_a_right_program(tmp_path: Path) -> None:
    assert not broken_cells(tmp_path, *PYTHON, PROGRAMS / 'poll.py')


def test_a_program_may_wait_for_its_old_session(tmp_path: Path) -> None:
    assert not broken_cells(tmp_path, *PYTHON, PROGRAMS / 'takeover.py')


def is_free(port: int) -> bool:
    try:
        socket.create_server(('127.0.0.1', port)).close()
    except OSError:
        return False
    return True


def test_a_program_may_have_a_fixed_port(tmp_path: Path) -> None:
    # The system does not hand out ports from this range, so they stay free between the runs.
    firsts = range(24381, 25000)
    port = next(str(first) for first in firsts if all(map(is_free, range(first, first + 3))))
    program = PROGRAMS / 'fixed.py'
    assert not broken_cells(tmp_path, *PYTHON, program, port, jobs=1, options=f'--port {port}')


def test_several_processes_that_only_print_their_errors(tmp_path: Path) -> None:
    shutil.copytree(PROGRAMS, tmp_path, dirs_exist_ok=True)
    cells = broken_cells(tmp_path, 'sh', 'all.sh', options='--must-print Finished')
    assert summary(cells) == saying(cells, 'Nobody answers') == [
        'reply-lost create /manager fails', 'commit-late create /manager fails']


@pytest.mark.quick
def test_the_run_file_carries_the_verdict(tmp_path: Path) -> None:
    cell, = broken_cells(tmp_path, *PYTHON, PROGRAMS / 'count.py', options='--cell reply-lost:3')
    replayed = subprocess.check_output(['zablab', 'run', cell['runFile']], encoding='utf-8')
    assert 'At setData /n, the reply is lost, and the program exits with 1.' in replayed


def test_curators_retry_meets_its_own_znode(tmp_path: Path) -> None:
    *java, jars = jvm(log='error')
    jars += os.pathsep + os.environ.get('CURATOR_CLASSPATH', os.pathsep.join(DEBIAN_CURATOR))
    cells = broken_cells(tmp_path, *java, jars, HERE / 'CreateOnce.java', '{connect}', jobs=1)
    assert [cell['row'] for cell in cells] == ['reply-lost', 'commit-late']
    for cell in cells:
        assert cell['outcome'] == 'fails'
        assert 'NodeExists' in Path(cell['output']).read_text('utf-8')
