"""`zablab live` as a job of an interactive shell."""
import os
import pty
import re
import select
import signal
import socket
import time


def test_it_serves_after_ctrl_z_and_bg_and_reads_again_after_fg() -> None:
    shell, terminal = pty.fork()
    if not shell:
        os.execvpe("bash", ["bash", "--norc", "-i"], {**os.environ, "TERM": "dumb", "HISTFILE": ""})

    def type_keys(keys: str, until: str) -> re.Match[str]:
        os.write(terminal, keys.encode())
        seen = ""
        while not (found := re.search(until, seen)):
            assert select.select([terminal], [], [], 60)[0], seen
            seen += os.read(terminal, 4096).decode()
        return found

    try:
        port = int(type_keys("LC_ALL=C; zablab live --port 0\n", r"127.0.0.1:(\d+),")[1])
        type_keys("status\n", "is the leader")
        type_keys("\x1a", "Stopped")
        type_keys("bg\n", "&")
        # A job that reads from the terminal has stopped again by then.
        time.sleep(1)
        with socket.create_connection(("127.0.0.1", port), 60) as connection:
            connection.sendall(b"ruok")
            assert connection.recv(4) == b"imok"
        type_keys("fg\n", "zablab live")
        type_keys("status\n", "is the leader")
    finally:
        os.kill(shell, signal.SIGHUP)
        os.close(terminal)
        os.waitpid(shell, 0)
