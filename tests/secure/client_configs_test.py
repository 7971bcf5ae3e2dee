#!/usr/bin/env python3
"""Who logs in, and what is trusted, with the files in configs/. The broker is that of broker_test.py."""

import base64
import contextlib
import json
import re
import ssl
import tempfile
import threading
import unittest
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

from broker_test import FILES, PORTS, signed_token
from bscope import bscope, diagnose, objects
from certificates import run

CONFIGS = Path(__file__).with_name("configs")
PROVIDERS = {"config.providers": "env,file,dir"} | {
    f"config.providers.{name}.class": f"org.apache.kafka.common.config.provider.{kind}ConfigProvider"
    for name, kind in (("env", "EnvVar"), ("file", "File"), ("dir", "Directory"))
}
PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required"
PRINCIPALS = {
    "env-provider.properties": "alice",
    "https-ca-folder.conf": "admin",
    "kcat-bool.conf": "ANONYMOUS",
    "kcat-escaped.conf": "$ConnectionString",
    "krb-init.properties": "alice",
    "many-cas.properties": "alice",
    "oauth-grant-type.conf": "admin",
    "oauth-jaas-truststore.properties": "admin",
    "oauth-precedence.properties": "alice",
    "oauth-retriever.properties": "admin",
    "oauth-strimzi.properties": "admin",
    "oauth-urlencode.properties": "admin",
    "provider.properties": "ANONYMOUS",
    "two-keys.properties": "alice",
    "unsecured.conf": "admin",
    "application.yml": "alice",
    "quarkus.properties": "alice",
    "variables.env": "alice",
}
token_requests = []


class TokenEndpoint(BaseHTTPRequestHandler):
    """The client NAME-app with the secret NAME-app-secret gets a token for NAME."""

    def do_POST(self):
        credentials = base64.b64decode(self.headers["Authorization"].removeprefix("Basic ")).decode()
        token_requests.append((credentials, self.rfile.read(int(self.headers["Content-Length"])).decode()))
        client = re.fullmatch(r"(\w+)-app:\1-app-secret", credentials)
        body = json.dumps({"access_token": signed_token(FILES, 600, subject=client[1])} if client else {}).encode()
        self.send_response(200 if client else 401)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *arguments):
        pass


@contextlib.contextmanager
def token_endpoint(certificate=None):
    with HTTPServer(("127.0.0.1", 0), TokenEndpoint) as server:
        if certificate:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(FILES / certificate)
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        server.handle_error = lambda *arguments: None
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


def create_keystores(folder):
    """two.p12 and two.jks, whose first key the broker does not accept, and many.p12 with nine unrelated CAs."""
    export = "openssl pkcs12 -export -passout pass:store-secret"
    copy = "keytool -J-XX:TieredStopAtLevel=1 -importkeystore -srcstorepass store-secret -deststorepass store-secret"
    # JKS orders its entries by the hash of the alias: b before a.
    run(folder, f"{export} -in pki/alice-foreign.pem -name b -out two.p12")
    run(folder, f"{copy} -srckeystore pki/alice.p12 -srcalias alice -destalias a -destkeystore two.p12")
    run(folder, f"{copy} -srckeystore two.p12 -destkeystore two.jks -deststoretype JKS")
    unrelated = (run(folder, f"openssl req -x509 -key pki/other-ca.key -subj /CN=CA{number}") for number in range(9))
    (folder / "cas.pem").write_text("".join(unrelated) + (FILES / "intermediate.crt").read_text())
    run(folder, f"{export} -in pki/alice.crt -inkey pki/alice.key -certfile cas.pem -out many.p12")


class ClientConfigs(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.folder / "pki").symlink_to(FILES)
        create_keystores(cls.folder)
        ports = PORTS | {"http": cls.enterClassContext(token_endpoint())}
        ports["https"] = cls.enterClassContext(token_endpoint("broker.pem"))
        for file in CONFIGS.iterdir():
            (cls.folder / file.name).write_text(re.sub(r"@(\w+)@", lambda name: str(ports[name[1]]), file.read_text()))

    def setUp(self):
        token_requests.clear()

    def principal(self, name, settings=None, **environment):
        """The response names the requester, even if it refuses the token."""
        arguments = ["-F", self.folder / name, "--yes", "--format", "json", "send", "CreateDelegationToken"]
        result = bscope(*arguments, settings=settings, environment=environment)
        self.assertIn('"principalName"', result.stdout, result.stderr)
        return objects(result)[0]["response"]["principalName"]

    def failure(self, name, settings=None, **environment):
        found = diagnose("-F", self.folder / name, settings=settings, environment=environment)
        self.assertFalse(found["ok"])
        return f"{found['cause']}: {found['message']}"

    def test_each_file_logs_in_as_its_user(self):
        self.assertEqual({file.name for file in CONFIGS.iterdir()}, {*PRINCIPALS, "https-ca-missing.conf"})
        for name, principal in PRINCIPALS.items():
            with self.subTest(name):
                self.assertEqual(self.principal(name, LAB_PW="alice-secret"), principal)

    def test_a_profile_is_selected_on_the_command_line(self):
        file = self.folder / "profiles.properties"
        file.write_text((self.folder / "quarkus.properties").read_text() + "%dev.kafka.bootstrap.servers=localhost:1\n")
        self.assertRegex(self.failure(file.name), "BAD_CONFIG: .* several profiles")
        self.assertIn("${LAB_PW}", diagnose("-F", file, "--config-profile", "prod")["message"])
        self.assertTrue(diagnose("-F", file, "--config-profile", "prod", settings={"sasl.password": "alice-secret"})["ok"])

    def test_a_configuration_is_not_decoded_as_bytes(self):
        text = f'sasl.jaas.config={PLAIN_MODULE} username="alice" password="alice-secret";'
        for arguments in (("decode", text), ("records", text), ("decode", "--file", self.folder / "variables.env")):
            result = bscope(*arguments)
            self.assertEqual((result.returncode, result.stdout), (2, ""))
            self.assertIn("--config", result.stderr)

    def test_a_missing_ca_file_is_named(self):
        self.assertIn("BAD_CONFIG: Cannot read pki/nope.pem", self.failure("https-ca-missing.conf"))

    def test_the_key_is_selected_by_issuer(self):
        for store in ("two.p12", "two.jks"):
            for version in ("TLSv1.2", "TLSv1.3"):
                with self.subTest(store=store, version=version):
                    settings = {"ssl.keystore.location": self.folder / store, "ssl.enabled.protocols": version}
                    found = diagnose("-F", self.folder / "two-keys.properties", settings=settings)
                    self.assertTrue(found["ok"], found)
                    self.assertIn("Test Intermediate CA", found["by_name"]["tls"]["details"]["clientCertificate"])

    def test_the_token_endpoint_is_trusted_like_a_broker(self):
        for settings, environment in (
            ({"https.ca.location": FILES / "intermediate.crt"}, {}),
            ({"https.ca.location": FILES / "truststore.p12", "https.ca.password": "store-secret"}, {}),
            ({"https.ca.pem": (FILES / "ca.crt").read_text().replace("\n", " ")}, {}),
            ({"https.ca.location": "probe"}, {"SSL_CERT_FILE": str(FILES / "ca.crt")}),
        ):
            with self.subTest(settings):
                self.assertEqual(self.principal("https-ca-missing.conf", settings, **environment), "admin")

    def test_an_untrusted_token_endpoint_gets_no_request(self):
        unverified_brokers = {"enable.ssl.certificate.verification": "false", "ssl.endpoint.identification.algorithm": ""}
        for certificate, anchor, evidence in (
            ("broker.pem", "other-ca.crt", "cannot be verified against"),
            ("broker-misnamed.pem", "ca.crt", "is for broker.internal, not localhost"),
            ("broker-expired.pem", "ca.crt", "only valid"),
            ("alice.pem", "ca.crt", "purpose"),
        ):
            with self.subTest(certificate), token_endpoint(certificate) as port:
                settings = unverified_brokers | {"https.ca.location": FILES / anchor}
                settings["sasl.oauthbearer.token.endpoint.url"] = f"https://localhost:{port}/token"
                failure = self.failure("https-ca-folder.conf", settings, SSL_CERT_DIR=str(FILES / "roots"))
                self.assertRegex(failure, f"^TOKEN_ENDPOINT: .*{evidence}")
        self.assertEqual(token_requests, [])

    def test_the_token_request(self):
        settings = {"sasl.oauthbearer.client.secret": "a b+~*:é", "sasl.oauthbearer.audience": "x/y"}
        self.failure("oauth-urlencode.properties", settings)
        self.failure("oauth-strimzi.properties", settings)
        form = "grant_type=client_credentials&audience=x%2Fy"
        self.assertEqual(token_requests, [("admin-app:a+b%2B%7E*%3A%C3%A9", form), ("admin-app:a b+~*:é", form)])

    def test_file_and_directory_providers(self):
        jaas = f'{PLAIN_MODULE} username="bob" password="bob-secret";'
        (self.folder / "values").write_text(f"host=localhost:{PORTS['sasl_plaintext']}\njaas={jaas}\nescaped=bob\\\\055secret")
        (self.folder / "user").write_text("bob\n")
        common = PROVIDERS | {"bootstrap.servers": "${file:values:host}", "config.providers.dir.param.allowed.paths": self.folder}
        lines = (self.folder / "env-provider.properties").read_text() + "".join(f"{k}={v}\n" for k, v in common.items())
        options = f'{PLAIN_MODULE} username="${{dir:{self.folder}:user}}" password="${{file:values:escaped}}";'
        for value in ("${file:values:jaas}", options):
            (self.folder / "provided").write_text(f"{lines}sasl.jaas.config={value}")
            self.assertEqual(self.principal("provided"), "bob")
            self.assertEqual(self.principal("provided", {"sasl.username": "alice", "sasl.password": "alice-secret"}), "alice")
        self.assertEqual(self.principal("kcat-escaped.conf", PROVIDERS | {"sasl.jaas.config": "${env:J}"}, J=jaas), "bob")

    def test_a_provided_isolation_level_is_not_shown(self):
        result = bscope("fetch", "t", settings=PROVIDERS | {"isolation.level": "${env:A}"}, environment={"A": "a-secret"})
        self.assertEqual(result.returncode, 2)
        self.assertIn('"${env:A}" is not read_committed', result.stderr)
        self.assertNotIn("a-secret", result.stderr)

    def test_provider_errors(self):
        (self.folder / "empty").touch()
        for reference, settings, evidence in (
            ("${env:BROKERSCOPE_UNSET}", {}, "variable BROKERSCOPE_UNSET is not set"),
            ("${env:A:-default}", {}, "takes no path"),
            ("${env:A}" * 101, {}, "too large"),
            ("${env:A}", {"env.param.allowlist.pattern": "B.*|AB"}, "excludes A"),
            ("${env:A}", {"env.param.allowlist.pattern": "(.*)*"}, "too complex"),
            ("${env:A}", {"env.param.allowlist.pattern": "["}, "invalid"),
            ("${env:A}", {"env.class": "my.Vault"}, "my.Vault"),
            ("${file:FOLDER/absent:k}", {}, "Cannot read"),
            ("${file:FOLDER/empty:k}", {}, 'no key "k"'),
            ("${dir:FOLDER:pki/token}", {}, "invalid"),
            ("${dir:FOLDER:empty}", {"dir.param.allowed.paths": self.folder / "emp"}, "excludes"),
            ("${dir:FOLDER/pki:token}", {"dir.param.allowed.paths": self.folder}, "excludes"),
        ):
            with self.subTest(evidence):
                given = PROVIDERS | {f"config.providers.{key}": value for key, value in settings.items()}
                given["sasl.password"] = reference.replace("FOLDER", str(self.folder))
                self.assertRegex(self.failure("kcat-escaped.conf", given, A="a"), f"^BAD_CONFIG: -X: sasl.password.*{evidence}")

    def test_no_message_has_a_provided_value(self):
        for name, key, value in (
            ("kcat-escaped.conf", "sasl.username", "hunter2"),
            ("kcat-escaped.conf", "sasl.password", "hunter2"),
            ("kcat-escaped.conf", "sasl.mechanism", "hunter2"),
            ("kcat-escaped.conf", "sasl.jaas.config", 'hunter2 required username="hunter2" password="hunter2";'),
            ("kcat-escaped.conf", "sasl.jaas.config", 'M required username="u" password="a"hunter2="b";'),
            ("kcat-escaped.conf", "sasl.login.callback.handler.class", "hunter2"),
            ("pki/scram-256.properties", "sasl.username", "hunter2=,"),
            ("provider.properties", "ssl.truststore.location", "hunter2"),
            ("provider.properties", "ssl.server.name", "hunter2"),
            ("provider.properties", "bootstrap.servers", "localhost:hunter2"),
            ("krb-init.properties", "sasl.kerberos.service.name", "hunter2"),
            ("https-ca-folder.conf", "https.ca.location", "hunter2"),
            ("https-ca-folder.conf", "sasl.oauthbearer.extensions", "hunter2"),
            ("https-ca-folder.conf", "sasl.oauthbearer.token.endpoint.url", f"file:{self.folder}/hunter2"),
            ("https-ca-folder.conf", "sasl.oauthbearer.token.endpoint.url", f"http://127.0.0.1:{PORTS['token']}/hunter2?a"),
        ):
            with self.subTest(key=key, value=value):
                settings = PROVIDERS | {key: "${env:VALUE}"}
                result = bscope("-F", self.folder / name, "diagnose", settings=settings, environment={"VALUE": value})
                self.assertIn(result.returncode, (2, 3))
                self.assertNotIn("hunter2", result.stdout + result.stderr)


if __name__ == "__main__":
    unittest.main()
