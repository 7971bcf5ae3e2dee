#!/usr/bin/env python3
"""bscope against peers on loopback that misbehave. Each login ends by itself, with its cause."""

import base64
import contextlib
import http.client
import json
import socketserver
import struct
import tempfile
import threading
import unittest

from bscope import bscope, diagnose, objects

API_VERSIONS, SASL_HANDSHAKE, SASL_AUTHENTICATE = 18, 17, 36
SCRAM = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "SCRAM-SHA-256", "sasl.username": "u", "sasl.password": "p"}
OAUTH = {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "OAUTHBEARER"}
TLS = {"security.protocol": "SSL"}


@contextlib.contextmanager
def peer(script):
    """`script(connection)` serves each connection; gives the address."""

    class Handler(socketserver.StreamRequestHandler):
        def handle(self):
            with contextlib.suppress(OSError):
                script(self)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        try:
            yield f"127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()


def sasl_broker(challenge_for):
    """Offers SaslAuthenticate v0 and v1. A challenge of None is never sent."""
    apis = struct.pack(">i9h", 3, API_VERSIONS, 0, 0, SASL_HANDSHAKE, 0, 1, SASL_AUTHENTICATE, 0, 1)

    def script(connection):
        while size := connection.rfile.read(4):
            frame = connection.rfile.read(int.from_bytes(size, "big"))
            key, version, correlation, client_id_size = struct.unpack_from(">hhih", frame)
            if key == API_VERSIONS:
                body = struct.pack(">h", 35 if version > 0 else 0) + apis
            elif key == SASL_HANDSHAKE:
                body = struct.pack(">hi", 0, 0)
            elif key != SASL_AUTHENTICATE:
                return
            elif (challenge := challenge_for(frame[14 + client_id_size :].decode())) is not None:
                body = struct.pack(">hhi", 0, -1, len(challenge)) + challenge.encode() + bytes(8)
            else:
                continue
            connection.wfile.write(struct.pack(">ii", 4 + len(body), correlation) + body)

    return script


def scram_server(iterations=4096, nonce=None):
    def challenge_for(token):
        if token.startswith("n,,"):
            return f"r={nonce or token.split(',r=')[1]}more,s=c2FsdA==,i={iterations}"
        return "v=" + base64.b64encode(bytes(32)).decode()

    return sasl_broker(challenge_for)


def token_endpoint(*responses):
    """Sends each (status, body) once, and then repeats the last."""
    waiting = list(responses)

    def script(connection):
        connection.rfile.readline()
        connection.rfile.read(int(http.client.parse_headers(connection.rfile)["Content-Length"]))
        status, body = waiting.pop(0) if len(waiting) > 1 else waiting[0]
        connection.wfile.write(f"HTTP/1.1 {status} X\r\nConnection: close\r\n\r\n{json.dumps(body)}".encode())

    return script


def stall(connection):
    connection.rfile.read()


def endlessly(head, chunk):
    def script(connection):
        connection.rfile.read(1)
        connection.wfile.write(head)
        for _ in range(100_000):
            connection.wfile.write(chunk)

    return script


class ScriptedPeers(unittest.TestCase):
    def expect(self, script, settings, cause, evidence, timeout="60s", environment=None):
        with peer(script) as address:
            found = diagnose("-b", address, "--timeout", timeout, settings=settings, environment=environment)
        self.assertEqual((found["cause"], found["status"]), (cause, 3), found)
        self.assertIn(evidence, found["message"])
        return found

    def test_c068_scram_servers(self):
        self.expect(scram_server(), SCRAM, "SASL_PROTOCOL", "SCRAM signature is invalid")
        self.expect(scram_server(iterations=2**31), SCRAM, "SASL_PROTOCOL", "2147483648 iterations")
        self.expect(scram_server(iterations=1), SCRAM, "SASL_PROTOCOL", "1 iterations")
        self.expect(scram_server(nonce="foreign"), SCRAM, "SASL_PROTOCOL", "nonce")

    def test_handshakes_that_stall(self):
        self.expect(stall, TLS, "TIMEOUT", "TLS handshake", timeout="2s")
        self.expect(sasl_broker(lambda token: None), SCRAM, "TIMEOUT", "SaslAuthenticate", timeout="2s")

    def test_endless_data(self):
        self.expect(endlessly(b"", b"x" * 4096), TLS, "TLS_NOT_OFFERED", "7878")
        self.expect(endlessly(b"\x16\x03\x03\x00\x04\x02\xff\xff\xff", bytes(4096)), TLS, "TLS_FAILED", "excessive message size")
        self.expect(sasl_broker(lambda token: "x" * 600_000), SCRAM, "SASL_PROTOCOL", "more SASL data")
        self.expect(sasl_broker(lambda token: "again"), OAUTH | {"sasl.oauthbearer.token": "t"}, "TOKEN_REJECTED", "again")

    def test_c074_a_web_server(self):
        self.expect(endlessly(b"HTTP/1.1 400 Bad Request\r\n\r\n", b""), {}, "NOT_KAFKA", "HTTP")

    def test_token_sources(self):
        broker = sasl_broker(lambda token: "")
        for command, evidence in (
            ("exec yes", "more than 1 MiB"),
            ("echo denied >&2; exit 7", "exit status 7: denied"),
            ("true", "No token"),
        ):
            self.expect(broker, OAUTH | {"sasl.oauthbearer.token.command": command}, "TOKEN_ENDPOINT", evidence)
        client = OAUTH | {"sasl.oauthbearer.client.id": "c", "sasl.oauthbearer.client.secret": "s"}
        with peer(endlessly(b"HTTP/1.1 200 OK\r\n\r\n", b"x" * 4096)) as endpoint:
            settings = client | {"sasl.oauthbearer.token.endpoint.url": f"http://{endpoint}/"}
            self.expect(broker, settings, "TOKEN_ENDPOINT", "more than 1 MiB")

    def test_a_token_endpoint_that_is_busy(self):
        client = OAUTH | {"sasl.oauthbearer.client.id": "c", "sasl.oauthbearer.client.secret": "s"}
        issued = (200, {"access_token": "t"})
        for responses, cause, evidence in (
            (((503, {}), (429, {}), issued), "TOKEN_REJECTED", "reached the broker"),
            (((201, {"id_token": "t"}),), "TOKEN_REJECTED", "reached the broker"),
            (((401, {}), issued), "TOKEN_ENDPOINT", "HTTP 401"),
            (((503, {}),), "TOKEN_ENDPOINT", "HTTP 503"),
        ):
            with self.subTest(responses), peer(token_endpoint(*responses)) as endpoint:
                settings = client | {"sasl.oauthbearer.token.endpoint.url": f"http://{endpoint}/"}
                self.expect(sasl_broker(lambda token: "reached the broker"), settings, cause, evidence)

    def test_a_challenge_is_not_called_accepted(self):
        for challenge, info in (('{"status":"invalid_token"}', "challenge"), ("", "accepted")):
            with peer(sasl_broker(lambda token, sent=challenge: sent)) as address, tempfile.TemporaryDirectory() as folder:
                file = f"{folder}/login.bsrec"
                bscope("-b", address, "topics", "--record", file, settings=OAUTH | {"sasl.oauthbearer.token": "t"})
                exchanges = objects(bscope("recording", file, "--format", "json"))
            self.assertEqual(next(each["info"] for each in exchanges if each["api"]["key"] == SASL_AUTHENTICATE), info)

    def test_c076_sni_is_sent_for_names_alone(self):
        hellos = []
        with peer(lambda connection: hellos.append(connection.rfile.read1())) as address:
            unchecked = TLS | {"ssl.endpoint.identification.algorithm": ""}
            diagnose("-b", "broker.test:1", "--resolve", f"broker.test:1={address}", settings=unchecked)
            diagnose("-b", address, settings=TLS)
        self.assertIn(b"broker.test", hellos[0])
        self.assertNotIn(b"127.0.0.1", hellos[1])

    def test_msk_iam_in_both_forms(self):
        tokens = []
        broker = sasl_broker(lambda token: tokens.append(token) or ('{"request-id":"1"}' if token.startswith("{") else ""))
        aws = {"AWS_ACCESS_KEY_ID": "KEYID", "AWS_SECRET_ACCESS_KEY": "secret", "AWS_REGION": "eu-west-1"}
        printed = {"sasl.aws.credentials.command": """echo '{"AccessKeyId":"OTHER","SecretAccessKey":"s"}'"""}
        for settings in ({"sasl.mechanism": "AWS_MSK_IAM"}, {"sasl.oauthbearer.method": "aws"} | printed):
            found = self.expect(broker, OAUTH | settings, "METADATA_UNAVAILABLE", "Metadata", environment=aws)
            self.assertTrue(found["by_name"]["sasl"]["ok"])
        self.assertRegex(json.loads(tokens[0])["x-amz-credential"], r"^KEYID/\d{8}/eu-west-1/kafka-cluster/aws4_request$")
        url = base64.urlsafe_b64decode(tokens[1].split(" ")[1].rstrip("\x01") + "==").decode()
        self.assertIn("X-Amz-Credential=OTHER%2F", url)

    def test_the_aws_profile_reaches_the_credentials_command(self):
        tokens = []
        broker = sasl_broker(lambda token: tokens.append(json.loads(token)) or "{}")
        # Like AWS's tools, it prefers a key in the environment.
        command = """printf '{"AccessKeyId":"%s","SecretAccessKey":"s"}' "${AWS_ACCESS_KEY_ID:-$AWS_PROFILE}" """
        settings = OAUTH | {"sasl.mechanism": "AWS_MSK_IAM", "sasl.aws.credentials.command": command}
        aws = {"AWS_ACCESS_KEY_ID": "INHERITED", "AWS_PROFILE": "other", "AWS_REGION": "eu-west-1"}
        for option in ("", 'awsProfileName="staging"'):
            jaas = {"sasl.jaas.config": f"software.amazon.msk.auth.iam.IAMLoginModule required {option};"}
            self.expect(broker, settings | jaas, "METADATA_UNAVAILABLE", "Metadata", environment=aws)
        self.assertEqual([token["x-amz-credential"].split("/")[0] for token in tokens], ["INHERITED", "staging"])


if __name__ == "__main__":
    unittest.main()
