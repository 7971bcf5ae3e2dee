"""A relay to one broker with framing faults that no proxy rule has. The fault is named after the scenario that it breaks."""

import contextlib
import socket
import socketserver
import threading

FAULTS = ("unknown-tag", "split-request", "response-order")
FETCH = b"\x00\x01"
UNKNOWN_TAG = bytes.fromhex("8f4e 03 010203")


def read_frame(stream):
    size = stream.read(4)
    return size + stream.read(int.from_bytes(size, "big"))


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        fault, held = self.server.fault, b""
        with contextlib.suppress(OSError), socket.create_connection(self.server.broker) as broker:
            responses = broker.makefile("rb")
            while request := self.request.recv(1 << 16) if fault == "split-request" else read_frame(self.rfile):
                is_whole = len(request) == 4 + int.from_bytes(request[:4], "big")
                if not is_whole or (fault == "unknown-tag" and request.endswith(UNKNOWN_TAG)):
                    return
                broker.sendall(request)
                if fault == "response-order" and request[4:6] == FETCH:
                    held = read_frame(responses)
                else:
                    self.wfile.write(read_frame(responses) + held)
                    held = b""


@contextlib.contextmanager
def relay(broker, fault):
    """Yields the options that make bscope reach `broker` through it."""
    host, port = broker.split(":")
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        server.daemon_threads, server.broker, server.fault = True, (host, int(port)), fault
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        try:
            yield ["-b", broker, "--resolve", f"{broker}=127.0.0.1:{server.server_address[1]}"]
        finally:
            server.shutdown()
