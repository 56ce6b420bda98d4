"""Follows the guide's steps for the real servers, on three members that have a dataLogDir.

    guide.py ZABLAB OLD RESTORED

OLD has the files after the mistake. It prints as JSON the exit codes and what the members serve.
"""
import json
import shutil
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parent.parent))

from ensemble import ALL, Ensemble, temporary_ensemble


def logs(zk: Ensemble, n: int) -> Path:
    return zk.root / f'ssd{n}/wal/version-2'


def install(zk: Ensemble, n: int, old: Path) -> None:
    shutil.copytree(old / 'version-2', zk.files(n))
    logs(zk, n).mkdir(parents=True)
    for log in zk.files(n).glob('log.*'):
        shutil.move(log, logs(zk, n))
    with open(zk.members[n].config, 'a') as config:
        config.write(f'dataLogDir={logs(zk, n).parent}\n')


def follow(zk: Ensemble, zablab: str, restored: Path) -> dict[str, object]:
    def run(n: int, *args: str | Path) -> int:
        command = [zablab, *args, '--config', zk.members[n].config]
        return subprocess.run(command, stdout=sys.stderr).returncode

    def back_up(*options: str) -> list[int]:
        return [run(n, 'backup', 'full', '--to', zk.root / f'vault{n}', *options) for n in ALL]

    zk.start(*ALL)
    seen: dict[str, object] = {'before': [zk.read(n, '/routes') for n in ALL]}
    seen['last backup'] = back_up('--oldest-snapshot')
    zk.stop(*ALL)
    for n in ALL:
        zk.files(n).rename(zk.files(n).with_name('old'))
        shutil.copytree(restored / 'version-2', zk.files(n))
    seen['check with the old log'] = [run(n, 'recover', '--check') for n in ALL]
    for n in ALL:
        logs(zk, n).rename(logs(zk, n).with_name('old'))
    seen['check'] = [run(n, 'recover', '--check') for n in ALL]
    zk.start(*ALL)
    seen['backup before any write'] = back_up()
    seen['after'] = [zk.read(n, '/routes') for n in ALL]
    seen['next backup'] = back_up()
    return seen


if __name__ == '__main__':
    with temporary_ensemble() as ensemble:
        for number in ALL:
            install(ensemble, number, Path(sys.argv[2]))
        print(json.dumps(follow(ensemble, sys.argv[1], Path(sys.argv[3]))))
