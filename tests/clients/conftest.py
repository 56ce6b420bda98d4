"""Gives each test the default ensemble of `zablab live`, and real clients for it."""
from collections.abc import Iterator

import pytest

from clients import Clients
from ensemble import Ensemble


@pytest.fixture
def ensemble() -> Iterator[Ensemble]:
    started = Ensemble()
    yield started
    print(started.log())
    started.close()


@pytest.fixture
def clients(ensemble: Ensemble) -> Iterator[Clients]:
    with Clients(ensemble) as started:
        yield started
