"""Streams that resume."""
import asyncio
import contextlib
import logging
import random
from collections.abc import AsyncIterator
from typing import Any

import httpx

from ._json import decode
from ._nodes import AsyncNodes
from ._outcomes import Problem, Refused, back_off
from ._requests import Request, target_of

# A node writes to an idle stream every 25 seconds or more often.
_SILENCE_SECONDS = 60
_LOG = logging.getLogger("windlass")


async def _events(response: httpx.Response) -> AsyncIterator[dict[str, str]]:
    """The server-sent events of one connection, each by its fields."""
    rest = b""
    async for chunk in response.aiter_bytes():
        *blocks, rest = (rest + chunk).split(b"\n\n")
        for block in blocks:
            yield {name: value for name, _, value in (line.partition(": ") for line in block.decode().split("\n"))}


async def follow(nodes: AsyncNodes, name: str, parameters: dict[str, Any]) -> AsyncIterator[dict[str, Any]]:
    failures = 0
    while True:
        node, pause, problem = nodes.current, 0.0, None
        request = Request("GET", target_of(name, parameters), headers={"accept": "text/event-stream"})
        try:
            opened = await nodes.http.send(nodes.build(request, nodes.key(), _SILENCE_SECONDS), stream=True)
            async with contextlib.aclosing(opened) as response:
                if not response.is_success:
                    await response.aread()
                    problem = nodes.read(response, node)
                else:
                    async for event in _events(response):
                        if "id" in event:
                            parameters = {**parameters, "from": event["id"]}
                        if "retry" in event:
                            pause = int(event["retry"]) / 1000
                        else:
                            failures = 0
                        if "data" in event:
                            yield decode(event["data"])
        except (httpx.HTTPError, OSError) as error:
            _LOG.info("the stream %s is opened again after %r", name, error)
        if isinstance(problem, Problem) and problem.retry != "same-id" and problem.status < 500:
            raise Refused(problem)
        nodes.leave(node)
        await asyncio.sleep(max(pause, back_off(failures, random.random(), problem)))
        failures += 1
