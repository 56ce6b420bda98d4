"""Follows a lesson's shell blocks on three real servers.

    follow.py ZABLAB LESSON BLOCK...

If all is well, it prints what it had to skip, as a JSON list. Otherwise it ends with a traceback.
"""
import json
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parent.parent))

from drills import DRILLS
from ensemble import temporary_ensemble
from reader import Reader
from recipe import Recipe


def main(zablab: str, lesson: str, *blocks: str) -> None:
    assert lesson in DRILLS, f'drills.py has no drill for {lesson}'
    recipe = Recipe(list(blocks))
    with temporary_ensemble() as ensemble:
        reader = Reader(ensemble, Path(zablab).resolve(), recipe)
        DRILLS[lesson](ensemble, reader)
    untested = [recipe.steps[n] for n in sorted(recipe.untested)]
    assert not untested, f'the drill leaves out {untested}'
    print(json.dumps(reader.skipped))


if __name__ == '__main__':
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
