"""play.py SCRIPT : plays a script about member lists on real servers, and prints as JSON what it sees at each `beat`.

It knows only the lines that the scripts in this folder need, and stops at any other. `until` waits for its fact. `run` lets
every client try once to connect, but does not wait, because its time matters only to the simulated clients.
"""
import json
import os
import shlex
import sys
import tempfile
import time

sys.path.insert(1, os.path.dirname(os.path.dirname(os.path.abspath(__file__))))

import server
from client import PATIENCE_S, Client
from machine import SERVING, Machine

SETTINGS = {'reconfig=yes': ['reconfigEnabled=true'],
            'local-sessions=yes': ['localSessionsEnabled=true', 'localSessionsUpgradingEnabled=true'],
            'standalone=yes': [], 'read-only=yes': [], 'profile=3.8.0': [], 'stopped=all': [],
            server.SUPER.replace(':', '='): []}


def zxid(text):
    epoch, counter = text.split('.')
    return int(epoch) << 32 | int(counter)


def options(words):
    return dict(word.split('=') for word in words)


class Play:
    def __init__(self, scratch):
        self.scratch, self.settings, self.flags = scratch, [], []
        self.machines, self.clients, self.beats = {}, {}, []

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        for name, it in self.machines.items():
            if failure:
                print('S%s is %s. Its log ends:\n%s' % (name, it.state(), it.log()[-2000:]), file=sys.stderr)
        for it in self.machines.values():
            it.stop()

    def do(self, *lines):
        for number, line in enumerate(lines, 1):
            try:
                if words := shlex.split(line, comments=True):
                    self.perform(words)
            except Exception as error:
                raise RuntimeError('Stopped at line %d: %s' % (number, line)) from error

    def machine(self, number):
        """Even a member that never starts gets ports of its own, since the others call it."""
        if number not in self.machines:
            self.machines[number] = Machine(int(number), self.scratch, self.settings, self.flags)
        return self.machines[number]

    def lines(self, members):
        entries = (entry.partition(':') for entry in members.split(','))
        return [self.machine(number).line(role or 'participant') for number, _, role in entries]

    def perform(self, words):
        match words:
            case ['zablab', '1']:
                pass
            case ['ensemble', servers, *settings]:
                self.begin(int(options([servers])['servers']), [it for it in settings if not it.startswith('spare=')])
            case ['add', number, members]:
                self.machine(number).write_list(self.lines(options([members])['members']))
            case ['members', number, members]:
                self.machine(number).write_list(self.lines(members))
            case ['start' | 'restart', number]:
                self.machine(number).start(append=True)
            case ['crash', number, 'process']:
                self.machine(number).stop()
            case ['pause', number]:
                self.machine(number).pause()
            case ['resume', number]:
                self.machine(number).resume()
            case ['client', name, servers]:
                self.clients[name] = Client([self.machines[it].port for it in options([servers])['servers'].split(',')])
            case ['until', *fact]:
                self.wait_until(lambda: self.holds(fact))
            case ['run', _]:
                self.advance()
            case ['beat', name]:
                self.beats.append(self.observe(name))
            case [name, *request] if name in self.clients:
                self.ask(self.clients[name], request)
            case _:
                raise ValueError('unknown line')

    def begin(self, count, settings):
        assert 'stopped=all' in settings, 'only the order of the starts makes a real election predictable'
        self.settings = [line for it in settings for line in SETTINGS[it]]
        if 'standalone=yes' not in settings and 'reconfig=yes' not in settings:
            self.settings.append('standaloneEnabled=false')
        self.flags = ['-Dreadonlymode.enabled=true'] if 'read-only=yes' in settings else []
        numbers = [str(n + 1) for n in range(count)]
        for number in numbers:
            self.machine(number).write_list(self.lines(','.join(numbers)))

    def ask(self, client, request):
        match request:
            case ['auth', 'digest', password]:
                client.password = password
            case ['read-only']:
                client.accepts_read_only = True
            case ['drop']:
                client.hang_up('connecting')
            case ['create', path, data, *flags] if flags in ([], ['ephemeral']):
                client.request('create', path=path, data=data.encode(), flags=len(flags))
            case ['get', path]:
                client.request('getData', path=path)
            case ['sync', path]:
                client.request('sync', path=path)
            case ['close']:
                client.request('closeSession')
            case ['reconfig', *words]:
                given = options(words)
                lines = {key: ','.join(self.lines(given[key])) for key in ('add', 'members') if key in given}
                client.request('reconfig', joining=lines.get('add'), leaving=given.get('remove'), members=lines.get('members'),
                               version=zxid(given['version']) if 'version' in given else -1)
            case _:
                raise ValueError('unknown request')

    def holds(self, fact):
        match fact:
            case ['quiet']:
                return self.is_quiet()
            case ['synced', number]:
                return self.machine(number).state() in SERVING
            case ['role', number, role]:
                states = {'looking': 'looking', 'following': 'follower', 'observing': 'observer', 'leading': 'leader'}
                return self.machine(number).state() == states[role]
            case ['read-only', number]:
                return self.machine(number).state() == 'read-only'
            case ['started', number, 'no']:
                return not self.machine(number).alive()
            case ['epoch', number, current]:
                return self.machine(number).epoch() >= int(options([current])['current'])
            case ['stored', write, on]:
                return self.machine(options([on])['on']).has_logged(zxid(write))
            case ['reply', name]:
                return self.clients[name].is_idle()
            case ['session', name, state]:
                return self.clients[name].state == state
            case _:
                raise ValueError('unknown fact')

    def is_quiet(self):
        running = [it for it in self.machines.values() if it.alive()]
        if not all(it.is_idle() for it in self.clients.values()) or not all(it.state() in SERVING for it in running):
            return False
        positions = {it.position() for it in running}
        return len(positions) == 1 and None not in positions

    def advance(self):
        for client in self.clients.values():
            client.advance()

    def wait_until(self, is_true):
        end = time.monotonic() + PATIENCE_S
        self.advance()
        while not is_true():
            if time.monotonic() > end:
                raise TimeoutError('it did not become true')
            time.sleep(0.05)
            self.advance()

    def observe(self, beat):
        seen = {'S' + number: it.observe() for number, it in self.machines.items() if it.is_added}
        for name, client in self.clients.items():
            seen[name] = {'state': client.state, 'replies': list(client.replies)}
        return [beat, seen]


def main():
    with open(sys.argv[1]) as script, tempfile.TemporaryDirectory() as scratch, Play(scratch) as play:
        play.do(*script)
    print(json.dumps(play.beats, indent=1))


if __name__ == '__main__':
    main()
