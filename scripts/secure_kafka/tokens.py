"""RS256 JSON web tokens that the secured test broker accepts."""

import base64
import json
import subprocess
import time
from pathlib import Path

ISSUER = "test-issuer"
AUDIENCE = "kafka"
CLIENT_ID = "alice"
CLIENT_SECRET = "client-secret"


def base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def key_set(folder: Path) -> str:
    printed = subprocess.check_output(["openssl", "rsa", "-noout", "-modulus", "-in", folder / "token.key"], text=True)
    modulus = base64url(bytes.fromhex(printed.strip().removeprefix("Modulus=")))
    return json.dumps({"keys": [{"kty": "RSA", "kid": "test", "alg": "RS256", "use": "sig", "n": modulus, "e": "AQAB"}]})


def signed_token(folder: Path, seconds: int, audience: str = AUDIENCE, subject: str = CLIENT_ID) -> str:
    now = int(time.time())
    claims = {"iss": ISSUER, "aud": audience, "sub": subject, "iat": now - 60, "exp": now + seconds}
    content = ".".join(base64url(json.dumps(part).encode()) for part in ({"alg": "RS256", "kid": "test"}, claims))
    signature = subprocess.check_output(["openssl", "dgst", "-sha256", "-sign", folder / "token.key"], input=content.encode())
    return f"{content}.{base64url(signature)}"
