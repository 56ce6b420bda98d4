"""`zablab explore --program` finds the bugs of real programs without being told where to look."""
import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

from clients import DEBIAN_CURATOR
from server import jvm

HERE = Path(__file__).parent
PYTHON = [sys.executable, '-B', '-S']
LAB = HERE / '../../static/examples/lock-lab/check.py'


def broken_cells(folder: Path, *program: str | Path, jobs: int = 3) -> list[Any]:
    options = ['--json', '--jobs', str(jobs), '--keep', str(folder)]
    command = ['zablab', 'explore', *options, '--program', *program]
    done = subprocess.run(command, stdout=subprocess.PIPE, check=False)
    cells = [cell for cell in json.loads(done.stdout)['cells'] if cell['outcome'] != 'holds']
    assert done.returncode == (1 if cells else 0)
    for cell in cells:
        subprocess.run(['zablab', 'run', cell['runFile']], check=True)
    return cells


def summary(cells: list[Any]) -> list[str]:
    return ['{row} {column} {outcome}'.format(**cell) for cell in cells]


def test_kazoos_counter_counts_twice(tmp_path: Path) -> None:
    cells = broken_cells(tmp_path, *PYTHON, HERE / 'count_once.py')
    assert summary(cells) == ['reply-lost setData /count fails']
    assert 'counted 2' in Path(cells[0]['output']).read_text('utf-8')


def test_the_naive_lock_waits_for_itself_or_leaves_a_znode(tmp_path: Path) -> None:
    assert summary(broken_cells(tmp_path, *PYTHON, LAB, 'NaiveLock')) == [
        'reply-lost create /lock/lock- hangs', 'reply-lost create /lock/lock- fails']


def test_the_correct_lock_holds(tmp_path: Path) -> None:
    assert not broken_cells(tmp_path, *PYTHON, LAB, 'CorrectLock')


def test_curators_retry_meets_its_own_znode(tmp_path: Path) -> None:
    *java, jars = jvm(log='error')
    jars += os.pathsep + os.environ.get('CURATOR_CLASSPATH', os.pathsep.join(DEBIAN_CURATOR))
    cell, = broken_cells(tmp_path, *java, jars, HERE / 'CreateOnce.java', '{connect}', jobs=1)
    assert (cell['row'], cell['outcome']) == ('reply-lost', 'fails')
    assert 'NodeExists' in Path(cell['output']).read_text('utf-8')
