"""A worker of the queue."""
import asyncio
import logging
import math
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Any, Literal

from ._batches import Batches
from ._json import encode, new_id
from ._nodes import AsyncNodes
from ._outcomes import Attempts, Refused, Unknown
from ._requests import Request, segment
from .types import GroupPollMessage as Job

_WAIT_SECONDS = 20
_RECEIPTS_MAX = 1000
_DELAY_SECONDS_MAX = 43_200
_LOG = logging.getLogger("windlass")


def doubling(attempt: int) -> float:
    """Doubles from a second to an hour."""
    return min(3600, 1 << (attempt - 1))


@dataclass(frozen=True)
class Terms:
    group: str
    topics: Sequence[str]
    concurrency: int
    share: Literal["messages", "keys"]
    visible_seconds: int
    back_off: Callable[[int], float]


class Worker:
    """Runs a handler for each job, at least once. A job is done if its handler returns, and comes again if it raises.

    Failures go to the logger "windlass", and the worker goes on.
    """

    def __init__(
        self, nodes: AsyncNodes, batches: Batches, terms: Terms, handler: Callable[[Job], Awaitable[object]]
    ) -> None:
        if terms.concurrency < 1:
            raise ValueError("concurrency must be above 0")
        self._nodes, self._batches, self._terms, self._handler = nodes, batches, terms, handler
        self._target = f"/v1/groups/{segment(terms.group)}/"
        self._member = new_id()
        self._held: set[str] = set()
        self._handling: set[asyncio.Task[Any] | None] = set()
        self._freed = asyncio.Event()
        self._stopping: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._task = asyncio.create_task(self._run())

    async def stop(self) -> None:
        """Takes no further job, waits for those that run, and leaves the group. In a handler, it does not wait."""
        if not self._stopping.done():
            self._stopping.set_result(None)
        if asyncio.current_task() not in self._handling:
            await asyncio.shield(self._task)

    async def _run(self) -> None:
        async with asyncio.TaskGroup() as tasks:
            extending = tasks.create_task(self._extend())
            while not self._stopping.done():
                poll = tasks.create_task(self._poll())
                either: list[asyncio.Future[Any]] = [poll, self._stopping]
                await asyncio.wait(either, return_when=asyncio.FIRST_COMPLETED)
                if poll.cancel():
                    break
                jobs = poll.result()
                self._held.update(job["receipt"] for job in jobs)
                # This attempt shows whether the job crashes its worker, so no other may run beside it.
                is_alone = any(job.get("alone") for job in jobs)
                if is_alone:
                    await self._until_held(len(jobs))
                for job in jobs:
                    tasks.create_task(self._work(job))
                await self._until_held(0 if is_alone else self._terms.concurrency - 1)
            await self._until_held(0)
            extending.cancel()
            # The node knows no member whose first poll has not arrived.
            await self._tell("leave", {"member": self._member}, 5, ignored="member-unknown")

    async def _until_held(self, count: int) -> None:
        while len(self._held) > count:
            self._freed.clear()
            await self._freed.wait()

    async def _poll(self) -> list[Job]:
        terms = self._terms
        poll = {
            "member": self._member,
            "topics": list(terms.topics),
            "share": terms.share,
            "limit": min(_RECEIPTS_MAX, terms.concurrency - len(self._held)),
            "wait_ms": 1000 * _WAIT_SECONDS,
            "visible_seconds": terms.visible_seconds,
        }
        request = Request("POST", self._target + "poll", encode(poll), wait=_WAIT_SECONDS)
        try:
            answer = await self._nodes.call(request, Attempts("read", self._nodes.deadline + _WAIT_SECONDS))
            return list(answer["messages"])
        except Exception as error:
            _LOG.error("the group %s gets no jobs: %s", terms.group, error)
            await asyncio.sleep(1)
            return []

    async def _work(self, job: Job) -> None:
        self._handling.add(asyncio.current_task())
        try:
            try:
                await self._handler(job)
            except (Exception, asyncio.CancelledError) as error:
                # A handler may await something that was cancelled, although the worker goes on.
                if self._task.cancelling():
                    raise
                _LOG.exception("attempt %d of the job %s has failed", job["delivery"], job["receipt"])
                delay = min(_DELAY_SECONDS_MAX, math.ceil(self._terms.back_off(job["delivery"])))
                nack = {"receipts": [job["receipt"]], "reason": repr(error)[:200], "delay_seconds": delay}
                await self._tell("nack", nack, self._nodes.deadline)
            else:
                await self._batches.ack(self._terms.group, job["receipt"])
        except Exception as error:
            _LOG.error("the job %s may come again: %s", job["receipt"], error)
        finally:
            self._handling.discard(asyncio.current_task())
            self._held.discard(job["receipt"])
            self._freed.set()

    async def _extend(self) -> None:
        seconds = self._terms.visible_seconds
        async with asyncio.TaskGroup() as tasks:
            while True:
                await asyncio.sleep(max(1, seconds) / 3)
                held = list(self._held)
                for first in range(0, len(held), _RECEIPTS_MAX):
                    body = {"receipts": held[first:first + _RECEIPTS_MAX], "visible_seconds": seconds}
                    tasks.create_task(self._tell("extend", body, seconds))

    async def _tell(self, action: str, body: object, seconds: float, ignored: str = "") -> None:
        """These calls need no id, since a receipt counts once."""
        try:
            await self._nodes.call(Request("POST", self._target + action, encode(body)), Attempts("read", seconds))
        except (Refused, Unknown) as error:
            if error.problem.code != ignored:
                _LOG.error("%s has failed in the group %s: %s", action, self._terms.group, error)
