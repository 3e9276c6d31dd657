"""Turns a call into a request, and gives it its id."""
import json
from dataclasses import dataclass, field
from importlib.resources import files
from typing import Any
from urllib.parse import quote, urlencode

from ._json import encode, new_id
from ._outcomes import Attempts, Refused

ROUTES: dict[str, dict[str, Any]] = json.loads((files(__package__) / "routes.json").read_text())


@dataclass
class Request:
    method: str
    target: str
    body: str | bytes | None = None
    headers: dict[str, str] = field(default_factory=dict)
    # The seconds for which the node may wait on purpose.
    wait: float = 0


def segment(name: object) -> str:
    """A name as a segment of a path. A URL cannot hold the empty one, or one that means a directory."""
    if name in (None, "", ".", ".."):
        raise ValueError(f"a path cannot have the name {name!r}")
    return quote(str(name), safe="")


def target_of(name: str, parameters: dict[str, Any]) -> str:
    path: str = ROUTES[name]["path"]
    query = {}
    for key, value in parameters.items():
        if "{" + key + "}" in path:
            # The group of a push is a path of its own: job/label/value.
            parts = str(value).split("/") if path.startswith("/metrics/job") else [value]
            path = path.replace("{" + key + "}", "/".join(map(segment, parts)))
        elif value is not None:
            query[key] = str(value).lower() if isinstance(value, bool) else value
    if "{" in path:
        raise TypeError(f"a parameter of {path} is missing")
    return f"{path}?{urlencode(query, doseq=True, quote_via=quote)}" if query else path


class Call:
    """One call of a route."""

    def __init__(self, name: str, parameters: dict[str, Any], body: Any, key: str | None, seconds: float) -> None:
        route = ROUTES[name]
        is_json = route.get("body") == "application/json" and not isinstance(body, (str, bytes, list))
        self._members = dict(body or {}) if is_json else {}
        self._generated: str | None = None
        wait = (self._members.get("wait_ms") or parameters.get("wait_ms") or 0) / 1000
        headers = {"content-type": route["body"]} if "body" in route else {}
        if route.get("isFree") and isinstance(body, (str, bytes)):
            headers["content-type"] = "text/plain"
        id, is_own = None, key is not None
        if route["id"] == "header":
            if key is not None and not (key.isascii() and key.isprintable()):
                raise ValueError("idempotency_key must be printable ASCII")
            id = headers["idempotency-key"] = new_id() if key is None else key
        elif route["id"] == "field":
            id = key if self._members.get(route["field"]) is None else self._members[route["field"]]
            is_own = id is not None
            if id is None:
                id, self._generated = new_id(), route["field"]
            self._members[route["field"]] = id
        is_read = route["id"] == "read"
        text = encode(self._members) if is_json else encode(body) if isinstance(body, list) else body
        self.request = Request(route["method"], target_of(name, parameters), text, headers, wait)
        self.attempts = Attempts("read" if is_read else "idempotent", seconds + wait, id, is_own)

    def drop_refused_id(self, refused: Refused) -> bool:
        """Kafka as the backend takes no ids. Returns whether the call goes on without its id."""
        if self._generated is None or refused.problem.pointer != "/" + self._generated:
            return False
        del self._members[self._generated]
        self.request.body = encode(self._members)
        self.attempts = Attempts("once", self.attempts.remaining)
        return True
