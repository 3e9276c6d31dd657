"""python3 stories.py STORY DIRECTORY URL...: the stories of LibrariesIT. stories.mts tells the same."""
import asyncio
import os
import sys
import threading
from collections.abc import Awaitable, Callable, Iterable
from contextvars import ContextVar
from decimal import Decimal
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

from windlass import AsyncWindlass, BadSignature, Job, Refused, Unknown, Windlass, verify_webhook

STORY, DIRECTORY, *URLS = sys.argv[1:]
KEY = os.environ.get("WINDLASS_KEY")
windlass = AsyncWindlass(URLS, KEY)


def money(payer: str, receiver: str, amount: str, **more: str | None) -> Any:
    return {"from_account": payer, "to_account": receiver, "amount": amount, "currency": "USD", **more}


def same(got: object, wanted: object) -> None:
    assert got == wanted, f"{got} is not {wanted}"


async def outcomes(calls: Iterable[Awaitable[object]]) -> list[str]:
    async def outcome(call: Awaitable[object]) -> str:
        try:
            await call
            return "done"
        except Refused as refused:
            return refused.code
        except Unknown:
            return "unknown"
    return list(await asyncio.gather(*map(outcome, calls)))


async def until(holds: Callable[[], object]) -> None:
    while not holds():
        await asyncio.sleep(0.01)


def open_accounts(*accounts: str) -> None:
    with Windlass(URLS, KEY) as blocking:
        blocking.put_account("bank", {"currency": "USD", "kind": "external"})
        for account in accounts:
            blocking.put_account(account, {"currency": "USD"})
        same({one["account_id"] for one in blocking.list(blocking.get_accounts, "accounts", limit=1)},
             {"bank", *accounts})


async def pay(payer: str) -> None:
    """Each payer gets 4.00. In their order, its payments are done, refused, done and done."""
    await windlass.transfer(money("bank", payer, "4.00"))
    same(await outcomes(windlass.transfer(money(payer, "shop", amount)) for amount in ("2.00", "3.00", "1.00")),
         ["done", "insufficient-funds", "done"])
    await windlass.post_transfers(money(payer, "shop", "1.00"))


async def trouble() -> None:
    """Goes on until the file "stop" exists, while the test makes trouble."""
    payers = [f"payer-{index}" for index in range(4)]
    open_accounts("shop", *payers)
    await windlass.post_leaderboards({"id": "race"})
    await windlass.put_topic("jobs", {"partitions": 3, "max_deliveries": 99})
    following = dict.fromkeys(payers, 0)
    received = []

    async def handle(job: Job) -> None:
        if job["value"] == "1" and job["delivery"] == 1:
            raise RuntimeError("once")
        if job["value"] == str(following[str(job["key"])]):
            following[str(job["key"])] += 1

    async def follow() -> None:
        async for event in windlass.stream("getEvents", {"account_id": "shop", "types": "transfer.succeeded"}):
            received.append(event)

    worker = windlass.work("g", ["jobs"], handle, concurrency=8, share="keys", visible_seconds=3, back_off=lambda _: 0)
    stream = asyncio.create_task(follow())
    rounds = 0
    while not os.path.exists(DIRECTORY + "/stop"):
        await asyncio.gather(
            *map(pay, payers),
            *(windlass.score("race", {"user": "ann", "delta": 1}) for _ in payers),
            *(windlass.send("jobs", {"key": key, "value": 2 * rounds + index}) for key in payers for index in (0, 1)))
        same((await windlass.get_account_balance("payer-0"))["posted"], "0.00")
        rounds += 1
        same((await windlass.get_account_balance("shop"))["posted"], f"{16 * rounds}.00")
    await until(lambda: len(received) >= 12 * rounds and set(following.values()) == {2 * rounds})
    stream.cancel()
    await worker.stop()
    same(len(received), 12 * rounds)
    print(rounds)


async def merging() -> None:
    open_accounts("ann")
    good = money("bank", "ann", "1.00", transaction_id="first")
    same(await outcomes(map(windlass.transfer, [
        good,
        money("bank", "ann", "1.234"),
        {**good, "amount": "2.00"},
        money("bank", "ann", "1.00", value_date="2020-01-02"),
        money("ann", "bank", "9.00"),
    ])), ["done", "amount-scale", "idempotency-mismatch", "done", "insufficient-funds"])
    assert (await windlass.transfer(good)).replayed
    for _ in range(2):
        await windlass.post_transfers(money("bank", "ann", "0.01", transaction_id=None), idempotency_key="once")
    await asyncio.gather(*(windlass.transfer(money("bank", "ann", "0.01")) for _ in range(2499)))
    same(len([row async for row in windlass.list(windlass.get_account_statement, "rows", "ann")]), 2503)

    await windlass.put_seller("new", {"name": "New", "currency": "USD"})
    payout = windlass.post_payouts({"payout_id": "own", "seller_id": "new", "amount": "5.00"})
    same(await outcomes([payout]), ["insufficient-balance"])

    await windlass.put_topic("t", {})
    messages: list[Any] = [{"value": "a"}, {"partition": 9}, {"value": "x" * 9_000_000}, {"value": "b"}]
    same(await outcomes(windlass.send("t", message) for message in messages),
         ["done", "partition-not-found", "body-too-large", "done"])
    polled = (await windlass.post_group_poll("g", {"member": "m", "topics": ["t"]}))["messages"]
    same([job["value"] for job in polled], ["a", "b"])
    same(await outcomes(windlass.ack("g", one) for one in (polled[0]["receipt"], "gone")), ["unknown", "unknown"])
    same(await outcomes([windlass.ack("g", "gone")]), ["receipt-expired"])


async def keys() -> None:
    """Each call has the key of its own task."""
    current: ContextVar[str] = ContextVar("key")

    async def tenant(shared: AsyncWindlass, number: int) -> str:
        terms: Any = {"name": "k", "grants": ["read", "write", "operate"], "tenant": number}
        current.set((await windlass.post_keys(terms))["key"])
        await shared.put_account("bank", {"currency": "USD", "kind": "external"})
        await shared.put_account("ann", {"currency": "USD"})
        await together.wait()
        await shared.transfer(money("bank", "ann", f"{number}.00"))
        return (await shared.get_account_balance("ann"))["posted"]

    together = asyncio.Barrier(2)
    async with AsyncWindlass(URLS, current.get) as shared:
        same(list(await asyncio.gather(tenant(shared, 1), tenant(shared, 2))), ["1.00", "2.00"])


async def bodies() -> None:
    await windlass.put_alert_rule("r", "groups: [{name: g, rules: [{alert: A, expr: up == 0}]}]")
    await windlass.post_api_v2_alerts([{"labels": {"alertname": "B"}}])
    await windlass.put_metrics_job("backup/instance/db", "bytes 4\n")
    assert "'instance': 'db'" in str(await windlass.get_pushes())
    await windlass.put_topic("pages", {"retention_bytes": None})
    await asyncio.gather(*(windlass.send("pages", {"value": value}) for value in range(5)))
    pages = windlass.list(windlass.get_topic_partition_messages, "messages", "pages", 0, offset=1, limit=2)
    same([message["value"] async for message in pages], ["1", "2", "3", "4"])


async def numbers() -> None:
    await windlass.post_leaderboards({"id": "big"})
    await windlass.post_leaderboards({"id": "fine", "decimals": 9})
    await windlass.score("big", {"user": "a/b ü", "score": 9007199254740993})
    await windlass.score("fine", {"user": "ann", "score": Decimal("1234567890.123456789")})
    same((await windlass.get_leaderboard_user("big", "a/b ü"))["score"], 9007199254740993)
    same((await windlass.get_leaderboard_user("fine", "ann"))["score"], Decimal("1234567890.123456789"))
    same([one["id"] for one in (await windlass.get_leaderboards(search="fin"))["leaderboards"]], ["fine"])


async def working() -> None:
    await windlass.put_topic("slow", {"max_deliveries": 2})
    await asyncio.gather(*(windlass.send("slow", {"value": value}) for value in ("long", "bad")))
    seen = []

    async def handle(job: Job) -> None:
        seen.append(f"{job['value']} {job['delivery']}")
        if job["value"] == "bad":
            raise RuntimeError("no paper")
        await asyncio.sleep(7)

    worker = windlass.work("w", ["slow"], handle, concurrency=3, visible_seconds=3)
    await until(lambda: len(seen) >= 3)
    await worker.stop()
    same(seen, ["long 1", "bad 1", "bad 2"])
    assert "no paper" in (await windlass.get_topic_dead_letters("slow"))["messages"][0]["reason"]
    group = await windlass.get_group("w")
    same([group["members"], [one["lag"] for one in group["partitions"]]], [[], [0]])

    async def stop_own_worker(job: Job) -> None:
        await worker.stop()
        seen.append(f"{job['value']} after the stop")

    await windlass.send("slow", {"value": "last"})
    worker = windlass.work("w", ["slow"], stop_own_worker)
    await until(lambda: "last after the stop" in seen)
    await worker.stop()
    group = await windlass.get_group("w")
    same([group["members"], [one["lag"] for one in group["partitions"]]], [[], [0]])


async def webhooks() -> None:
    requests: list[tuple[dict[str, str], bytes]] = []

    class Receiver(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            requests.append((dict(self.headers), self.rfile.read(int(self.headers["content-length"]))))
            self.send_response(204)
            self.end_headers()

    server = HTTPServer(("127.0.0.1", 0), Receiver)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    target = f"http://127.0.0.1:{server.server_port}/"
    secret = (await windlass.put_webhook("w", {"url": target, "events": ["shop.opened"]}))["secret"]
    await windlass.post_webhooks_announcements({"event": "shop.opened", "data": {"shop": "Zoë"}})
    await until(lambda: requests)
    headers, body = requests[0]
    same(verify_webhook(secret, headers, body)["data"], {"shop": "Zoë"})
    for forged in (headers, body + b" "), ({**headers, "webhook-timestamp": "1"}, body):
        try:
            verify_webhook(secret, *forged)
        except BadSignature:
            continue
        raise AssertionError(forged)


async def doubt() -> None:
    """The gateway loses the first answer to each request, and refuses the second."""
    calls = [windlass.transfer(money("a", "b", "1.00")), windlass.post_holds(money("a", "b", "1.00"))]
    same(await outcomes(calls), ["unknown", "unknown"])
    same(await outcomes([windlass.get_account("a")]), ["forbidden"])
    for _ in range(2):
        same(await outcomes([windlass.transfer(money("a", "b", "2.00", transaction_id="own"))]), ["unknown"])


async def kafka() -> None:
    """The gateway loses the answer to the message "lost"."""
    await windlass.put_topic("t", {})
    same(await outcomes([windlass.send("t", {"value": "a"}), windlass.send("t", {"message_id": "own"})]),
         ["done", "invalid-field"])
    same(await outcomes([windlass.send("t", {"value": "lost"})]), ["unknown"])
    await windlass.post_topic_messages("t", {"messages": [{"value": "b"}]})
    page = await windlass.get_topic_partition_messages("t", 0, offset="earliest")
    same([message["value"] for message in page["messages"]], ["a", "lost", "b"])


async def main() -> None:
    async with windlass:
        await globals()[STORY]()

asyncio.run(main())
