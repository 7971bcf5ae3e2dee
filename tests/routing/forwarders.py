"""A port forward and a SOCKS5 server on loopback."""

import contextlib
import select
import socket
import socketserver
import threading


class PortForward(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, port):
        super().__init__(("127.0.0.1", 0), None)
        self.port, self.clients = port, []
        self.address = f"127.0.0.1:{self.server_address[1]}"
        threading.Thread(target=self.serve_forever, args=(0.02,)).start()

    def __exit__(self, *error):
        self.shutdown()
        self.server_close()

    def switch_to(self, port):
        self.port = port
        for client in list(self.clients):
            with contextlib.suppress(OSError):
                client.shutdown(socket.SHUT_RDWR)

    def destination(self, client):
        return self.port

    def forward(self, data, target):
        target.sendall(data)

    def finish_request(self, client, address):
        self.clients.append(client)
        with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.destination(client))) as server:
            while True:
                source = select.select([client, server], [], [])[0][0]
                if not (data := source.recv(65536)):
                    return
                self.forward(data, server if source is client else client)


class Socks5(PortForward):
    """Only it knows the hosts in `ports`, so a client has to send them by name."""

    def __init__(self, ports, login=None):
        self.ports, self.login = ports, login
        super().__init__(None)

    def destination(self, client):
        def counted(skip=0):
            return client.recv(client.recv(skip + 1, socket.MSG_WAITALL)[-1], socket.MSG_WAITALL)

        def reply(data, is_accepted):
            client.sendall(data)
            if not is_accepted:
                raise ConnectionRefusedError

        method = 2 if self.login else 0
        is_offered = method in counted(1)
        reply(bytes([5, method if is_offered else 255]), is_offered)
        if self.login:
            is_right = (counted(1).decode(), counted().decode()) == self.login
            reply(bytes([1, not is_right]), is_right)
        port = self.ports.get(counted(4).decode())
        client.recv(2, socket.MSG_WAITALL)
        reply(bytes([5, 0 if port else 4, 0, 1]) + bytes(6), port)
        return port
