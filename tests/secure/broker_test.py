#!/usr/bin/env python3
"""bscope against the broker of `scripts/kafka.sh start --name secure --secure`, after `seed`."""

import base64
import json
import os
import signal
import socket
import stat
import subprocess
import sys
import tempfile
import time
import unittest
from contextlib import contextmanager
from pathlib import Path

from bscope import bscope, command, create_topic, diagnose, objects

SCRIPTS = Path(__file__).resolve().parents[2] / "scripts"
STATUS = subprocess.check_output([SCRIPTS / "kafka.sh", "status", "--name", "secure"], text=True)
BROKER = dict(line.split("=", 1) for line in STATUS.splitlines())
FILES = Path(BROKER["clients"])
PORTS = json.loads((FILES / "ports.json").read_text())
CLIENT_FILES = sorted(
    path for path in FILES.iterdir() if path.suffix in (".properties", ".conf") and "bootstrap" in path.read_text()
)
SECRETS = ["alice-secret", "store-secret", "key-secret", "client-secret", (FILES / "token").read_text().split(".")[2]]
# An unsecured token for 4 s, of each superuser in turn. It is slow, so that requests wait for the renewal.
CHANGING_TOKEN = r"""
part() { printf %s "$1" | base64 -w0 | tr '+/' '-_' | tr -d =; }
sleep 0.5
[ "$(tail -n 1 "$1")" = alice ] && user=ANONYMOUS || user=alice
echo $user >>"$1"
now=$(date +%s)
echo "$(part '{"alg":"none"}').$(part "{\"sub\":\"$user\",\"iat\":$((now - 1)),\"exp\":$((now + 4))}")."
"""
os.environ["KRB5_CONFIG"] = str(FILES / "krb5.conf")
sys.path.append(str(SCRIPTS / "secure_kafka"))
from tokens import signed_token  # noqa: E402


def using(name, listener=None):
    return ["--config", FILES / name, *(["-b", f"localhost:{PORTS[listener]}"] if listener else [])]


def at(listener):
    return ["-b", f"localhost:{PORTS[listener]}"]


def java_tool(name, *arguments, options=()):
    jars = subprocess.check_output([SCRIPTS / "kafka.sh", "jars"], text=True).strip()
    java = ["java", "-XX:TieredStopAtLevel=1", f"@{FILES}/java-options", *options, "-cp", f"{jars}/*"]
    return subprocess.run([*java, f"org.apache.kafka.tools.{name}", *arguments], capture_output=True, text=True, check=False)


def bootstrap_of(file):
    return file.read_text().splitlines()[0].split("=")[1]


class WithFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def assert_reads_orders(self, *arguments, **options):
        result = bscope(*arguments, "fetch", "orders", "--format", "json", **options)
        self.assertEqual((result.returncode, len(objects(result))), (0, 200), result.stderr)


class Logins(WithFolder):
    def test_every_client_file(self):
        self.assertEqual(len(CLIENT_FILES), 22)
        for file in CLIENT_FILES:
            with self.subTest(file.name):
                self.assert_reads_orders("--config", file)

    def test_c065_handshake_v0_sends_raw_tokens(self):
        for name in ("plain", "scram-256", "oauth-file", "kerberos"):
            with self.subTest(name):
                self.assert_reads_orders(*using(f"{name}.properties"), settings={"sasl.handshake.version": 0})

    def test_a_token_command(self):
        self.assert_reads_orders(
            *using("oauth-endpoint.properties"),
            settings={"sasl.oauthbearer.client.secret": "unused", "sasl.oauthbearer.token.command": f"cat '{FILES}/token'"},
        )

    def test_a_ticket_cache(self):
        cache = {"KRB5CCNAME": f"FILE:{self.folder}/cache"}
        subprocess.run(["kinit", "-k", "-t", FILES / "alice.keytab", "alice"], env=os.environ | cache, check=True)
        settings = {"sasl.kerberos.keytab": "", "sasl.kerberos.principal": ""}
        self.assert_reads_orders(*using("kerberos.properties"), settings=settings, environment=cache)

    def test_a_delegation_token(self):
        arguments = ["--yes", "--unmask", "--format", "json", "send", "CreateDelegationToken", "--body", '{"maxLifetimeMs":-1}']
        token = objects(bscope(*using("plain.properties"), *arguments))[0]["response"]
        settings = {"sasl.username": token["tokenId"], "sasl.password": token["hmac"], "sasl.scram.tokenauth": "true"}
        deadline = time.monotonic() + 30
        while not diagnose(*using("scram-256.properties"), settings=settings)["ok"] and time.monotonic() < deadline:
            pass
        self.assert_reads_orders(*using("scram-256.properties"), settings=settings)

    def test_system_roots_and_turned_off_checks(self):
        tls = {"security.protocol": "SSL"}
        self.assert_reads_orders(*at("ssl"), settings=tls, environment={"SSL_CERT_FILE": str(FILES / "ca.crt")})
        self.assert_reads_orders(*at("expired"), settings=tls | {"enable.ssl.certificate.verification": "false"})
        self.assert_reads_orders(*using("tls-pem.properties", "misnamed"), settings={"ssl.endpoint.identification.algorithm": ""})

    def test_every_kind_of_connection(self):
        recording = self.folder / "run.bsrec"
        for arguments in (
            # Other suites create groups and topics meanwhile; the response to this request stays the same.
            ["--record", recording, "send", "DescribeCluster"],
            ["recording", recording, "--replay"],
            ["send", "Metadata", "--pieces", "3"],
            ["--no-negotiation", "send", "Metadata", "--version", "12"],
            ["groups", "describe", "billing"],
            ["offsets", "--state", "--group", "billing"],
            ["run", SCRIPTS.parent / "tests/compatibility/b457a55a/collection", "--env", "local"],
        ):
            with self.subTest(arguments):
                result = bscope(*using("scram-512-jks.properties"), *arguments)
                self.assertEqual(result.returncode, 0, result.stderr)

    def test_logging_in_by_hand(self):
        token = base64.b64encode(b"\0alice\0alice-secret").decode()
        steps = [
            ("SaslHandshake", '{"mechanism":"PLAIN"}'),
            ("SaslAuthenticate", f'{{"authBytes":"{token}"}}'),
            ("ListGroups", "{}"),
        ]
        for number, (api, body) in enumerate(steps):
            target = f"localhost:{PORTS['sasl_ssl']}"
            (self.folder / f"{number}.request").write_text(
                f"api: {api}\ntarget: {target}\nexpect: response.errorCode == NONE\n\n{body}"
            )
        result = bscope(*using("plain.properties"), "--yes", "run", self.folder, settings={"sasl.login.skip": "true"})
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)

    def test_flags_override_x_which_overrides_the_file_and_the_profile(self):
        profile = {
            "name": "p",
            "bootstrap": "127.0.0.1:1",
            "config": str(FILES / "plain.conf"),
            "properties": {"sasl.username": "x", "config.address": at("sasl_plaintext")[1]},
        }
        (self.folder / "profiles.json").write_text(json.dumps({"profiles": [profile]}))
        options = {"environment": {"BROKERSCOPE_PROFILES": str(self.folder / "profiles.json")}}
        self.assertEqual(diagnose("--profile", "p", **options)["cause"], "CONNECTION_REFUSED")
        self.assertEqual(diagnose("--profile", "p", *at("sasl_plaintext"), **options)["cause"], "BAD_CREDENTIALS")
        self.assertTrue(diagnose("--profile", "p", "-F", FILES / "plain.conf", **options)["ok"])
        elsewhere = {"bootstrap.servers": "127.0.0.1:1"}
        self.assertFalse(diagnose(*using("plain.conf"), settings=elsewhere)["ok"])
        listed = f"SASL_PLAINTEXT://127.0.0.1:1 localhost:{PORTS['sasl_plaintext']}"
        self.assertTrue(diagnose(*using("plain.conf"), "--bootstrap-server", listed, settings=elsewhere)["ok"])


class Causes(WithFolder):
    def expect(self, cause, step, evidence, arguments, settings=None):
        with self.subTest(cause=cause, evidence=evidence):
            found = diagnose(*arguments, settings=settings)
            status = 2 if step == "config" else 3
            self.assertEqual((found["cause"], found["steps"][-1]["step"], found["status"]), (cause, step, status), found)
            self.assertEqual([each["ok"] for each in found["steps"]], [True] * (len(found["steps"]) - 1) + [False])
            self.assertIn(evidence, found["message"] + " " + found["next"])
            if step not in ("metadata", "brokers"):
                other = bscope(*arguments, "groups", "list", settings=settings)
                self.assertEqual((other.returncode, other.stdout), (status, ""), other.stderr)
                self.assertIn(evidence, other.stderr)

    def test_all_is_well(self):
        found = diagnose(*using("short-session.properties"))
        self.assertEqual((found["ok"], found["cause"], found["status"]), (True, None, 0))
        self.assertEqual(list(found["by_name"]), ["config", "dns", "tcp", "tls", "apiVersions", "sasl", "metadata", "brokers"])
        self.assertEqual(found["by_name"]["tls"]["details"]["version"], "TLSv1.3")
        self.assertIn("CN=broker for localhost, 127.0.0.1", found["by_name"]["tls"]["details"]["chain"][0])
        self.assertEqual(found["by_name"]["sasl"]["details"]["sessionLifetimeMs"], 2000)
        self.assertRegex(found["by_name"]["sasl"]["details"]["rounds"][2], r"^> c=biws,r=\w+,p=\*\*\*$")

    def test_a_truststore_without_the_root_connects_with_a_warning(self):
        for name, is_missing in (("tls-intermediate.properties", True), ("tls-pem.properties", False)):
            found = diagnose(*using(name))
            warnings = [one["message"] for one in found["warnings"] if one["code"] == "TRUSTSTORE_LACKS_ROOT"]
            self.assertEqual((found["ok"], ["CN=Test Root CA" in one for one in warnings]), (True, [True] * is_missing))

    def test_stores(self):
        for name in ("mtls-jks.properties", "mtls-p12.properties", "mtls-legacy-p12.properties"):
            self.expect("STORE_PASSWORD", "config", "Wrong password for", using(name), {"ssl.keystore.password": "x"})
        for name in ("mtls-jks.properties", "mtls-encrypted.conf", "mtls-pkcs1.conf"):
            self.expect("KEY_PASSWORD", "config", "ssl.key.password", using(name), {"ssl.key.password": "x"})
        self.expect("BAD_CONFIG", "config", "/nowhere", using("tls-pem.properties"), {"ssl.ca.location": "/nowhere"})
        self.expect("BAD_CONFIG", "config", "ssl.crl.location", using("tls-pem.properties"), {"ssl.crl.location": "x"})

    def test_c072_c073_the_wrong_protocol(self):
        self.expect("TLS_REQUIRED", "tls", "SSL or SASL_SSL", at("ssl"))
        for address in (BROKER["bootstrap"], f"localhost:{PORTS['sasl_plaintext']}"):
            self.expect("TLS_NOT_OFFERED", "tls", "ClientHello", [*using("tls-pem.properties"), "-b", address])
        self.expect("TLS_VERSION", "tls", "alert 70", using("tls-12.properties"), {"ssl.enabled.protocols": "TLSv1.3"})
        self.expect("SASL_REQUIRED", "sasl", "PLAIN, SCRAM-SHA-256", at("sasl_plaintext"))
        self.expect("SASL_REQUIRED", "sasl", "=SASL_SSL", using("tls-pem.properties", "sasl_ssl"))
        self.expect("SASL_NOT_OFFERED", "sasl", "security.protocol=SSL", using("plain.properties", "ssl"))

    def test_the_broker_certificate(self):
        self.expect(
            "UNTRUSTED_CERTIFICATE",
            "tls",
            "CN=Test Root CA",
            using("tls-pem.properties"),
            {"ssl.ca.location": FILES / "other-ca.crt"},
        )
        self.expect("HOSTNAME_MISMATCH", "tls", "is for broker.internal, not localhost", using("tls-pem.properties", "misnamed"))
        self.expect("CERTIFICATE_EXPIRED", "tls", "CN=broker", using("tls-pem.properties", "expired"))

    def test_c075_the_client_certificate(self):
        for version in ("TLSv1.2", "TLSv1.3"):
            for cause, evidence, store, key in (
                ("REQUIRED", "accepts: CN=Test Root CA", "", ""),
                ("EXPIRED", "only valid", "alice-expired.pem", ""),
                ("REJECTED", "issuer CN=Other Root CA", "alice-foreign.pem", ""),
                ("REJECTED", "issuer CN=Test Intermediate CA", "alice.crt", "alice.key"),
                ("REJECTED", "lacks clientAuth", "alice-server-only.pem", ""),
            ):
                settings = {"ssl.keystore.location": store and FILES / store, "ssl.key.location": key and FILES / key}
                settings["ssl.enabled.protocols"] = version
                self.expect(f"CLIENT_CERTIFICATE_{cause}", "tls", evidence, using("mtls-pem.properties"), settings)

    def test_c070_c071_passwords(self):
        wrong = {"sasl.password": "x"}
        self.expect("BAD_CREDENTIALS", "sasl", "Invalid username or password", using("plain.conf"), wrong)
        self.expect("BAD_CREDENTIALS", "sasl", "closed", using("plain.conf"), wrong | {"sasl.handshake.version": 0})
        self.expect("BAD_CREDENTIALS", "sasl", "The user exists", using("scram-256.properties"), wrong)
        self.expect("UNKNOWN_USER", "sasl", '"nobody"', using("scram-256.properties"), {"sasl.username": "nobody"})
        self.expect(
            "MECHANISM_NOT_ENABLED", "sasl", "PLAIN, SCRAM-SHA-256", using("plain.conf"), {"sasl.mechanism": "SCRAM-SHA-512"}
        )

    def test_c066_tokens_and_tickets(self):
        oauth = using("oauth-endpoint.properties")
        self.expect("TOKEN_ENDPOINT", "token", "HTTP 401, invalid_client", oauth, {"sasl.oauthbearer.client.secret": "x"})
        self.expect("TOKEN_EXPIRED", "token", "expired at", oauth, {"sasl.oauthbearer.token": signed_token(FILES, -10)})
        self.expect("TOKEN_REJECTED", "sasl", 'aud="other"', oauth, {"sasl.oauthbearer.token": signed_token(FILES, 600, "other")})
        self.expect("TOKEN_REJECTED", "sasl", '{"status":"invalid_token"}', oauth, {"sasl.oauthbearer.token": "opaque"})
        self.expect(
            "KERBEROS", "token", "broker/localhost", using("kerberos.properties"), {"sasl.kerberos.service.name": "broker"}
        )

    def test_of_several_addresses_the_one_that_got_furthest_counts(self):
        addresses = ["-b", f"localhost:{PORTS['closed']},localhost:{PORTS['sasl_plaintext']}"]
        self.expect("SASL_REQUIRED", "sasl", "requires SASL", addresses)

    def test_an_ssl_prefix_never_leads_to_an_unencrypted_login(self):
        address = f"SASL_SSL://localhost:{PORTS['sasl_plaintext']}"
        self.expect("BAD_CONFIG", "config", "unencrypted", [*using("plain.conf"), "-b", address])

    def test_c077_addresses(self):
        self.expect("CONNECTION_REFUSED", "tcp", "cannot connect", at("closed"))
        self.expect("ADVERTISED_LISTENER_UNREACHABLE", "brokers", f"advertises localhost:{PORTS['closed']}", at("unreachable"))
        self.expect("CONTROLLER_LISTENER", "metadata", "controller listener", ["-b", BROKER["controller"]])


class Denials(unittest.TestCase):
    def test_the_missing_operation_and_resource_are_named(self):
        for arguments, acl in (
            (["fetch", "payments"], "DESCRIBE on topic payments"),
            (["groups", "describe", "billing"], "DESCRIBE on group billing"),
            (["send", "DescribeAcls"], "DESCRIBE on the cluster"),
            (
                ["send", "DeleteTopics", "--version", "5", "--body", '{"topicNames":["orders"],"timeoutMs":30000}'],
                "DELETE on topic orders",
            ),
            (["send", "DeleteGroups", "--body", '{"groupsNames":["bob-1"]}'], "DELETE on group bob-1"),
            (
                ["send", "DescribeConfigs", "--body", '{"resources":[{"resourceType":2,"resourceName":"orders"}]}'],
                "DESCRIBE_CONFIGS on topic orders",
            ),
        ):
            with self.subTest(acl):
                result = bscope(*using("restricted.properties"), "--yes", *arguments)
                self.assertEqual(result.returncode, 1, result.stderr)
                self.assertIn(f"needs {acl}\n", result.stderr)

    def test_read_only_mode_routes_for_a_user_who_cannot_see_the_offsets_topic(self):
        body = '{"groups":[{"groupId":"bob-1","topics":null}]}'
        result = bscope(*using("restricted.properties"), "--read-only", "send", "OffsetFetch", "--body", body)
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertIn("coordinator of group bob-1 is broker 1", result.stdout)


class Sessions(WithFolder):
    def test_c069_a_watch_survives_ten_reauthentications(self):
        recording = self.folder / "watch.bsrec"
        arguments = [*using("short-session.properties"), "--record", recording, "--format", "json", "groups", "watch"]
        logins = []
        with subprocess.Popen(command(*arguments), stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as watch:
            while watch.poll() is None and max(map(logins.count, logins), default=0) < 11:
                time.sleep(0.5)
                logins = bscope("capture", recording, "--filter", "api:SaslHandshake", "--fields", "connection").stdout.split()
            watch.send_signal(signal.SIGINT)
            events, errors = watch.communicate()
        self.assertEqual(watch.returncode, 0, errors)
        self.assertNotIn('"blind"', events)
        failures = {
            each["error"]["code"] for each in objects(bscope("capture", recording, "--format", "json")) if "error" in each
        }
        self.assertLessEqual(failures, {"CANCELLED"})

    def test_produce_reconnects_when_a_renewal_has_another_principal(self):
        calls = self.folder / "calls"
        calls.touch()
        script = self.folder / "token.sh"
        script.write_text(CHANGING_TOKEN)
        create_topic(using("plain.properties"), "renewed")
        settings = {
            "security.protocol": "SASL_PLAINTEXT",
            "sasl.mechanism": "OAUTHBEARER",
            "sasl.oauthbearer.token.command": f"sh '{script}' '{calls}'",
        }
        producing = command(*at("unsecured"), "produce", "renewed", "--yes", settings=settings)
        with subprocess.Popen(producing, stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as producer:
            while producer.poll() is None and len(calls.read_text().split()) < 3:
                print("record", file=producer.stdin, flush=True)
                time.sleep(0.1)
            errors = producer.communicate()[1]
        self.assertEqual(producer.returncode, 0, errors)

    def test_no_request_is_lost_behind_a_fetch_that_outlasts_the_session(self):
        partition = {"partition": 0, "fetchOffset": 25, "partitionMaxBytes": 1000}
        body = json.dumps({"maxWaitMs": 2500, "minBytes": 1, "topics": [{"topic": "customers", "partitions": [partition]}]})
        arguments = ["send", "Fetch", "--version", "12", "--body", body, "--pipeline", "3", "--format", "json"]
        result = bscope(*using("short-session.properties"), *arguments)
        self.assertEqual([each["response"]["errorCode"] for each in objects(result)], [0, 0, 0], result.stderr)


class Secrets(WithFolder):
    def test_no_output_has_a_secret_even_unmasked(self):
        home = {"HOME": str(self.folder), "TMPDIR": str(self.folder)}
        for name in ("plain", "scram-256", "oauth-file", "oauth-endpoint", "mtls-jks"):
            recording = self.folder / f"{name}.bsrec"
            for number, arguments in enumerate(
                (
                    ["--record", recording, "send", "ListGroups"],
                    ["--record", recording, "-X", "sasl.handshake.version=0", "send", "ListGroups"],
                    ["diagnose"],
                    ["recording", recording, "--verbose"],
                    ["recording", recording, "--to", "pcapng", "--output", self.folder / f"{name}.pcapng"],
                )
            ):
                result = bscope(*using(f"{name}.properties"), "--unmask", *arguments, environment=home)
                self.assertEqual(result.returncode, 0, result.stderr)
                (self.folder / f"{name}-{number}.txt").write_text(result.stdout + result.stderr)
        self.assertIn(b"\0alice\0************", (self.folder / "plain.bsrec").read_bytes())
        for file in filter(Path.is_file, self.folder.rglob("*")):
            self.assertEqual([secret for secret in SECRETS if secret.encode() in file.read_bytes()], [], file.name)

    def test_mistakes_do_not_print_secrets(self):
        for arguments in (
            ["-X", "sasl.password", "alice-secret"],
            ["-X", "sasl.password:alice-secret=="],
            ["-X", "security.protocol=SSL sasl.password=alice-secret"],
            ["-b", "127.0.0.1:1 sasl.password=alice-secret"],
            ["-X", "ssl.key.location=-----BEGIN PRIVATE KEY-----alice-secret"],
        ):
            result = bscope(*using("mtls-pem.properties"), "versions", *arguments)
            self.assertEqual(result.returncode, 2, arguments)
            self.assertNotIn("alice-secret", result.stdout + result.stderr)

    def test_a_command_in_a_file_is_never_run(self):
        file = self.folder / "client.properties"
        file.write_text(
            (FILES / "oauth-file.properties").read_text() + f"sasl.oauthbearer.token.command=touch {self.folder}/ran\n"
        )
        result = bscope("--config", file, "groups", "list")
        self.assertEqual(result.returncode, 2)
        self.assertIn("never run", result.stderr)
        self.assertFalse((self.folder / "ran").exists())


class Captures(WithFolder):
    @contextmanager
    def capturing(self, port):
        """A datagram marks the beginning and the end, so that nothing of the conversation is missing."""
        file = self.folder / "tls.pcapng"
        file.unlink(missing_ok=True)

        def mark(word):
            while dumpcap.poll() is None and not (file.exists() and word in file.read_bytes()):
                with socket.socket(type=socket.SOCK_DGRAM) as sender:
                    sender.sendto(word, ("127.0.0.1", port))
                time.sleep(0.05)

        with subprocess.Popen(
            ["dumpcap", "-q", "-i", "lo", "-f", f"port {port}", "-w", file], stderr=subprocess.DEVNULL
        ) as dumpcap:
            try:
                mark(b"capture begins")
                yield file
                mark(b"capture ends")
            finally:
                dumpcap.terminate()

    def apis_in(self, file, *arguments):
        result = bscope("capture", file, "--format", "json", *arguments)
        self.assertNotIn("not decoded", result.stdout + result.stderr)
        return [each["api"]["name"] for each in objects(result) if each.get("response")]

    def test_our_own_connections_with_every_cipher(self):
        keys = self.folder / "keys"
        for version, suite in (
            ("TLSv1.3", "TLS_AES_128_GCM_SHA256"),
            ("TLSv1.3", "TLS_AES_256_GCM_SHA384"),
            ("TLSv1.3", "TLS_CHACHA20_POLY1305_SHA256"),
            ("TLSv1.2", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"),
            ("TLSv1.2", "ECDHE-ECDSA-AES256-GCM-SHA384"),
            ("TLSv1.2", "ECDHE-ECDSA-CHACHA20-POLY1305"),
        ):
            with self.subTest(suite):
                with self.capturing(PORTS["tls12" if version == "TLSv1.2" else "ssl"]) as file:
                    config = using("tls-12.properties" if version == "TLSv1.2" else "tls-pem.properties")
                    self.assert_reads_orders(*config, "--keylog", keys, settings={"ssl.cipher.suites": suite})
                self.assertIn("Fetch", self.apis_in(file, "--keylog", keys))
        self.assertEqual(stat.S_IMODE(keys.stat().st_mode), 0o600)
        self.assertIn("without keys", bscope("capture", file).stderr)
        subprocess.run(["editcap", "--inject-secrets", f"tls,{keys}", file, self.folder / "embedded.pcapng"], check=True)
        self.assertIn("Fetch", self.apis_in(self.folder / "embedded.pcapng"))
        keys.write_text(keys.read_text().splitlines()[0])
        self.assertIn("no secret for it", bscope("capture", file, "--keylog", keys).stderr)

    def test_a_java_client(self):
        agent = subprocess.check_output([SCRIPTS / "kafka.sh", "keylog-agent"], text=True).strip()
        for name, listener in (("tls-12.properties", "tls12"), ("mtls-jks.properties", "mtls")):
            with self.subTest(name):
                with self.capturing(PORTS[listener]) as file:
                    arguments = ["--bootstrap-server", bootstrap_of(FILES / name), "--command-config", FILES / name, "--list"]
                    java_tool("TopicCommand", *arguments, options=[f"-javaagent:{agent}={file}.keylog"])
                self.assertEqual(set(self.apis_in(file)), {"ApiVersions", "Metadata"})


class OtherClients(unittest.TestCase):
    """The client files are what Kafka's own tool and kcat accept."""

    def test_every_client_file(self):
        for file in CLIENT_FILES:
            with self.subTest(file.name):
                if file.suffix == ".conf":
                    result = subprocess.run(["kcat", "-F", file, "-L"], capture_output=True, text=True, check=False)
                else:
                    result = java_tool(
                        "TopicCommand", "--bootstrap-server", bootstrap_of(file), "--command-config", file, "--list"
                    )
                self.assertIn("orders", result.stdout, result.stderr[-2000:])


if __name__ == "__main__":
    unittest.main()
