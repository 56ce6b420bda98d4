"""missed_commit.py : shows on real servers how a missed commit of a `reconfig` can lose a confirmed write.

The list changes from 1,2,3 to 2,3,4,5, and only S3 learns that the change is committed. S2 is then elected twice with the
votes of S4 and S5, which stop before discovery. Discovery asks only the old list, so S2 reaches epoch 3 with S1 alone. S3, S4
and S5 confirm a write in epoch 2, and lose it when S2 wins the next election.

The only faults are pauses and killed processes. The recorded output is `../demos/missed-commit-3.8.0.txt`.
"""
import tempfile
import time

from play import PATIENCE_S, Play

# How long a message gets to reach the socket of a paused server, which cannot confirm it.
DELIVERY_S = 2


class Demo(Play):
    def each(self, verb, numbers):
        self.do(*(verb % number for number in numbers))

    def show(self, title):
        print(title)
        for number, machine in sorted(self.machines.items()):
            print('    S%s: %s, currentEpoch %d' % (number, machine.state(), machine.epoch()))

    def start_joiners(self):
        """A joiner has replaced its list by the leader's, which does not name it, so every start needs a fresh list. It is
        an observer there, so that it does not stand for election."""
        for number in '45':
            self.do('add %s members=1,2,3,%s:observer' % (number, number), 'start ' + number)

    def commit_on_the_leader_alone(self):
        self.each('pause %s', '1245')
        self.do('a reconfig members=2,3,4,5', 'until stored 1.2 on=3')
        time.sleep(DELIVERY_S)
        self.do('pause 3')
        self.each('resume %s', '1245')
        self.each('until stored 1.2 on=%s', '1245')
        time.sleep(DELIVERY_S)
        self.each('pause %s', '1245')
        self.do('resume 3', 'until reply a')
        self.each('crash %s process', '12453')
        del self.clients['a']

    def elect_without_discovery_by_the_joiners(self, epoch):
        """The joiners hear of S2 through S1. Their votes wait in the socket of the paused S2, and outlive them."""
        time.sleep(2 * DELIVERY_S)
        self.do('pause 2')
        self.start_joiners()
        self.wait_for_log('1', 'n.sid:4, n.state:LOOKING, n.leader:2', 'n.sid:5, n.state:LOOKING, n.leader:2')
        # S1 is paused too, because it would give up calling the paused S2 within half a second.
        self.do('pause 1')
        time.sleep(DELIVERY_S)
        self.each('pause %s', '45')
        self.do('resume 2')
        self.wait_for_log('2', 'LEADER ELECTION TOOK')
        self.do('resume 1', 'until epoch 2 current=%d' % epoch)
        self.each('crash %s process', '45')
        self.wait_for_log('2', 'New election')

    def wait_for_log(self, number, *texts):
        """Waits until the server has logged all of the texts anew."""
        machine, end = self.machine(number), time.monotonic() + PATIENCE_S
        seen = len(machine.log())
        while not all(text in machine.log()[seen:] for text in texts):
            if time.monotonic() > end:
                raise TimeoutError('S%s did not log %s' % (number, texts))
            time.sleep(0.02)

    def run(self):
        self.settings = ['reconfigEnabled=true', 'initLimit=20']
        for number in '123':
            self.do('members %s 1,2,3' % number)
        self.do('start 2', 'start 3', 'until quiet', 'start 1')
        self.start_joiners()
        self.do('until quiet', 'client a servers=3', 'a auth digest super:oracle', 'until session a connected', 'until quiet')
        self.commit_on_the_leader_alone()
        self.show('S3 has committed the list 2,3,4,5, and all five are killed.')

        self.each('start %s', '12')
        self.wait_for_log('1', 'n.sid:2')
        for epoch in (2, 3):
            self.elect_without_discovery_by_the_joiners(epoch)
        self.show('S2 was elected twice, and each time only S1 took part in discovery.')

        self.each('crash %s process', '12')
        self.do('start 3')
        self.start_joiners()
        self.each('until synced %s', '345')
        self.do('client b servers=4', 'b create /paid 1', 'until reply b')
        self.show('The new list confirms create /paid: %s' % self.clients.pop('b').replies[0])

        self.do('start 2', 'crash 5 process', 'until role 2 leading')
        self.each('until synced %s', '34')
        for number in '234':
            self.do('client c%s servers=%s' % (number, number), 'c%s get /paid' % number, 'until reply c' + number)
        self.show('S2 returns and S5 is killed. get /paid gives the errors %s (-101 is NONODE).'
                  % [client.replies[0]['error'] for client in self.clients.values()])


def main():
    with tempfile.TemporaryDirectory() as scratch, Demo(scratch) as demo:
        demo.run()


if __name__ == '__main__':
    main()
