"""kill.py KIND SERVER [--close-at-once] : kills a real server while the messages KIND of a write are in flight, and restarts it.

It plays `write.zab`, in which S3 leads and the client is connected to S1. KIND is request, proposal, ack or commit. It prints as JSON the
client's reply, and whether each server has the write in the end.

The kernel still delivers what a killed process has sent, so the held messages are released after the kill. Their receiver learns of the
sender's death only when it has handled them, as in the engine. With `--close-at-once` its threads race instead.
"""
import argparse
import json
import os
import shlex
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[1:1] = [os.path.dirname(HERE), os.path.join(os.path.dirname(HERE), 'membership')]

from play import Play
from proxy import Proxy

LEADER, FOLLOWERS = '3', ('1', '2')
NONODE = -101


class Trial(Play):
    def __init__(self, scratch, kind):
        super().__init__(scratch)
        with open(os.path.join(HERE, 'write.zab')) as script:
            self.script = script.readlines()
        self.writer, _, self.path, self.data = shlex.split(self.script[-1])
        self.kind, self.proxies = kind, {}

    def begin(self, count, settings):
        super().begin(count, [it for it in settings if not it.startswith(('latency=', 'fsync='))])
        leader = self.machine(LEADER)
        for number in FOLLOWERS:
            proxy = self.proxies[number] = Proxy(leader, self.path, self.kind)
            through_proxy = leader.line('participant').replace(':%d:' % leader.peer_ports[0], ':%d:' % proxy.port)
            self.machine(number).write_list(self.lines(','.join(FOLLOWERS)) + [through_proxy])

    def all_saw(self, kind):
        return all(kind in proxy.seen for proxy in self.proxies.values())

    def is_held(self):
        """Whether the write has come as far as it can without the held messages."""
        first = self.proxies[FOLLOWERS[0]]
        if self.kind == 'request':
            return 'request' in first.seen
        has_acks = self.kind == 'proposal' or self.all_saw('ack')
        return self.all_saw(self.kind) and has_acks and self.machine(LEADER).has_logged(first.zxid)

    def has_write(self, number):
        reader = 'reader' + number
        self.do('client %s servers=%s' % (reader, number), '%s sync /' % reader, '%s get %s' % (reader, self.path), 'until reply ' + reader)
        reply = self.clients[reader].replies[-1]
        assert reply in ({'error': 0, 'data': self.data}, {'error': NONODE, 'data': None}), reply
        return reply['error'] == 0

    def run(self, victim, closes_at_once):
        self.do(*self.script)
        self.wait_until(self.is_held)
        # From here on the client only listens, since it has no reason to reconnect.
        client = self.clients.pop(self.writer)

        def has_ended():
            client.attempt(client.receive)
            return client.is_idle()

        assert not has_ended(), 'the proxy did not hold the write'
        self.do('crash %s process' % victim)
        for proxy in self.proxies.values():
            proxy.may_deliver.set()
        if not closes_at_once:
            if (victim, self.kind) == (FOLLOWERS[0], 'request'):
                self.wait_until(lambda: self.all_saw('proposal'))
            if (victim, self.kind) == (LEADER, 'proposal'):
                self.wait_until(lambda: self.all_saw('ack'))
            if (victim, self.kind) == (LEADER, 'commit'):
                self.wait_until(has_ended)
        for proxy in self.proxies.values():
            proxy.may_close.set()
        self.wait_until(has_ended)

        # The map restarts a server only when the others have gone on without it.
        self.wait_until(lambda: any(it.state() == 'leader' for it in self.machines.values()))
        self.do('until quiet', 'restart ' + victim, 'until synced ' + victim, 'until quiet')
        return {'reply': client.replies[0], 'hasWrite': [self.has_write(number) for number in sorted(self.machines)]}


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument('kind', choices=['request', 'proposal', 'ack', 'commit'])
    parser.add_argument('server', choices=[*FOLLOWERS, LEADER])
    parser.add_argument('--close-at-once', action='store_true')
    given = parser.parse_args()
    with tempfile.TemporaryDirectory() as scratch, Trial(scratch, given.kind) as trial:
        print(json.dumps(trial.run(given.server, given.close_at_once)))


if __name__ == '__main__':
    main()
