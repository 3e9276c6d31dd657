"""Sends the calls of one route and key in batches. Calls that come while a batch is under way go into the next."""
import asyncio
import contextlib
import math
import random
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any

from ._nodes import AsyncNodes
from ._outcomes import Attempts, Problem, Refused, Unknown, back_off
from ._requests import Request

# Within the limits of all batch routes.
_ITEMS_MAX = 1000
_BYTES_MAX = 400_000
# No route takes a larger body. A node closes the connection while it is sent, which would look like a lost answer.
_ITEM_MAX = (4 << 20) - len('{"messages":[]}')
_TOO_LARGE = Problem("body-too-large", outcome="not-executed", retry="never")
_TOO_LATE = Problem("deadline-exceeded", outcome="not-executed", retry="later")
_UNANSWERED = Problem("deadline-exceeded", retry="never")
# No item is the cause of these.
_OF_THE_ROUTE = ("unauthenticated", "topic-not-found", "leaderboard-not-found")


@dataclass(eq=False)
class Item:
    json: str
    attempts: Attempts
    # Items with the same key keep their order.
    key: str | None = None
    # The route that a batch with this item needs in place of the usual one.
    target: str | None = None
    # Its JSON without the id that this library has given it.
    without_id: str | None = None
    not_before: float = 0
    # The size of the largest batch that it may begin.
    batch_max: int = _ITEMS_MAX
    is_under_way: bool = False
    result: "asyncio.Future[Any]" = field(default_factory=lambda: asyncio.get_running_loop().create_future())


@dataclass
class Route:
    target: str
    # The member of the request that has the items.
    member: str
    # A result or a Problem for each of so many items, from the answer to their batch.
    replies: Callable[[Any, int], list[Any]]
    # May change the items after a refusal of the whole batch, and then returns True to send them again.
    amend: Callable[[Problem, Iterable[Item], list[Item]], bool] | None = None


class Merger:
    def __init__(self, nodes: AsyncNodes, route: Route, key: str | None, on_idle: Callable[[], object]) -> None:
        self._nodes, self._route, self._key, self._on_idle = nodes, route, key, on_idle
        self._waiting: dict[Item, None] = {}
        self._added = asyncio.Event()
        self.task = asyncio.create_task(self._run())

    def add(self, item: Item) -> None:
        self._waiting[item] = None
        deadline = asyncio.get_running_loop().call_later(
            item.attempts.remaining, lambda: self._settle(item, _UNANSWERED if item.is_under_way else _TOO_LATE, 0))
        item.result.add_done_callback(lambda _: deadline.cancel())
        # A call that is cancelled is not sent again.
        item.result.add_done_callback(lambda _: self._waiting.pop(item, None))
        if len(item.json) > _ITEM_MAX:
            self._settle(item, _TOO_LARGE, 0)
        self._added.set()

    async def _run(self) -> None:
        try:
            while self._waiting:
                self._added.clear()
                batch, wake_at = self._choose()
                if batch:
                    await self._send(batch)
                    await asyncio.sleep(0)
                elif self._waiting:
                    with contextlib.suppress(TimeoutError):
                        await asyncio.wait_for(self._added.wait(), wake_at - time.monotonic())
        finally:
            self._on_idle()
            for item in self._waiting:
                if not item.result.done():
                    item.result.set_exception(Unknown(Problem("no-answer"), item.attempts.id))

    def _choose(self) -> tuple[list[Item], float]:
        """An item that waits for its retry holds back the later ones of its key, and no others."""
        batch: list[Item] = []
        held = set()
        now, size, wake_at = time.monotonic(), 0, math.inf
        for item in self._waiting:
            if item.not_before > now:
                held.add(item.key)
                wake_at = min(wake_at, item.not_before)
            elif item.key is None or item.key not in held:
                size += len(item.json)
                if batch and (len(batch) >= batch[0].batch_max or size > _BYTES_MAX):
                    break
                batch.append(item)
        return batch, wake_at

    async def _send(self, batch: list[Item]) -> None:
        route = self._route
        body = f'{{"{route.member}":[{",".join(item.json for item in batch)}]}}'
        remaining = max(item.attempts.remaining for item in batch)
        target = next((item.target for item in batch if item.target), route.target)
        for item in batch:
            item.is_under_way = True
        reply = await self._nodes.attempt(Request("POST", target, body), self._key, remaining)
        for item in batch:
            item.is_under_way = False
        jitter = random.random()
        if not isinstance(reply, Problem):
            for item, own in zip(batch, route.replies(reply, len(batch))):
                self._settle(item, own, jitter)
        elif route.amend and route.amend(reply, self._waiting, batch):
            return
        elif batch[1:] and reply.outcome != "unknown" and reply.retry != "same-id" and reply.code not in _OF_THE_ROUTE:
            # One item may be the cause, so the halves go on their own.
            for item in batch:
                item.batch_max = (len(batch) + 1) // 2
        else:
            for item in batch:
                self._settle(item, reply, jitter)
            # New calls would meet the same trouble.
            if any(item in self._waiting for item in batch):
                await asyncio.sleep(back_off(0, jitter, reply))

    def _settle(self, item: Item, reply: Any, jitter: float) -> None:
        if item.result.done():
            return
        try:
            if isinstance(reply, Problem):
                item.not_before = time.monotonic() + item.attempts.after(reply, jitter)
                return
            item.result.set_result(reply)
        except (Refused, Unknown) as error:
            item.result.set_exception(error)
        del self._waiting[item]
