"""A reader who follows one lesson on an ensemble."""
from pathlib import Path

from ensemble import Ensemble
from recipe import Recipe
from terminal import Terminal


class Reader:
    def __init__(self, ensemble: Ensemble, zablab: Path, recipe: Recipe) -> None:
        self.recipe, self.terminal = recipe, Terminal(ensemble, zablab)
        self.skipped: list[str] = []
        self.shared = ensemble.root / 'backup'
        self.shared.mkdir()
        # `DATA` is relative, so that it names another folder on each machine.
        self.values = {'DATA': 'data', 'SHARED': str(self.shared)}
        for name in ('VAULT', 'ARCHIVE', 'COPY', 'FILE'):
            self.values[name] = str(self.path(name))

    def path(self, variable: str) -> Path:
        return self.shared / variable.lower()

    def follows(self, step: int, on: int = 1, **values: str) -> str:
        return self.runs(self.recipe.script(step, self.values | values), on)

    def is_stopped_at(self, step: int, **values: str) -> str:
        """The step must fail before it stops or starts a server."""
        is_ok, said = self.terminal.paste(self.recipe.script(step, self.values | values), 1)
        assert not is_ok and not self.terminal.actions, f'it went on with {values}:\n{said}'
        return said

    def skips(self, step: int, why: str) -> None:
        self.recipe.untested.remove(step)
        self.skipped.append(why)

    def runs(self, script: str, on: int = 1) -> str:
        is_ok, said = self.terminal.paste(script, on)
        assert is_ok, f'a command failed:\n{script}\n{said}'
        return said

    def backs_up(self, kind: str) -> None:
        self.runs(f'zablab backup {kind} --from data --to {self.path("VAULT")}')
