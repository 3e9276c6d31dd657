"""The two clients. A call returns its result, or raises Refused or Unknown."""
import asyncio
import builtins
import ssl
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator, Mapping, Sequence
from typing import Any, Literal, cast

from . import types
from ._batches import Batches, Done
from ._calls import AsyncCalls, Calls
from ._nodes import AsyncNodes, BlockingNodes, Key, Nodes
from ._outcomes import Refused
from ._requests import ROUTES, Call
from ._streams import follow
from ._worker import Terms, Worker, doubling

_LOCAL = "http://localhost:8080"


def _prepare(nodes: Nodes, name: str, parameters: dict[str, Any], body: Any, key: str | None) -> Call:
    nodes.has_written |= ROUTES[name]["id"] != "read"
    if nodes.has_written and "consistency" in parameters and parameters["consistency"] is None:
        parameters["consistency"] = "strong"
    return Call(name, parameters, body, key, nodes.deadline)


def _turn(page: Mapping[str, Any], query: dict[str, object]) -> bool:
    """Makes `query` that of the next page, if there is one. The messages of a partition go on at an offset."""
    if page.get("next_offset") not in (None, query.get("offset")):
        query.update(offset=page["next_offset"], time=None)
        return True
    query["cursor"] = page.get("next_cursor")
    return query["cursor"] is not None


class Windlass(Calls):
    """A blocking client of a node or a cluster, for any number of threads. Each route of the API is a method.

    `deadline` is the seconds in which a call must end, with all its attempts. `verify` can trust a private authority.
    """

    def __init__(
        self, url: str | Sequence[str] = _LOCAL, key: Key = None, *, deadline: float = 90,
        verify: ssl.SSLContext | bool = True,
    ) -> None:
        self._nodes = BlockingNodes(url, key, deadline, verify)

    def _call(self, name: str, parameters: dict[str, Any], body: Any, key: str | None) -> Any:
        call = _prepare(self._nodes, name, parameters, body, key)
        try:
            return self._nodes.call(call.request, call.attempts)
        except Refused as refused:
            if not call.drop_refused_id(refused):
                raise
        return self._nodes.call(call.request, call.attempts)

    def list(self, read: Callable[..., Mapping[str, Any]], rows: str, *path: object, **query: object) -> Iterator[Any]:
        """Gives the `rows` of all pages of a list: `list(client.get_accounts, "accounts", prefix="a")`."""
        while True:
            page = read(*path, **query)
            yield from page[rows]
            if not _turn(page, query):
                return

    def close(self) -> None:
        self._nodes.http.close()

    def __enter__(self) -> "Windlass":
        return self

    def __exit__(self, *error: object) -> None:
        self.close()


class AsyncWindlass(AsyncCalls):
    """The same for one event loop of asyncio. It also merges calls, runs workers and follows streams."""

    def __init__(
        self, url: str | Sequence[str] = _LOCAL, key: Key = None, *, deadline: float = 90,
        verify: ssl.SSLContext | bool = True,
    ) -> None:
        self._nodes = AsyncNodes(url, key, deadline, verify)
        self._batches = Batches(self._nodes)
        self._workers: builtins.list[Worker] = []

    async def _call(self, name: str, parameters: dict[str, Any], body: Any, key: str | None) -> Any:
        call = _prepare(self._nodes, name, parameters, body, key)
        try:
            return await self._nodes.call(call.request, call.attempts)
        except Refused as refused:
            if not call.drop_refused_id(refused):
                raise
        return await self._nodes.call(call.request, call.attempts)

    async def transfer(self, transfer: types.PostTransfersDatedBatchItem) -> Done:
        """Moves money. Concurrent calls are merged, and those of one payer keep their order."""
        return await self._batches.transfer(transfer)

    async def score(self, leaderboard: str, report: types.PostLeaderboardScoresRequest) -> Done:
        """Reports a score. Concurrent calls are merged, and those of one player keep their order."""
        return await self._batches.score(leaderboard, report)

    async def send(self, topic: str, message: types.Message) -> types.TopicMessagesResult:
        """Sends a message or a job. Concurrent calls are merged, and those of one key keep their order."""
        return cast(types.TopicMessagesResult, await self._batches.send(topic, message))

    async def ack(self, group: str, receipt: str) -> None:
        """Acknowledges a message that you have polled yourself. Concurrent calls are merged."""
        await self._batches.ack(group, receipt)

    def work(
        self, group: str, topics: Sequence[str], handler: Callable[[types.GroupPollMessage], Awaitable[object]], *,
        concurrency: int = 1, share: Literal["messages", "keys"] = "messages", visible_seconds: int = 30,
        back_off: Callable[[int], float] = doubling,
    ) -> Worker:
        """Starts a worker.

        `share="keys"` keeps the order of each key. The jobs of a dead worker come again after `visible_seconds`;
        running jobs are extended. `back_off` gives the seconds after a failed attempt, which is counted from 1.
        """
        names = [topics] if isinstance(topics, str) else topics
        terms = Terms(group, names, concurrency, share, visible_seconds, back_off)
        self._workers.append(Worker(self._nodes, self._batches, terms, handler))
        return self._workers[-1]

    def stream(self, name: str, parameters: Mapping[str, Any]) -> AsyncIterator[dict[str, Any]]:
        """Follows a stream, by its `operationId`: `stream("getEvents", {"from": cut})`.

        Events and topics resume where they were; the others begin again with their state.
        """
        return follow(self._nodes, name, dict(parameters))

    async def list(
        self, read: Callable[..., Awaitable[Mapping[str, Any]]], rows: str, *path: object, **query: object
    ) -> AsyncIterator[Any]:
        """Gives the `rows` of all pages of a list: `list(client.get_accounts, "accounts", prefix="a")`."""
        while True:
            page = await read(*path, **query)
            for row in page[rows]:
                yield row
            if not _turn(page, query):
                return

    async def close(self) -> None:
        """Stops its workers, and waits for the calls that are being merged."""
        await asyncio.gather(*(worker.stop() for worker in self._workers))
        await self._batches.drain()
        await self._nodes.http.aclose()

    async def __aenter__(self) -> "AsyncWindlass":
        return self

    async def __aexit__(self, *error: object) -> None:
        await self.close()
