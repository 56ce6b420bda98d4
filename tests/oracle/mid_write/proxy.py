"""A loopback proxy in front of a leader's quorum port, which holds one kind of message of one write.

It keeps TCP's order: whatever follows a held message waits behind it, including the end of the connection.
"""
import contextlib
import socket
import struct
import threading
import time

import server

KINDS = {1: 'request', 2: 'proposal', 3: 'ack', 4: 'commit', 15: 'snap'}
# The tree that follows a SNAP has no length, but ends with this signature.
END_OF_TREE = b'BenWasHere'


class Packet:
    """The next `QuorumPacket` of a stream. `raw` holds its bytes."""

    def __init__(self, stream):
        self.stream, self.raw = stream, b''
        self.kind, self.zxid, self.data = KINDS.get(self.number('>i')), self.number('>q'), self.buffer()
        # Each of the client's identities has a scheme and an id.
        for _ in range(2 * self.number('>i')):
            self.buffer()
        while self.kind == 'snap' and not self.raw.endswith(END_OF_TREE):
            self.take(1)

    def take(self, count):
        part = self.stream.read(count)
        if len(part) < count:
            raise EOFError
        self.raw += part
        return part

    def number(self, layout):
        return struct.unpack(layout, self.take(struct.calcsize(layout)))[0]

    def buffer(self):
        return self.take(max(0, self.number('>i')))


def in_background(work, *arguments):
    thread = threading.Thread(target=work, args=arguments, daemon=True)
    thread.start()
    return thread


class Proxy:
    """One follower's way to `leader`. It holds the message `kind` of the write to `path` until `may_deliver` is set.

    `seen` has the kinds of that write's messages that have reached the proxy. Once there are any, the end of a connection is passed on
    only after `may_close` is set.
    """

    def __init__(self, leader, path, kind):
        self.leader, self.path, self.kind = leader, path.encode(), kind
        self.zxid, self.seen = None, set()
        self.may_deliver, self.may_close = threading.Event(), threading.Event()
        self.port, = server.free_ports(1)
        in_background(self.accept, socket.create_server(('127.0.0.1', self.port)))

    def accept(self, listener):
        while True:
            in_background(self.serve, listener.accept()[0])

    def connect(self):
        """A follower may call before the leader listens. It would try again, but the proxy has already accepted its call."""
        process = self.leader.process
        while process and process.poll() is None:
            with contextlib.suppress(ConnectionError):
                return socket.create_connection(('127.0.0.1', self.leader.peer_ports[0]))
            time.sleep(0.05)
        return None

    def serve(self, follower):
        with follower:
            if leader := self.connect():
                with leader:
                    back = in_background(self.forward, leader, follower)
                    self.forward(follower, leader)
                    back.join()

    def forward(self, sender, receiver):
        with sender.makefile('rb') as stream, contextlib.suppress(EOFError, ConnectionError):
            while True:
                packet = Packet(stream)
                if packet.kind == 'proposal' and self.path in packet.data:
                    self.zxid = packet.zxid
                if packet.kind and (packet.zxid == self.zxid or self.path in packet.data):
                    self.seen.add(packet.kind)
                    if packet.kind == self.kind:
                        self.may_deliver.wait()
                with contextlib.suppress(ConnectionError):
                    receiver.sendall(packet.raw)
        if self.seen:
            self.may_close.wait()
        with contextlib.suppress(OSError):
            receiver.shutdown(socket.SHUT_WR)
