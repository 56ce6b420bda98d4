"""Gives each test an ensemble of its own. `zablab` must be on PATH."""
import json
from collections.abc import Iterator
from subprocess import PIPE, Popen

import pytest


class Ensemble:
    def __init__(self, process: Popen[str]) -> None:
        self.input, self.answers = process.stdin, map(json.loads, process.stdout or [])
        self.connect: str = next(self.answers)["connect"]

    def run(self, line: str) -> None:
        print(line, file=self.input, flush=True)
        answer = next(self.answers)
        assert answer["ok"], answer["error"]


@pytest.fixture
def ensemble() -> Iterator[Ensemble]:
    with Popen(["zablab", "live", "--port", "0", "--json"], stdin=PIPE, stdout=PIPE, encoding="utf-8") as process:
        yield Ensemble(process)
        process.terminate()
