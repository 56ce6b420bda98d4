"""Restores a vault's oldest backup on zk1 and zk2, while zk3 keeps its later data.

    left_out.py ZABLAB

It prints as JSON what the real servers do, for each moment at which zk3 may start.
"""
import json
import shutil
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parent.parent))

from ensemble import ALL, Ensemble, temporary_ensemble, wait_for

MOMENTS = ('after a write', 'before any write', 'first')


def backup(zablab: str, *args: str | Path) -> None:
    subprocess.run([zablab, 'backup', *args], check=True, stdout=sys.stderr)


def live(zk: Ensemble, zablab: str) -> dict[int, bytes]:
    """Backs up three epochs, and lets two more follow. Returns all records that were logged."""
    zk.start(1, 2)
    zk.start(3)
    for day in range(1, 6):
        if day > 1:
            leader = zk.leader()
            zk.stop(leader)
            zk.start(leader)
        zk.write(1, '/db', 'restored' if day == 1 else 'abandoned')
        if day <= 3:
            backup(zablab, 'full', '--from', zk.files(1), '--to', zk.root / 'vault')
    # Any member that has run for long has a snapshot that is later than the oldest backup.
    zk.stop(3)
    shutil.rmtree(zk.files(3))
    zk.start(3)
    zk.write(3, '/db', 'abandoned')
    zk.stop(*ALL)
    return zk.logged(1) | zk.logged(2) | zk.logged(3)


def start(zk: Ensemble, moment: str) -> None:
    if moment == 'first':
        zk.members[3].start()
        wait_for('zk3 to look for a leader', lambda: 'New election' in zk.members[3].log())
        zk.start(1)
        zk.start(2)
        return
    zk.start(1, 2)
    if moment == 'after a write':
        zk.write(1, '/new', 'early')
    zk.start(3)


def serves(zk: Ensemble, n: int, last_seen: int) -> bool:
    try:
        with zk.client(n, last_seen) as wire:
            return bool(wire.call('exists', path='/db')['err'] == 0)
    except (EOFError, ConnectionError):
        assert 'has seen zxid' in zk.members[n].log()
        return False


def observe(zk: Ensemble, old: dict[int, bytes]) -> dict[str, object]:
    synced_by = zk.synced_by(3)[0]
    leader = zk.leader()
    assert leader != 3, 'the left-out member leads'
    follower = 1 if leader == 2 else 2
    # The follower is asked first, because a new session is itself a write.
    is_served = {'follower': serves(zk, follower, max(old)), 'leader': serves(zk, leader, max(old))}
    written = zk.write(3, '/new', 'confirmed')
    values = [zk.read(n, '/db') for n in ALL]
    is_served['all, after a write'] = all(serves(zk, n, max(old)) for n in ALL)
    zk.stop(3)
    zk.start(3)
    records = [it for n in ALL for it in zk.logged(n).items()]
    return {
        'old client is served by': is_served,
        'epoch is new': written >> 32 > max(old) >> 32,
        'zxids used twice': [hex(zxid) for zxid, it in records if old.get(zxid, it) != it],
        'zk3 is synchronized by': synced_by,
        '/db': values,
        '/db after a restart of zk3': [zk.read(n, '/db') for n in ALL],
        '/new': [zk.read(n, '/new') for n in ALL],
    }


def main(zablab: str) -> None:
    seen = {}
    with temporary_ensemble() as past:
        old, vault = live(past, zablab), past.root / 'vault'
        for moment in MOMENTS:
            with temporary_ensemble() as zk:
                for n in (1, 2):
                    target = zk.files(n).parent
                    backup(zablab, 'restore', 'full-1', '--vault', vault, '--to', target)
                shutil.copytree(past.files(3), zk.files(3))
                start(zk, moment)
                seen[moment] = observe(zk, old)
    print(json.dumps(seen))


if __name__ == '__main__':
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
