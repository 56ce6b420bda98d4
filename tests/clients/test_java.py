"""zkCli and Curator under faults. Unlike kazoo, the Java client renews its watches when it moves to another server."""
from clients import Clients, Console
from ensemble import Ensemble

CONNECTED = 'state:SyncConnected type:None'


def move_to_leader(ensemble: Ensemble, console: Console, when_reconnected: str) -> int:
    """Breaks the connection of c1 until it reaches the leader. The Java client shuffles its servers, then takes them in turn."""
    leader = ensemble.server_with('leader {}')
    while ensemble.server_of('c1') != leader:
        ensemble.run('c1 drop')
        console.expect(when_reconnected)
    return leader


def test_zkcli_keeps_its_session_and_watches_when_the_leader_loses_power(ensemble: Ensemble, clients: Clients) -> None:
    cli = clients.zkcli()
    leader = move_to_leader(ensemble, cli, CONNECTED)
    cli.type('create -e /mine before').expect('Created /mine')
    cli.type('addWatch /app')
    cli.type('get -w /mine').expect('before')

    ensemble.run(f'crash {leader} power')
    cli.expect('state:Disconnected')
    cli.expect(CONNECTED)
    assert ensemble.server_of('c1') != leader
    # The watches are renewed before this request is sent.
    cli.type('create /after').expect('Created /after')
    writer = clients.kazoo(ensemble.server_with('leader {}'))
    writer.set('/mine', b'after')
    cli.expect('type:NodeDataChanged path:/mine')
    writer.create('/app/child', makepath=True)
    cli.expect('type:NodeCreated path:/app/child')
    ensemble.run(f'restart {leader}', f'until synced {leader}', f'until znode /mine owner=c1 data="after" on={leader}',
                 'expect lost none')


def test_zkcli_learns_of_a_missed_change_from_another_server_and_of_its_expiry(ensemble: Ensemble, clients: Clients) -> None:
    cli, writer = clients.zkcli(), clients.kazoo()
    cli.type('create -e /mine before').expect('Created /mine')
    cli.type('get -w /mine').expect('before')
    first = ensemble.server_of('c1')

    ensemble.run(f'lose {first} c1 event')
    writer.set('/mine', b'after')
    cli.expect('state:Disconnected')
    cli.expect('type:NodeDataChanged path:/mine')
    assert ensemble.server_of('c1') != first

    ensemble.run('expire c1', 'until absent /mine')
    cli.expect('state:Expired')


def test_curator_keeps_its_lock_when_the_leader_loses_power(ensemble: Ensemble, clients: Clients) -> None:
    holder, waiter = clients.curator_lock(), clients.curator_lock()
    leader = move_to_leader(ensemble, holder, 'state RECONNECTED')
    holder.type('acquire').expect('acquired')
    waiter.type('acquire')
    ensemble.run('until znode /lock children=2', f'crash {leader} power')
    for client in (holder, waiter):
        client.expect('state SUSPENDED')
        client.expect('state RECONNECTED')
    ensemble.run('expect znode /lock children=2', 'expect znode /lock/* owner=c1')
    assert 'acquired' not in waiter.output

    holder.type('release').expect('released')
    waiter.expect('acquired')
    ensemble.run('until znode /lock children=1', 'expect znode /lock/* owner=c2', 'expect lost none')
    assert 'state LOST' not in holder.output + waiter.output
