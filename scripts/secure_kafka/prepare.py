"""Usage: prepare.py BROKER_FOLDER. Adds secured listeners to its server.properties, and prints its SCRAM users."""

import json
import random
import socket
import sys
from pathlib import Path

from certificates import create_certificates, create_stores
from client_files import KERBEROS_MODULE, MODULES, OAUTH_MODULE, PASSWORDS, PLAIN_MODULE, SCRAM_MODULE, write_client_files
from kerberos import REALM, create_realm
from tokens import AUDIENCE, ISSUER, key_set, signed_token

SIGNED_JWT = {"oauthbearer.sasl.server.callback.handler.class": f"{MODULES}.oauthbearer.OAuthBearerValidatorCallbackHandler"}
# With a user in the style of Azure Event Hubs.
PLAIN_USERS = PASSWORDS | {
    "$ConnectionString": "Endpoint=sb://localhost/;SharedAccessKeyName=Root;SharedAccessKey=dGVzdA=="
}
# name: security protocol, settings of this listener
LISTENERS: dict[str, tuple[str, dict[str, str]]] = {
    "ssl": ("SSL", {}),
    "tls12": ("SSL", {"ssl.enabled.protocols": "TLSv1.2"}),
    "mtls": ("SSL", {"ssl.client.auth": "required"}),
    "expired": ("SSL", {"ssl.keystore.location": "FOLDER/broker-expired.pem"}),
    "misnamed": ("SSL", {"ssl.keystore.location": "FOLDER/broker-misnamed.pem"}),
    "sasl_plaintext": ("SASL_PLAINTEXT", {"sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256"}),
    "sasl_ssl": ("SASL_SSL", {"sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER,GSSAPI", **SIGNED_JWT}),
    "tokens": ("SASL_PLAINTEXT", {"sasl.enabled.mechanisms": "OAUTHBEARER,GSSAPI", **SIGNED_JWT}),
    "unsecured": ("SASL_PLAINTEXT", {"sasl.enabled.mechanisms": "OAUTHBEARER"}),
    "reauth": ("SASL_SSL", {"sasl.enabled.mechanisms": "SCRAM-SHA-512", "connections.max.reauth.ms": "2000"}),
    # It advertises the port "closed".
    "unreachable": ("PLAINTEXT", {}),
}
LOGIN_MODULES = {
    "PLAIN": PLAIN_MODULE + "".join(f' user_{name}="{password}"' for name, password in PLAIN_USERS.items()),
    "SCRAM-SHA-256": SCRAM_MODULE,
    "SCRAM-SHA-512": SCRAM_MODULE,
    "OAUTHBEARER": OAUTH_MODULE,
    "GSSAPI": f'{KERBEROS_MODULE} isInitiator=false keyTab="FOLDER/kafka.keytab" principal="kafka/localhost@{REALM}"',
}
BROKER_SETTINGS = {
    "ssl.keystore.type": "PEM",
    "ssl.keystore.location": "FOLDER/broker.pem",
    "ssl.truststore.type": "PEM",
    "ssl.truststore.location": "FOLDER/ca.crt",
    "ssl.principal.mapping.rules": "RULE:^CN=([^,]+).*$/$1/,DEFAULT",
    "sasl.enabled.mechanisms": ",".join(LOGIN_MODULES),
    "sasl.kerberos.service.name": "kafka",
    "sasl.oauthbearer.expected.audience": AUDIENCE,
    "sasl.oauthbearer.expected.issuer": ISSUER,
    "delegation.token.secret.key": "token-secret",
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:alice;User:ANONYMOUS",
}


def free_ports(names: list[str], state: Path) -> dict[str, int]:
    """A block above the ports of scripts/kafka.sh and below those of outgoing connections. Stopped brokers keep theirs."""
    reserved = {port for file in state.glob("*/secure/ports.json") for port in json.loads(file.read_text() or "{}").values()}

    def is_free(port: int) -> bool:
        with socket.socket() as probe:
            return port not in reserved and probe.connect_ex(("127.0.0.1", port)) != 0

    firsts = range(30002, 32768 - len(names), len(names))
    for first in random.sample(firsts, len(firsts)):
        ports = {name: first + index for index, name in enumerate(names)}
        if all(map(is_free, ports.values())):
            return ports
    raise OSError("no block of free ports between 30002 and 32767")


def secured_settings(plain: dict[str, str], ports: dict[str, int]) -> dict[str, str]:
    settings = plain | BROKER_SETTINGS
    for name, (protocol, own) in LISTENERS.items():
        settings["listeners"] += f",{name.upper()}://127.0.0.1:{ports[name]}"
        settings["advertised.listeners"] += f",{name.upper()}://localhost:{ports['closed' if name == 'unreachable' else name]}"
        settings["listener.security.protocol.map"] += f",{name.upper()}:{protocol}"
        settings |= {f"listener.name.{name}.{key}": value for key, value in own.items()}
        for mechanism in filter(None, own.get("sasl.enabled.mechanisms", "").split(",")):
            settings[f"listener.name.{name}.{mechanism.lower()}.sasl.jaas.config"] = LOGIN_MODULES[mechanism] + ";"
    return settings


def main() -> None:
    broker = Path(sys.argv[1]).resolve()
    folder = broker / "secure"
    folder.mkdir(mode=0o700)
    ports = free_ports([*LISTENERS, "closed", "token", "kdc"], broker.parent)
    (folder / "ports.json").write_text(json.dumps(ports))
    create_certificates(folder)
    create_stores(folder)
    create_realm(folder, ports["kdc"])
    (folder / "jwks.json").write_text(key_set(folder))
    (folder / "token").write_text(signed_token(folder, 365 * 86400))
    write_client_files(folder, ports)

    key_set_url = (folder / "jwks.json").as_uri()
    allowed = [key_set_url, (folder / "token").as_uri(), f"http://127.0.0.1:{ports['token']}/token"]
    (folder / "java-options").write_text(
        f'"-Djava.security.krb5.conf={folder}/krb5.conf"\n'
        f'"-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls={",".join(allowed)}"\n'
        f'"-Dorg.apache.kafka.sasl.oauthbearer.allowed.files={folder}/token,{folder}/jwks.json"\n'
    )
    properties = broker / "server.properties"
    plain = dict(line.split("=", 1) for line in properties.read_text().splitlines())
    settings = secured_settings(plain, ports) | {"sasl.oauthbearer.jwks.endpoint.url": key_set_url}
    properties.write_text("".join(f"{key}={value.replace('FOLDER', str(folder))}\n" for key, value in settings.items()))
    with (broker / "facts").open("a") as facts:
        facts.write(f"clients={folder}\n")
    for bits in (256, 512):
        print(*(f"SCRAM-SHA-{bits}=[name={name},password={password}]" for name, password in PASSWORDS.items()))


if __name__ == "__main__":
    main()
