"""Working client configurations for the secured test broker: NAME.properties for Java, NAME.conf for librdkafka."""

from pathlib import Path

from certificates import KEY_PASSWORD, STORE_PASSWORD
from kerberos import REALM
from tokens import CLIENT_ID, CLIENT_SECRET

MODULES = "org.apache.kafka.common.security"
PLAIN_MODULE = f"{MODULES}.plain.PlainLoginModule required"
SCRAM_MODULE = f"{MODULES}.scram.ScramLoginModule required"
OAUTH_MODULE = f"{MODULES}.oauthbearer.OAuthBearerLoginModule required"
KERBEROS_MODULE = "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true"
# alice may do everything; bob may read topics that begin with "orders" and groups that begin with "bob-".
PASSWORDS = {"alice": "alice-secret", "bob": "bob-secret"}

# file name: listener, lines
Clients = dict[str, tuple[str, list[str]]]


def java_store(kind: str, path: Path) -> list[str]:
    store_type = {".jks": "JKS", ".p12": "PKCS12"}.get(path.suffix, "PEM")
    password = [] if store_type == "PEM" else [f"ssl.{kind}.password={STORE_PASSWORD}"]
    return [f"ssl.{kind}.location={path}", f"ssl.{kind}.type={store_type}", *password]


def inline(key: str, path: Path) -> str:
    return f"{key}=" + " \\\n  ".join(path.read_text().splitlines())


def tls_clients(folder: Path) -> Clients:
    java = ["security.protocol=SSL", *java_store("truststore", folder / "ca.crt")]
    kcat = ["security.protocol=ssl", f"ssl.certificate.location={folder}/alice-chain.crt"]
    roots = f"ssl.ca.location={folder}/ca.crt"
    key_password = f"ssl.key.password={KEY_PASSWORD}"
    inline_pem = ["security.protocol=SSL", "ssl.truststore.type=PEM", inline("ssl.truststore.certificates", folder / "ca.crt")]
    return {
        "tls-pem.properties": ("ssl", java),
        "tls-12.properties": ("tls12", java),
        "tls-inline.properties": ("ssl", inline_pem),
        "tls-p12.properties": ("ssl", ["security.protocol=SSL", *java_store("truststore", folder / "truststore.p12")]),
        "tls-intermediate.properties": ("ssl", ["security.protocol=SSL", *java_store("truststore", folder / "intermediate.crt")]),
        "tls-folder.conf": ("ssl", ["security.protocol=ssl", f"ssl.ca.location={folder}/roots"]),
        "mtls-pem.properties": ("mtls", [*java, *java_store("keystore", folder / "alice.pem")]),
        "mtls-p12.properties": ("mtls", [*java, *java_store("keystore", folder / "alice.p12")]),
        "mtls-legacy-p12.properties": ("mtls", [*java, *java_store("keystore", folder / "alice-legacy.p12")]),
        "mtls-jks.properties": ("mtls", [*java, *java_store("keystore", folder / "alice.jks"), key_password]),
        "mtls-encrypted.conf": ("mtls", [*kcat, roots, f"ssl.key.location={folder}/alice-encrypted.key", key_password]),
        "mtls-pkcs1.conf": ("mtls", [*kcat, roots, f"ssl.key.location={folder}/alice-pkcs1.key", key_password]),
    }


def sasl_clients(folder: Path, token_url: str) -> Clients:
    def java(mechanism: str, jaas: str, *more: str) -> list[str]:
        trust = java_store("truststore", folder / "truststore.jks")
        return ["security.protocol=SASL_SSL", *trust, f"sasl.mechanism={mechanism}", f"sasl.jaas.config={jaas};", *more]

    def user(module: str, name: str) -> str:
        return f'{module} \\\n  username="{name}" password="{PASSWORDS[name]}"'

    handler = f"sasl.login.callback.handler.class={MODULES}.oauthbearer.OAuthBearerLoginCallbackHandler"
    url = "sasl.oauthbearer.token.endpoint.url"
    oauth = f'{OAUTH_MODULE} clientId="{CLIENT_ID}" clientSecret="{CLIENT_SECRET}" scope="kafka" extension_logicalCluster="lkc-1"'
    keytab = f'{KERBEROS_MODULE} keyTab="{folder}/alice.keytab" principal="alice@{REALM}"'
    kcat = ["sasl.mechanisms=PLAIN", "sasl.username=alice", f"sasl.password={PASSWORDS['alice']}"]
    return {
        "plain.properties": ("sasl_ssl", java("PLAIN", user(PLAIN_MODULE, "alice"))),
        "plain.conf": ("sasl_plaintext", ["security.protocol=sasl_plaintext", *kcat]),
        "plain-tls.conf": ("sasl_ssl", ["security.protocol=sasl_ssl", f"ssl.ca.location={folder}/ca.crt", *kcat]),
        "scram-256.properties": ("sasl_ssl", java("SCRAM-SHA-256", user(SCRAM_MODULE, "alice"))),
        "scram-512-jks.properties": ("sasl_ssl", java("SCRAM-SHA-512", user(SCRAM_MODULE, "alice"))),
        "restricted.properties": ("sasl_ssl", java("SCRAM-SHA-512", user(SCRAM_MODULE, "bob"))),
        "short-session.properties": ("reauth", java("SCRAM-SHA-512", user(SCRAM_MODULE, "alice"))),
        "oauth-endpoint.properties": ("sasl_ssl", java("OAUTHBEARER", oauth, handler, f"{url}={token_url}")),
        "oauth-file.properties": ("sasl_ssl", java("OAUTHBEARER", OAUTH_MODULE, handler, f"{url}={(folder / 'token').as_uri()}")),
        "kerberos.properties": ("sasl_ssl", java("GSSAPI", keytab, "sasl.kerberos.service.name=kafka")),
    }


def write_client_files(folder: Path, ports: dict[str, int]) -> None:
    clients = tls_clients(folder) | sasl_clients(folder, f"http://127.0.0.1:{ports['token']}/token")
    for name, (listener, lines) in clients.items():
        (folder / name).write_text("\n".join([f"bootstrap.servers=localhost:{ports[listener]}", *lines, ""]))
