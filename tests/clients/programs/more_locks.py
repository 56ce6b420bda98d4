"""Solutions that students might hand in for the lock lab. The tests append this to its locks.py."""
import random
import string
import time


class NoSync(NaiveLock):
    """Wrong: its new server may not have applied the create yet."""

    def prefix(self) -> str:
        return uuid.uuid4().hex

    def catch_up(self) -> None:
        pass

    def find(self, prefix: str) -> list[str]:
        return [name for name in self.queue() if name.startswith(prefix)]

    def enqueue(self) -> str:
        prefix = self.prefix()
        while True:
            try:
                return self.create(prefix)
            except ConnectionLoss:
                self.catch_up()
                if found := self.find(prefix):
                    return found[0]


class Sleeps(NoSync):
    """Wrong: a pause is no sync."""

    def catch_up(self) -> None:
        time.sleep(1)


class Syncs(NoSync):
    def catch_up(self) -> None:
        self.retry(self.zk.sync, self.path)


class SharedPrefix(Syncs):
    """Wrong: a rival's znode has the same prefix."""

    def prefix(self) -> str:
        return "mine"


class TakeLast(Syncs):
    """Wrong: if the queue has grown, it takes the newest znode for its own."""

    def enqueue(self) -> str:
        self.before = self.queue()
        return super().enqueue()

    def find(self, prefix: str) -> list[str]:
        return self.queue()[len(self.before):][-1:]


class LooksAtLast(Syncs):
    """Wrong: a rival may have enqueued behind its znode."""

    def find(self, prefix: str) -> list[str]:
        return [name for name in self.queue()[-1:] if name.startswith(prefix)]


class ByOwner(SharedPrefix):
    """Right, for one lock in a session: it recognises its znode by the owner."""

    def find(self, prefix: str) -> list[str]:
        stats = {name: self.retry(self.zk.exists, f"{self.path}/{name}") for name in self.queue()}
        session, _ = self.zk.client_id
        return [name for name, stat in stats.items() if stat and stat.ephemeralOwner == session]


class ByData(NaiveLock):
    """Right: a token in the data marks its znode, and a write does the work of the sync."""

    def enqueue(self) -> str:
        token = uuid.uuid4().bytes
        while True:
            try:
                path = self.zk.create(f"{self.path}/lock-", token, ephemeral=True, sequence=True)
                return str(path).rpartition("/")[2]
            except ConnectionLoss:
                self.retry(self.zk.set, self.path, b"")
                for name in self.queue():
                    try:
                        if self.retry(self.zk.get, f"{self.path}/{name}")[0] == token:
                            return name
                    except NoNodeError:
                        continue


class StartsOver(Syncs):
    """Right: it deletes the znode that it may have made, and joins the queue again."""

    def prefix(self) -> str:
        return "".join(random.choices(string.ascii_letters, k=16))

    def find(self, prefix: str) -> list[str]:
        for name in super().find(prefix):
            self.retry(self.zk.delete, f"{self.path}/{name}", recursive=True)
        return []
