"""A real server with a member list of its own, and what can be seen of it without a session."""
import os
import re

import files
import server
from verify import sync_modes

# The limits are a minute, so that a busy machine causes no election. A killed server is still missed at once, because its
# connections close.
TICK_MS, LIMIT_TICKS = 500, 120
SERVING = ('leader', 'follower', 'observer', 'standalone')


def without_addresses(text):
    """A member list in which addresses no longer tell a real server from a simulated one."""
    return re.sub(r'=[\w.]+:\d+:\d+:(\w+);[\w.]+:\d+', r'=PEER:\1;CLIENT', text)


class Machine(server.Server):
    """Server `number`, whose `zoo.cfg` lies in a folder of its own. `settings` are further lines of that file."""

    def __init__(self, number, scratch, settings, flags):
        self.number, self.folder = number, os.path.join(scratch, str(number))
        home = os.path.join(self.folder, 'zoo')
        os.makedirs(home)
        super().__init__(home, tick=TICK_MS, flags=flags)
        self.peer_ports = server.free_ports(2)
        self.is_added, self.log_seen = False, 0
        with open(os.path.join(home, 'myid'), 'w') as f:
            f.write('%d\n' % number)
        with open(self.config) as f:
            self.settings = f.read().split() + ['initLimit=%d' % LIMIT_TICKS, 'syncLimit=%d' % LIMIT_TICKS] + settings

    def line(self, role):
        return 'server.%d=127.0.0.1:%d:%d:%s;127.0.0.1:%d' % (self.number, *self.peer_ports, role, self.port)

    def write_list(self, lines):
        self.is_added = True
        with open(self.config, 'w') as f:
            f.write('\n'.join(self.settings + lines) + '\n')

    def pause(self):
        """Returns only when all its threads stand still."""
        super().pause()
        os.waitid(os.P_PID, self.process.pid, os.WSTOPPED)

    def state(self):
        if self.process is None:
            return 'down'
        if not self.alive():
            return 'exited: not in its list' if 'not in the peer list' in self.log() else 'exited'
        found = re.search(r'^Mode: (\S+)', self.ask('srvr'), re.M)
        return found[1] if found else 'looking'

    def epoch(self):
        try:
            with open(os.path.join(self.home, 'version-2', 'currentEpoch')) as f:
                return int(f.read())
        except FileNotFoundError:
            return 0

    def position(self):
        """Its last zxid. Before the first write of an epoch only some servers report the epoch's start, so all are raised to it."""
        found = re.search(r'^Zxid: (\w+)', self.ask('srvr'), re.M)
        return max(int(found[1], 16), self.epoch() << 32) if found else None

    def has_logged(self, zxid):
        folder = os.path.join(self.home, 'version-2')
        for name in files.names(folder, 'log'):
            with open(os.path.join(folder, name), 'rb') as f:
                if any(record.zxid == zxid for record in files.records(f.read())):
                    return True
        return False

    def observe(self):
        """Its state now, and what it has done since the last call."""
        state, log = self.state(), self.log()
        news, self.log_seen = log[self.log_seen:], len(log)
        seen = {'state': state, 'files': sorted(name for name in os.listdir(self.folder) if name.startswith('zoo.cfg'))}
        if state in SERVING and state != 'standalone':
            seen['epoch'] = self.epoch()
            seen['list'] = without_addresses(self.ask('conf').partition('membership: \n')[2].strip())
            seen['election'] = 'New election' in news
            seen['sync'] = ''.join(sync_modes(news)[-1:]).upper()
        return seen
