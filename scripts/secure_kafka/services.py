"""Usage: services.py FOLDER PID. Runs the token endpoint and the KDC on loopback until the broker with that PID ends."""

import base64
import json
import os
import subprocess
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

from kerberos import environment
from tokens import CLIENT_ID, CLIENT_SECRET, signed_token

FOLDER = Path(sys.argv[1])


class TokenEndpoint(BaseHTTPRequestHandler):
    timeout = 5

    def do_POST(self) -> None:
        form = self.rfile.read(int(self.headers.get("Content-Length", "0")))
        expected = "Basic " + base64.b64encode(f"{CLIENT_ID}:{CLIENT_SECRET}".encode()).decode()
        is_known = self.headers.get("Authorization") == expected and b"grant_type=client_credentials" in form
        body = json.dumps({"access_token": signed_token(FOLDER, 3600)} if is_known else {"error": "invalid_client"})
        self.send_response(200 if is_known else 401)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())


def is_running(pid: int) -> bool:
    try:
        os.kill(pid, 0)
    except OSError:
        return False
    return FOLDER.exists()


def main() -> None:
    port = json.loads((FOLDER / "ports.json").read_text())["token"]
    with (
        HTTPServer(("127.0.0.1", port), TokenEndpoint) as server,
        subprocess.Popen(["krb5kdc", "-n"], env=environment(FOLDER)) as kdc,
    ):
        server.timeout = 0.2
        try:
            while is_running(int(sys.argv[2])):
                server.handle_request()
        finally:
            kdc.terminate()


if __name__ == "__main__":
    main()
