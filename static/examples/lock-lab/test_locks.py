"""Both locks pass an ordinary test. One lost reply tells them apart."""
from collections.abc import Iterator

import pytest
from kazoo.client import KazooClient

from conftest import Ensemble
from locks import CorrectLock, NaiveLock


def connected(ensemble: Ensemble) -> Iterator[KazooClient]:
    client = KazooClient(ensemble.connect)
    client.start()
    yield client
    client.stop()
    client.close()


@pytest.fixture
def zk(ensemble: Ensemble) -> Iterator[KazooClient]:
    yield from connected(ensemble)


@pytest.fixture
def rival(ensemble: Ensemble) -> Iterator[KazooClient]:
    yield from connected(ensemble)


@pytest.mark.parametrize("kind", [NaiveLock, CorrectLock])
def test_without_faults_a_lock_has_one_holder(zk: KazooClient, kind: type[NaiveLock]) -> None:
    first, second = kind(zk, "/lock"), kind(zk, "/lock")
    assert first.acquire(timeout=1)
    assert not second.acquire(timeout=0.1)
    second.release()
    first.release()
    assert second.acquire(timeout=1)


def test_the_naive_lock_waits_for_itself(ensemble: Ensemble, zk: KazooClient) -> None:
    ensemble.run("lose next reply op=create path=/lock/")
    assert not NaiveLock(zk, "/lock").acquire(timeout=1)
    owners = [zk.exists(f"/lock/{name}").ephemeralOwner for name in zk.get_children("/lock")]
    session, _ = zk.client_id
    assert owners == [session, session]


@pytest.mark.parametrize("lost", ["request", "reply"])
def test_the_correct_lock_makes_one_znode(ensemble: Ensemble, zk: KazooClient, lost: str) -> None:
    states: list[str] = []
    zk.add_listener(states.append)
    ensemble.run(f"lose next {lost} op=create path=/lock/")
    lock = CorrectLock(zk, "/lock")
    assert lock.acquire(timeout=1)
    assert states == ["SUSPENDED", "CONNECTED"]
    lock.release()
    assert zk.get_children("/lock") == []


@pytest.mark.parametrize("lost", ["request", "reply"])
def test_the_correct_lock_does_not_adopt_a_rivals_znode(ensemble: Ensemble, zk: KazooClient, rival: KazooClient, lost: str) -> None:
    assert CorrectLock(rival, "/lock").acquire(timeout=1)
    ensemble.run(f"lose next {lost} op=create path=/lock/")
    assert not CorrectLock(zk, "/lock").acquire(timeout=0.1)
    assert len(zk.get_children("/lock")) == 2
