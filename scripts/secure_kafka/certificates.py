"""Certificates and key stores of a secured test broker and its clients, in every format that clients use."""

import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

STORE_PASSWORD = "store-secret"
KEY_PASSWORD = "key-secret"
CA = "basicConstraints=critical,CA:TRUE"
SERVER = "subjectAltName=DNS:localhost,IP:127.0.0.1"
CLIENT = "extendedKeyUsage=clientAuth"
# name: common name, issuer, extension, days of validity (negative: expired)
CERTIFICATES = {
    "ca": ("Test Root CA", None, CA, 365),
    "other-ca": ("Other Root CA", None, CA, 365),
    "intermediate": ("Test Intermediate CA", "ca", CA, 365),
    "broker": ("broker", "intermediate", SERVER, 365),
    "broker-expired": ("broker", "intermediate", SERVER, -1),
    "broker-misnamed": ("broker", "intermediate", "subjectAltName=DNS:broker.internal", 365),
    "alice": ("alice", "intermediate", CLIENT, 365),
    "alice-expired": ("alice", "intermediate", CLIENT, -1),
    "alice-foreign": ("alice", "other-ca", CLIENT, 365),
    "alice-server-only": ("alice", "intermediate", "extendedKeyUsage=serverAuth", 365),
}


def run(folder: Path, command: str, *more: str, stdin: str = "") -> str:
    result = subprocess.run([*command.split(), *more], cwd=folder, input=stdin, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        raise OSError(f"{command.split()[0]}: {' '.join((result.stderr + result.stdout).split())}")
    return result.stdout


def create_certificates(folder: Path) -> None:
    """NAME.key, NAME.crt, NAME-chain.crt without the root, and NAME.pem with key and chain."""
    for name, (common_name, issuer, extension, days) in CERTIFICATES.items():
        # One RSA key serves for the PKCS#1 form; the others are quicker to generate.
        algorithm = "RSA" if name == "alice" else "EC -pkeyopt ec_paramgen_curve:P-256"
        run(folder, f"openssl genpkey -algorithm {algorithm} -out {name}.key")
        request = run(folder, f"openssl req -new -key {name}.key -addext {extension} -subj", f"/CN={common_name}")
        signer = f"-CA {issuer}.crt -CAkey {issuer}.key" if issuer else f"-key {name}.key"
        run(folder, f"openssl x509 -req -copy_extensions copy -days {days} {signer} -out {name}.crt", stdin=request)
        parts = [name, issuer] if issuer == "intermediate" else [name]
        chain = "".join((folder / f"{part}.crt").read_text() for part in parts)
        (folder / f"{name}-chain.crt").write_text(chain)
        (folder / f"{name}.pem").write_text((folder / f"{name}.key").read_text() + chain)


def create_stores(folder: Path) -> None:
    export = f"openssl pkcs12 -export -in alice.pem -name alice -passout pass:{STORE_PASSWORD}"
    run(folder, f"{export} -out alice.p12")
    keytool = "keytool -J-XX:TieredStopAtLevel=1 -noprompt"
    trust = f"{keytool} -importcert -alias ca -file ca.crt -storepass {STORE_PASSWORD}"
    commands = [
        f"{trust} -keystore truststore.jks -storetype JKS",
        f"{trust} -keystore truststore.p12 -storetype PKCS12",
        f"{keytool} -importkeystore -srckeystore alice.p12 -srcstorepass {STORE_PASSWORD} -srcalias alice "
        f"-destkeystore alice.jks -deststoretype JKS -deststorepass {STORE_PASSWORD} -destkeypass {KEY_PASSWORD}",
        f"{export} -legacy -out alice-legacy.p12",
        f"openssl pkcs8 -topk8 -v1 PBE-SHA1-3DES -in alice.key -passout pass:{KEY_PASSWORD} -out alice-encrypted.key",
        f"openssl rsa -traditional -aes256 -in alice.key -passout pass:{KEY_PASSWORD} -out alice-pkcs1.key",
        "openssl genpkey -algorithm RSA -out token.key",
    ]
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda command: run(folder, command), commands))
    (folder / "roots").mkdir()
    (folder / "roots/ca.crt").write_text((folder / "ca.crt").read_text())
    run(folder, "openssl rehash roots")
