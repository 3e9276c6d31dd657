"""Sends requests to one node until it fails, and then to the next."""
import asyncio
import random
import re
import ssl
import time
from collections.abc import Callable, Sequence
from typing import Any

import httpx

from ._json import decode
from ._outcomes import Attempts, Problem
from ._requests import Request

# An API key or a user's token. A function is asked at each call, so it can renew a token.
Key = str | Callable[[], str] | None

# A node answers within 10 seconds, if only to say that it knows no outcome.
_ANSWER_SECONDS = 15
_LIMITS = httpx.Limits(max_connections=None, max_keepalive_connections=100)


def no_answer(error: BaseException | None = None) -> Problem:
    return Problem("no-answer", members={"detail": repr(error)} if error else {})


class Nodes:
    def __init__(self, url: str | Sequence[str], key: Key, deadline: float) -> None:
        self._urls = [one.rstrip("/") for one in ([url] if isinstance(url, str) else url)]
        if not self._urls or not all(re.match("https?://", one) for one in self._urls):
            raise ValueError("url must name a node, such as http://localhost:8080")
        self._key, self.deadline = key, deadline
        # From then on its reads are strong. A position would not do: that of a transfer omits the receiver's partition.
        self.has_written = False
        self.current = random.randrange(len(self._urls))

    def key(self) -> str | None:
        return self._key() if callable(self._key) else self._key

    def build(self, request: Request, key: str | None, seconds: float) -> httpx.Request:
        headers = {"accept": "application/json", **request.headers}
        if request.body is not None:
            headers.setdefault("content-type", "application/json")
        if key:
            headers["authorization"] = "Bearer " + key.strip()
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


def _patience(request: Request, remaining: float) -> float:
    return max(0.001, min(_ANSWER_SECONDS + request.wait, remaining))


class BlockingNodes(Nodes):
    def __init__(self, url: str | Sequence[str], key: Key, deadline: float, verify: ssl.SSLContext | bool) -> None:
        super().__init__(url, key, deadline)
        self.http = httpx.Client(verify=verify, limits=_LIMITS)

    def call(self, request: Request, attempts: Attempts) -> Any:
        key = self.key()
        while True:
            node = self.current
            built = self.build(request, key, _patience(request, attempts.remaining))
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
        key = self.key()
        while isinstance(reply := await self.attempt(request, key, attempts.remaining), Problem):
            await asyncio.sleep(attempts.after(reply, random.random()))
        return reply

    async def attempt(self, request: Request, key: str | None, remaining: float) -> Any:
        """Returns the answer, or a Problem."""
        node = self.current
        try:
            return self.read(await self.http.send(self.build(request, key, _patience(request, remaining))), node)
        except Exception as error:
            self.leave(node)
            return no_answer(error)
