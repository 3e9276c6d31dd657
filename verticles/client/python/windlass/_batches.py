"""The calls that are merged."""
import asyncio
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from ._json import encode, new_id
from ._merger import Item, Merger, Route
from ._nodes import AsyncNodes, no_answer
from ._outcomes import Attempts, Problem
from ._requests import segment


@dataclass(frozen=True)
class Done:
    """The result of a transfer or a score; `replayed` says that its id was known."""

    id: str
    position: str | None
    replayed: bool


def _results(answer: Any, count: int) -> list[Any]:
    results = answer.get("results", []) if isinstance(answer, dict) else []
    return list(results) if len(results) == count else [no_answer()] * count


def _decision(result: Any) -> Any:
    if isinstance(result, Problem) or result["status"] == "SUCCEEDED":
        return result
    status = result["http_status"]
    is_passing = status in (202, 429, 503, 504)
    if "outcome" in result:
        outcome = result["outcome"]
    elif result["status"] == "PENDING" or status in (500, 504):
        outcome = "unknown"
    else:
        outcome = "rejected" if result["status"] == "REJECTED" and status < 500 and not is_passing else "not-executed"
    retry = "same-id" if is_passing else "new-id" if outcome == "rejected" else "never"
    return Problem(result.get("code", "pending"), status, outcome, retry, result)


def _decided(answer: Any, count: int) -> list[Any]:
    return [_decision(result) for result in _results(answer, count)]


def _acknowledged(answer: Any, count: int) -> list[Any]:
    """The answer has only counts, so it tells which receipts have expired only if none or all have."""
    counts = answer if isinstance(answer, dict) else {}
    outcome = "not-executed" if counts.get("counted") == 0 else "unknown"
    return [None if counts.get("expired") == 0 else Problem("receipt-expired", 200, outcome, "never")] * count


class Batches:
    def __init__(self, nodes: AsyncNodes) -> None:
        self._nodes = nodes
        self._mergers: dict[tuple[str, str | None], Merger] = {}
        # False once the node has refused an id, as it does with Kafka as its backend.
        self._has_message_ids = True

    async def transfer(self, transfer: Mapping[str, Any]) -> Done:
        route = Route("/v1/transfers/batch", "transfers", _decided)
        target = "/v1/transfers/dated-batch" if "value_date" in transfer or "force" in transfer else None
        return await self._decide(route, transfer, "transaction_id", "from_account", target)

    async def score(self, leaderboard: str, report: Mapping[str, Any]) -> Done:
        route = Route(f"/v1/leaderboards/{segment(leaderboard)}/scores/batch", "scores", _decided)
        return await self._decide(route, report, "event_id", "user")

    async def _decide(
        self, route: Route, members: Mapping[str, Any], field: str, key: str, target: str | None = None
    ) -> Done:
        id = new_id() if members.get(field) is None else members[field]
        attempts = Attempts("idempotent", self._nodes.deadline, id, members.get(field) is not None)
        item = Item(encode({**members, field: id}), attempts, str(members.get(key)), target)
        result = await self._add(route, item)
        return Done(id, result.get("position"), result.get("replayed", False))

    async def send(self, topic: str, message: Mapping[str, Any]) -> Any:
        id = message.get("message_id")
        key = None if message.get("key") is None else str(message["key"])
        attempts = Attempts("once" if id is None else "idempotent", self._nodes.deadline, id, id is not None)
        item = Item(encode(message), attempts, key)
        if id is None and self._has_message_ids:
            item.attempts = Attempts("idempotent", self._nodes.deadline, new_id())
            item.without_id, item.json = item.json, encode({**message, "message_id": item.attempts.id})
        route = Route(f"/v1/topics/{segment(topic)}/messages", "messages", _results, self._drop_refused_ids)
        return await self._add(route, item)

    def _drop_refused_ids(self, problem: Problem, items: Iterable[Item], batch: list[Item]) -> bool:
        index = re.fullmatch(r"/messages/(\d+)/message_id", problem.pointer)
        if not index or batch[int(index[1])].without_id is None:
            return False
        self._has_message_ids = False
        for item in items:
            if item.without_id is not None:
                item.json, item.without_id = item.without_id, None
                item.attempts.safety, item.attempts.id = "once", None
        return True

    async def ack(self, group: str, receipt: str) -> None:
        route = Route(f"/v1/groups/{segment(group)}/ack", "receipts", _acknowledged)
        await self._add(route, Item(encode(receipt), Attempts("idempotent", self._nodes.deadline)))

    def _add(self, route: Route, item: Item) -> "asyncio.Future[Any]":
        key = self._nodes.key()
        name = route.target, key
        if name not in self._mergers:
            self._mergers[name] = Merger(self._nodes, route, key, lambda: self._mergers.pop(name))
        self._nodes.has_written = True
        self._mergers[name].add(item)
        return item.result

    async def drain(self) -> None:
        while self._mergers:
            await asyncio.wait([merger.task for merger in self._mergers.values()])
