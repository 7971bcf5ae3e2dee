"""A Kerberos realm for the secured test broker, with the principals kafka/localhost and alice."""

import os
import subprocess
from pathlib import Path

REALM = "BROKERSCOPE.TEST"


def environment(folder: Path) -> dict[str, str]:
    files = {"KRB5_CONFIG": str(folder / "krb5.conf"), "KRB5_KDC_PROFILE": str(folder / "kdc.conf")}
    return {**os.environ, **files, "PATH": os.environ["PATH"] + ":/usr/sbin"}


def create_realm(folder: Path, port: int) -> None:
    (folder / "krb5.conf").write_text(f"""\
[libdefaults]
default_realm = {REALM}
dns_lookup_kdc = false
dns_lookup_realm = false
dns_canonicalize_hostname = false
qualify_shortname = ""
rdns = false
udp_preference_limit = 1
[realms]
{REALM} = {{
kdc = 127.0.0.1:{port}
}}
""")
    (folder / "kdc.conf").write_text(f"""\
[realms]
{REALM} = {{
kdc_listen = 127.0.0.1:{port}
kdc_tcp_listen = 127.0.0.1:{port}
database_name = {folder}/principals
key_stash_file = {folder}/stash
}}
[logging]
kdc = STDERR
""")
    commands = [["kdb5_util", "create", "-s", "-P", "master-secret"]]
    for principal, keytab in (("kafka/localhost", "kafka.keytab"), ("alice", "alice.keytab")):
        commands += [["kadmin.local", "addprinc", "-randkey", principal], ["kadmin.local", "ktadd", "-k", keytab, principal]]
    for command in commands:
        subprocess.run(command, cwd=folder, env=environment(folder), check=True, capture_output=True)
