"""Checks the requests of webhooks."""
import base64
import hmac
import time
from collections.abc import Mapping
from typing import Any

from ._json import decode

_TOLERANCE_SECONDS = 300


class BadSignature(Exception):
    """A request that no holder of the secret has signed in the last five minutes."""


def verify_webhook(secret: str, headers: Mapping[str, str], body: bytes | str) -> dict[str, Any]:
    """Returns the event of a webhook's request. `body` must be as it arrived, not parsed and written again."""
    named = {name.lower(): value for name, value in headers.items()}
    data = body.encode() if isinstance(body, str) else body
    sent = named.get("webhook-timestamp", "")
    if not (sent.isdecimal() and len(sent) < 20 and abs(time.time() - int(sent)) <= _TOLERANCE_SECONDS):
        raise BadSignature("webhook-timestamp is missing, or more than five minutes from now")
    signed = f"{named.get('webhook-id', '')}.{sent}.".encode() + data
    key = base64.b64decode(secret.removeprefix("whsec_"))
    if not key:
        raise ValueError("the secret is empty")
    wanted = b"v1," + base64.b64encode(hmac.digest(key, signed, "sha256"))
    if not any(hmac.compare_digest(wanted, one.encode()) for one in named.get("webhook-signature", "").split()):
        raise BadSignature("webhook-signature does not match")
    return dict(decode(data.decode()))
