"""The registry client against a scripted server: logins, TLS, caching and failures."""

import base64
import json
import ssl
import subprocess
import threading
import unittest
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from payloads import PayloadTest, framed, record_schema

VALUE = framed(1, b"\x0e")
BASIC = "Basic " + base64.b64encode(b"ann:s3cret").decode()


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.requests.append(self.headers)
        if response := self.server.respond(self.path):
            self.send_response(response[0])
            self.send_header("Location", "/elsewhere")
            self.send_header("Content-Length", len(json.dumps(response[1])))
            self.end_headers()
            self.wfile.write(json.dumps(response[1]).encode())
        else:
            self.rfile.read()

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.do_GET()

    def log_message(self, *arguments):
        pass


def one_schema(path):
    return (200, {"schema": '"int"'}) if path == "/schemas/ids/1" else (404, {"error_code": 40403})


class Registry(PayloadTest):
    def serve(self, respond=one_schema, tls=None):
        server = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        server.requests, server.respond = [], respond
        server.url = f"http{'s' if tls else ''}://127.0.0.1:{server.server_port}"
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        self.addCleanup(server.shutdown)
        return server

    def decoded(self, url, settings=None, *arguments):
        return self.decode([VALUE], *arguments, settings={"schema.registry.url": url} | (settings or {}))[0]["decoded"]

    def test_schemas_and_failures_are_cached(self):
        server = self.serve()
        found = self.decode([VALUE, framed(2, b"x")] * 20, "--schema-registry", server.url + "/")
        self.assertEqual([each["decoded"] for each in found], [7, None] * 20)
        self.assertEqual((len(server.requests), self.result.stderr.count("schema ID 2 was not found")), (2, 1))

    def test_data_that_only_looks_framed_does_not_flood_it(self):
        server = self.serve()
        self.decode([framed(i, b"x") for i in range(2, 300)], "--schema-registry", server.url)
        self.assertEqual(len(server.requests), 64)

    def test_logins(self):
        server, issuer = self.serve(), self.serve(lambda _: (200, {"access_token": "issued"}))
        for url, settings, header in (
            (server.url, {"basic.auth.credentials.source": "USER_INFO", "basic.auth.user.info": "ann:s3cret"}, BASIC),
            (server.url.replace("//", "//ann:s3cret@"), {}, BASIC),
            (
                server.url,
                {"basic.auth.credentials.source": "SASL_INHERIT", "sasl.username": "ann", "sasl.password": "s3cret"},
                BASIC,
            ),
            (server.url, {"bearer.auth.token": "fixed"}, "Bearer fixed"),
            (server.url, {"schema.registry.bearer.auth.token": "prefixed"}, "Bearer prefixed"),
            (
                server.url,
                {"bearer.auth.credentials.source": "OAUTHBEARER", "bearer.auth.issuer.endpoint.url": issuer.url},
                "Bearer issued",
            ),
        ):
            self.assertEqual((self.decoded(url, settings), server.requests[-1]["Authorization"]), (7, header))

    def test_the_identity_pool_of_the_brokers_login_is_inherited(self):
        server, issuer = self.serve(), self.serve(lambda _: (200, {"access_token": "issued"}))
        settings = {
            "bearer.auth.credentials.source": "SASL_OAUTHBEARER_INHERIT",
            "sasl.oauthbearer.token.endpoint.url": issuer.url,
            "sasl.jaas.config": 'M required clientId="c" clientSecret="s" extension_identityPoolId="pool-9";',
        }
        for own, pool in (({}, "pool-9"), ({"bearer.auth.identity.pool.id": "own"}, "own")):
            self.assertEqual(self.decoded(server.url, settings | own), 7)
            self.assertEqual(server.requests[-1]["Confluent-Identity-Pool-Id"], pool)

    def test_the_v2_url_of_apicurio_2_and_3(self):
        for base in ("/apis/ccompat/v6", "/apis/ccompat/v7"):
            server = self.serve(lambda path, base=base: one_schema(path.removeprefix(base)))
            self.assertEqual(self.decoded(server.url + "/apis/registry/v2"), 7)

    def test_credentials_go_to_the_configured_host_only(self):
        other, redirecting = self.serve(), self.serve(lambda _: (307, {}))
        self.assertEqual(self.decoded(redirecting.url, {"basic.auth.user.info": "ann:s3cret"}, "--schema-registry", other.url), 7)
        self.assertIsNone(other.requests[0]["Authorization"])
        self.assertIsNone(self.decoded(redirecting.url.replace("//", "//ann:s3cret@")))
        self.assertEqual(len(redirecting.requests), 1)
        self.assertNotIn("s3cret", self.result.stdout + self.result.stderr)

    def test_an_invalid_tunnel_is_not_bypassed(self):
        server = self.serve()
        self.decode([VALUE], "--schema-registry", server.url, "--socks5", "127.0.0.1:port")
        self.assertEqual((server.requests, self.result.returncode), ([], 2))
        self.assertIn("--socks5", self.result.stderr)

    def test_a_silent_server_is_waited_for_once(self):
        silent = self.serve(lambda _: None)
        found = self.decode([framed(i, b"x") for i in range(1, 9)], "--schema-registry", silent.url, "--timeout", "200ms")
        self.assertEqual((len(found), self.result.returncode), (8, 0))
        self.assertLessEqual(len(silent.requests), 1)

    def test_the_next_url_is_tried(self):
        self.assertEqual(self.decoded(self.serve(lambda _: (503, {})).url + "," + self.serve().url), 7)

    def test_retries(self):
        for failures, decoded, requests in (([429, 503], 7, 3), ([500] * 9, None, 4), ([403], None, 1)):
            server = self.serve(lambda path, left=failures: (left.pop(), {}) if left else one_schema(path))
            self.assertEqual((self.decoded(server.url), len(server.requests)), (decoded, requests))

    def test_contexts_and_soft_deleted_references(self):
        guid = uuid.UUID(int=9)
        order = {"schema": '"Money"', "references": [{"name": "Money", "subject": "money", "version": 1}]}
        routes = {
            "/schemas/ids/1": {"schema": '"int"'},
            "/schemas/ids/1?subject=orders-value": order | {"subject": ":.eu:orders-value"},
            f"/schemas/guids/{guid}": order,
            f"/schemas/guids/{guid}/ids": [{"context": ".eu", "id": 1}],
            "/subjects/money/versions/1": {"schema": json.dumps(record_schema("Money", cents="int"))},
            "/subjects/:.eu:money/versions/1?deleted=true": {"schema": json.dumps(record_schema("Money", euros="int"))},
        }
        url = ("--schema-registry", self.serve(lambda path: (200, routes[path]) if path in routes else (404, {})).url)
        found = self.decode([VALUE], *url, topic="orders") + self.decode([VALUE], *url, topic="other")
        found += self.decode([b"\x0e"], *url, header=(b"__value_schema_id", b"\1" + guid.bytes))
        self.assertEqual([each["decoded"] for each in found], [{"euros": 7}, 7, {"euros": 7}])

    def test_an_address_without_a_scheme_is_not_printed(self):
        address = self.serve().url.replace("http://", "ann:s3cret@")
        for arguments, settings in ((["--schema-registry", address], None), ([], {"schema.registry.url": address})):
            self.decode([VALUE], *arguments, settings=settings)
            self.assertIn("://", self.result.stderr)
            self.assertNotIn("s3cret", self.result.stdout + self.result.stderr)

    def test_an_endless_chain_of_references(self):
        def respond(path):
            return 200, {
                "schema": '"int"',
                "references": [{"name": "n", "subject": "a/b", "version": int(path.split("/")[-1]) + 1}],
            }

        self.assertIsNone(self.decoded(self.serve(respond).url))
        self.assertIn("64 in a chain", self.result.stderr)

    def test_mutual_tls(self):
        key, certificate = self.folder / "key.pem", self.folder / "certificate.pem"
        create = (
            "openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=r -addext subjectAltName=IP:127.0.0.1"
        )
        subprocess.run([*create.split(), "-keyout", key, "-out", certificate], capture_output=True, check=True)
        tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=certificate)
        tls.load_cert_chain(certificate, key)
        tls.verify_mode = ssl.CERT_REQUIRED
        server = self.serve(tls=tls)
        identity = {"schema.registry.ssl.keystore.location": certificate, "schema.registry.ssl.key.location": key}
        self.assertEqual((self.decoded(server.url, identity), server.requests), (None, []))
        self.assertEqual(self.decoded(server.url, identity | {"schema.registry.ssl.truststore.location": certificate}), 7)


if __name__ == "__main__":
    unittest.main()
