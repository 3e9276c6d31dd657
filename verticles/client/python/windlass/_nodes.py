"""Sends requests to one node until it fails, and then to the next."""
import asyncio
import random
import re
import ssl
import threading
import time
from collections.abc import Callable, Sequence
from typing import Any

import httpx

from ._json import decode
from ._outcomes import Attempts, Problem
from ._requests import Request

# An API key or a user's token. A function is asked before each request, so it can renew a token.
Key = str | Callable[[], str] | None

# A node answers within 10 seconds, if only to say that it knows no outcome.
_ANSWER_SECONDS = 15
# So many fit the header. The oldest are those of partitions that were split, or were applied long ago.
_POSITIONS_MAX = 128
_LIMITS = httpx.Limits(max_connections=None, max_keepalive_connections=100)


def no_answer(error: BaseException | None = None) -> Problem:
    return Problem("no-answer", members={"detail": repr(error)} if error else {})


class Nodes:
    def __init__(self, url: str | Sequence[str], key: Key, deadline: float) -> None:
        self._urls = [one.rstrip("/") for one in ([url] if isinstance(url, str) else url)]
        if not self._urls or not all(re.match("https?://", one) for one in self._urls):
            raise ValueError("url must name a node, such as http://localhost:8080")
        self._key, self.deadline = key, deadline
        self._positions: dict[str, int] = {}
        self._lock = threading.Lock()
        self.current = random.randrange(len(self._urls))

    def build(self, request: Request, seconds: float) -> httpx.Request:
        headers = {"accept": "application/json", **request.headers}
        if request.body is not None:
            headers.setdefault("content-type", "application/json")
        if self._key:
            headers["authorization"] = "Bearer " + (self._key if isinstance(self._key, str) else self._key()).strip()
        with self._lock:
            if request.is_read and self._positions:
                headers["windlass-position"] = ",".join(f"{one}:{at}" for one, at in self._positions.items())
        url = self._urls[self.current] + request.target
        timeout = {"timeout": httpx.Timeout(seconds).as_dict()}
        return httpx.Request(request.method, url, headers=headers, content=request.body, extensions=timeout)

    def leave(self, node: int) -> None:
        """Turns to the next node, unless another call has done so since `node` failed."""
        if node == self.current:
            self.current = (node + 1) % len(self._urls)

    def read(self, response: httpx.Response, node: int) -> Any:
        """Returns the answer, or a Problem."""
        status, text = response.status_code, response.text
        is_json = re.search("json($|;)", response.headers.get("content-type", ""))
        value = decode(text) if text and is_json else text or None
        body = value if isinstance(value, dict) else {}
        for partition, sequence in re.findall(r"(\d+):(\d+)", response.headers.get("windlass-position", "")):
            self._remember(partition, int(sequence))
        # A reservation that waits for its guest is done as a call.
        if status == 202 and body.get("status") == "PENDING" and not body.get("checkout_url"):
            return Problem("pending")
        if response.is_success:
            return value
        if status >= 500:
            self.leave(node)
        header = response.headers.get("retry-after", "")
        pause = int(header) if header.isdigit() else 0
        if "outcome" in body and "retry" in body:
            return Problem(body["code"], status, body["outcome"], body["retry"], body, pause)
        # This is the answer of a proxy, or one in the form of Prometheus.
        outcome = "unknown" if status >= 500 or status == 408 else "not-executed"
        retry = "same-id" if outcome == "unknown" or status == 429 else "never"
        detail = {"detail": body.get("error", text[:200])}
        return Problem(body.get("errorType", f"http-{status}"), status, outcome, retry, detail, pause)

    def _remember(self, partition: str, sequence: int) -> None:
        with self._lock:
            if sequence > self._positions.get(partition, 0):
                self._positions.pop(partition, None)
                self._positions[partition] = sequence
            if len(self._positions) > _POSITIONS_MAX:
                del self._positions[next(iter(self._positions))]


def _patience(request: Request, remaining: float) -> float:
    return max(0.001, min(_ANSWER_SECONDS + request.wait, remaining))


class BlockingNodes(Nodes):
    def __init__(self, url: str | Sequence[str], key: Key, deadline: float, verify: ssl.SSLContext | bool) -> None:
        super().__init__(url, key, deadline)
        self.http = httpx.Client(verify=verify, limits=_LIMITS)

    def call(self, request: Request, attempts: Attempts) -> Any:
        while True:
            node = self.current
            built = self.build(request, _patience(request, attempts.remaining))
            try:
                reply = self.read(self.http.send(built), node)
            except (httpx.HTTPError, OSError, ValueError) as error:
                self.leave(node)
                reply = no_answer(error)
            if not isinstance(reply, Problem):
                return reply
            time.sleep(attempts.after(reply, random.random()))


class AsyncNodes(Nodes):
    def __init__(self, url: str | Sequence[str], key: Key, deadline: float, verify: ssl.SSLContext | bool) -> None:
        super().__init__(url, key, deadline)
        self.http = httpx.AsyncClient(verify=verify, limits=_LIMITS)

    async def call(self, request: Request, attempts: Attempts) -> Any:
        while isinstance(reply := await self.attempt(request, attempts.remaining), Problem):
            await asyncio.sleep(attempts.after(reply, random.random()))
        return reply

    async def attempt(self, request: Request, remaining: float) -> Any:
        """Returns the answer, or a Problem."""
        node = self.current
        try:
            return self.read(await self.http.send(self.build(request, _patience(request, remaining))), node)
        except Exception as error:
            self.leave(node)
            return no_answer(error)
