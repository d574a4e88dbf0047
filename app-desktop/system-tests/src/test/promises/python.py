"""The promises as the unmodified Python SDK sees them. Started by promises.mjs, with the Python that has the SDK."""

import asyncio
import base64
import contextlib
import itertools
import json
import logging
import os
import re
import sys
import tempfile
import threading
import time
import urllib.request
import warnings

# Everything that the libraries print themselves stays out of the results.
RESULTS, sys.stdout = sys.stdout, sys.stderr
warnings.filterwarnings("ignore")
logging.disable(logging.CRITICAL)
import nats
from memphis import Headers, Memphis
from memphis.types import Retention, Storage

with open(os.environ["READY"], encoding="utf-8") as ready_line:
    READY = json.load(ready_line)
NODES = len(READY["nodes"])
RUN = os.environ["RUN"]
LIMIT = 240
# Shared by all promises, so that a retry does not find the stations of its first attempt.
NAME_NUMBERS = itertools.count(1)
PROMISES = []


def promise(*numbers):
    """Registers the test of a promise, or of several that say the same."""

    def register(test):
        PROMISES.append((numbers, test))
        return test

    return register


def say(row):
    RESULTS.write(json.dumps(row) + "\n")
    RESULTS.flush()


def eq(seen, right, what="seen"):
    if seen != right:
        raise AssertionError(f"{what}: {seen!r}, right is {right!r}")


def yes(holds, what):
    if not holds:
        raise AssertionError(what)


async def wrong(call):
    """The text of what went wrong, or "" where nothing did."""
    try:
        await call
        return ""
    except Exception as error:  # pylint: disable=broad-except
        return str(error) or type(error).__name__


async def until(look, seconds=60):
    """Waits until `look` gives something true; its last value. Generous, because a machine may be slow."""
    end = time.monotonic() + seconds
    while True:
        value = await look()
        if value or time.monotonic() > end:
            return value
        await asyncio.sleep(0.1)


async def is_now(look, right):
    return await look() == right


class Http:
    """The management API."""

    token = None

    @classmethod
    async def ask(cls, method, path, body=None):
        return await asyncio.to_thread(cls.send, method, path, body)

    @classmethod
    def send(cls, method, path, body):
        if cls.token is None and not path.endswith("/login"):
            cls.token = cls.send("POST", "/api/usermgmt/login", {"username": "root", "password": "memphis"})["jwt"]
        headers = {"content-type": "application/json"}
        if cls.token:
            headers["authorization"] = f"Bearer {cls.token}"
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(READY["api"] + path, method=method, data=data, headers=headers)
        with urllib.request.urlopen(request, timeout=30) as answer:
            text = answer.read()
        return json.loads(text) if text else None


class Cluster:
    """What happened to the whole cluster so far, and who waits for what is to come."""

    happened = set()
    waiters = []
    open = set()
    queue = []
    retries = []  # promises to run again, each alone

    @classmethod
    def tell_calm(cls):
        if not cls.queue and not cls.retries and not any(tools.busy for tools in cls.open):
            say({"waits": [{"name": name, "node": node} for name, _, _, node in cls.waiters], "heard": len(cls.happened)})

    @classmethod
    def happen(cls, name):
        cls.happened.add(name)
        for waiter in [one for one in cls.waiters if one[0] == name]:
            cls.waiters.remove(waiter)
            waiter[1].busy = True
            waiter[2].set_result(None)
        cls.tell_calm()


class Tools:
    """What one test works with; everything that it opened is closed at its end."""

    def __init__(self, number):
        self.prefix = f"python.{number.replace(' ', '-')}"
        self.opened = []
        self.plain = None
        self.busy = True
        self.saw_event = False

    def name(self, word=""):
        return f"{self.prefix}.{word}{next(NAME_NUMBERS)}.{RUN}"

    async def sdk(self, **more):
        port = int(READY["nodes"][0]["client"].split(":")[-1])
        options = {"host": "127.0.0.1", "port": port, "username": "root", "password": "memphis", "timeout_ms": 15000}
        # A broker waits two seconds for the login, and on a slow machine this process is not that quick: it tries again.
        end = time.monotonic() + 60
        while True:
            memphis = Memphis()
            self.opened.append(memphis.close)
            try:
                await memphis.connect(**{**options, **more})
                return memphis
            except Exception as error:
                if "authentication timeout" not in str(error).lower() or time.monotonic() > end:
                    raise

    async def ask(self, subject, body=None):
        """A request with a JSON body through a plain connection; the answer as text."""
        if self.plain is None:
            servers = [node["client"] for node in READY["nodes"]]
            self.plain = await nats.connect(servers, dont_randomize=True, user="root", password="memphis", max_reconnect_attempts=-1)
            self.opened.append(self.plain.close)
        answer = await self.plain.request(subject, json.dumps(body or {}).encode(), timeout=20)
        return answer.data.decode()

    async def stream(self, station, partition=1):
        return json.loads(await self.ask(f"$JS.API.STREAM.INFO.{station.replace('.', '#')}${partition}"))

    async def stored(self, station, partition=1, sequence=1):
        answer = await self.ask(f"$JS.API.STREAM.MSG.GET.{station.replace('.', '#')}${partition}", {"seq": sequence})
        return json.loads(answer)["message"]

    async def group(self, station, group):
        return json.loads(await self.ask(f"$JS.API.CONSUMER.INFO.{station.replace('.', '#')}$1.{group}"))

    async def letters(self, station):
        return (await Http.ask("GET", f"/api/console/deadletters?station={station}"))["deadLetters"]

    async def letters_of(self, station, count):
        async def enough():
            return len(await self.letters(station)) >= count

        await until(enough)
        rows = await self.letters(station)
        eq(len(rows), count, "dead letters")
        return rows

    async def leader_of(self, station):
        """The node that leads the station's first partition."""

        async def leader():
            stations = json.loads(await self.ask("$SM.API.STATIONS"))["stations"]
            group = next((row["partitions"][0]["group"] for row in stations if row["name"] == station), None)
            groups = json.loads(await self.ask("$SM.API.CLUSTER"))["groups"]
            return next((row.get("leader") for row in groups if row["id"] == group), None)

        return await until(leader)

    def file(self, content, ending):
        with tempfile.NamedTemporaryFile("w", suffix=ending, delete=False, encoding="utf-8") as file:
            file.write(content)

        async def remove():
            os.unlink(file.name)

        self.opened.append(remove)
        return file.name

    async def event(self, name, node=None):
        """Waits for something that happens to the whole cluster, once all other tests are through.

        `node`: which one it had best happen to.
        """
        self.saw_event = True
        if name not in Cluster.happened:
            self.busy = False
            go = asyncio.get_running_loop().create_future()
            Cluster.waiters.append((name, self, go, node))
            Cluster.tell_calm()
            await go

    async def close(self):
        for end in reversed(self.opened):
            try:
                await asyncio.wait_for(end(), 2)
            except Exception:  # pylint: disable=broad-except
                pass  # a connection that is gone already


async def fill(memphis, station, messages):
    """Produces texts one after the other, and gives the producer."""
    producer = await memphis.producer(station, "filler")
    for message in messages:
        await producer.produce(bytearray(str(message), "utf-8"))
    return producer


async def member(memphis, station, group, name=None, **more):
    return await memphis.consumer(station, name or f"of-{group}", group, **{"max_ack_time_ms": 60000, **more})


async def take(consumer, count, ack=True, seconds=30):
    """Fetches until `count` messages came, or for some seconds when fewer come."""
    got = []

    async def more():
        for message in await consumer.fetch(min(1000, max(1, count - len(got)))) or []:
            got.append(message)
            if ack:
                await message.ack()
        return len(got) >= count

    await until(more, seconds)
    return got


async def leave(consumer):
    """Destroys a member. A broker whose database is seconds behind on a slow machine says "not now"."""
    errors = []

    async def left():
        errors.append(await wrong(consumer.destroy()))
        return not errors[-1]

    yes(await until(left), f"it cannot leave: {errors[-1]}")


def data_of(messages):
    return [message.get_data().decode() for message in messages]


async def nothing(consumer):
    eq(data_of(await take(consumer, 1, seconds=1)), [], "still delivered")  # an empty fetch takes 5 s


PERSON = '{"type":"object","properties":{"id":{"type":"integer"}},"required":["id"]}'
SCHEMAS = {
    "json": (PERSON, ".json"),
    "avro": ('{"type":"record","name":"Person","fields":[{"name":"id","type":"long"}]}', ".avsc"),
    "graphql": ("type Query { person(id: Int!): String }", ".graphql"),
    "protobuf": ('syntax = "proto3";\nmessage Person { string name = 1; int32 id = 2; }\n', ".proto"),
}


async def schema(t, memphis, kind="json"):
    name = t.name("schema")
    await memphis.create_schema(name, kind, t.file(*SCHEMAS[kind]))
    return name


@promise("sdk 1")
async def _(t):
    memphis = await t.sdk()
    connection = memphis.connection_id
    await t.event("calm")  # it idles while all others work
    yes(memphis.is_connected() and memphis.connection_id == connection, "no longer connected")
    eq(memphis.broker_manager.stats["reconnects"], 0, "reconnects")


@promise("sdk 4")
async def _(t):
    yes((await t.sdk(password="", connection_token="letmein")).is_connected(), "not connected")


@promise("sdk 2")
async def _(t):
    sent = []

    async def serve(reader, writer):
        broker_reader, broker_writer = await asyncio.open_connection("127.0.0.1", int(READY["nodes"][0]["client"].split(":")[-1]))

        async def pump(source, target, keep):
            while data := await source.read(65536):
                keep(data)
                target.write(data)
            target.close()

        await asyncio.gather(pump(reader, broker_writer, sent.append), pump(broker_reader, writer, len), return_exceptions=True)

    way = await asyncio.start_server(serve, "127.0.0.1", 0)
    error = await wrong(t.sdk(port=way.sockets[0].getsockname()[1], password="not-this-one"))
    way.close()
    yes("authorization violation" in error.lower(), f"it says {error}")
    # The library in between may try an address again before it gives up.
    users = list(dict.fromkeys(re.findall(r'"user": ?"([^"]*)"', b"".join(sent).decode())))
    eq(users, ["root$1", "root"], "attempts")


@promise("sdk 9", "sdk 10")
async def _(t):
    memphis = await t.sdk()
    name = f"My.{t.name()}"
    await memphis.station(name, partitions_number=3)
    for partition in (1, 2, 3):
        yes("error" not in await t.stream(name.lower(), partition), f"partition {partition} is missing")
    before = (await t.stream(name.lower()))["config"]
    await memphis.station(name, partitions_number=5, retention_type=Retention.MESSAGES, retention_value=7, storage_type=Storage.MEMORY)
    eq((await t.stream(name.lower()))["config"], before, "stream")
    yes("error" in await t.stream(name.lower(), 4), "a fourth partition")


@promise("sdk 11")
async def _(t):
    memphis = await t.sdk()
    for kind, value, right in (
        (Retention.MAX_MESSAGE_AGE_SECONDS, 4000, ["limits", 4000, -1, -1]),
        (Retention.MESSAGES, 10, ["limits", 0, 10, -1]),
        (Retention.BYTES, 5000, ["limits", 0, -1, 5000]),
    ):
        name = t.name()
        await memphis.station(name, retention_type=kind, retention_value=value)
        config = (await t.stream(name))["config"]
        eq([config["retention"], config["max_age"] / 1e9, config["max_msgs"], config["max_bytes"]], right, kind.value)
    name = t.name()
    await memphis.station(name, retention_type=Retention.ACK_BASED)
    eq((await t.stream(name))["config"]["retention"], "interest", "by acks")


@promise("sdk 12")
async def _(t):
    memphis = await t.sdk()
    for name, right in (
        ("a" * 129, "Station should be under 128 characters"),
        ("a b", "Only alphanumeric and the '_', '-', '.' characters are allowed in Station"),
        ("-a", "Station name can not start or end with non alphanumeric character"),
        ("a_", "Station name can not start or end with non alphanumeric character"),
    ):
        error = await wrong(memphis.station(name))
        yes(right in error, f"{name!r}: {error or 'taken'}")


@promise("sdk 13")
async def _(t):
    error = await wrong((await t.sdk()).station(t.name(), retention_value=60))
    yes("idempotency window cannot be greater than the station retention" in error, error or "taken")


@promise("sdk 15")
async def _(t):
    error = await wrong((await t.sdk()).station(t.name(), replicas=NODES + 2))
    yes("replicas count is larger than the cluster size" in error, error or "taken")


@promise("sdk 16")
async def _(t):
    letters = t.name("letters")
    await (await t.sdk()).station(t.name(), dls_station=letters)
    eq((await t.stream(letters))["config"]["max_age"], 604800 * 10**9, "its retention")


@promise("sdk 17")
async def _(t):
    name = t.name()
    station = await (await t.sdk()).station(name)
    await station.destroy()
    yes("error" in await t.stream(name), "its stream is there")
    await station.destroy()


@promise("sdk 18", "sdk 19", "sdk 20")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    producer = await memphis.producer(name, "Shop")
    settings = (await Http.ask("GET", f"/api/console/stations/{name}"))["settings"]
    seen = [settings[key] for key in ("retentionType", "retentionValue", "storage", "replicas", "partitions", "idempotencyWindowMillis")]
    eq(seen, ["message_age_sec", 604800, "file", 1, 1, 120000], "the default station")
    headers = Headers()
    headers.add("Trace-Id", "aBc")
    await producer.produce(bytearray(b"x"), headers=headers)
    block = base64.b64decode((await t.stored(name))["hdrs"]).decode()
    lines = sorted(line.replace(": ", ":") for line in block.strip().split("\r\n")[1:])
    eq(lines, sorted([f"$memphis_connectionId:{memphis.connection_id}", "$memphis_producedBy:shop", "Trace-Id:aBc"]), "headers")
    await producer.destroy()


@promise("sdk 21")
async def _(t):
    memphis = await t.sdk()
    name, brief = t.name(), t.name("brief")
    producer = await fill(memphis, name, [])
    for msg_id in ("a", "a", "b"):
        await producer.produce(bytearray(b"x"), msg_id=msg_id)
    eq((await t.stream(name))["state"]["messages"], 2, "stored within the window")
    await memphis.station(brief, idempotency_window_ms=500)
    late = await fill(memphis, brief, [])
    await late.produce(bytearray(b"x"), msg_id="a")
    await asyncio.sleep(1.5)
    await late.produce(bytearray(b"x"), msg_id="a")
    eq((await t.stream(brief))["state"]["messages"], 2, "stored after the window")


@promise("sdk 22")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await memphis.station(name, partitions_number=3)
    await fill(memphis, name, [1, 2, 3])
    for partition in (1, 2, 3):
        eq(base64.b64decode((await t.stored(name, partition))["data"]), str(partition).encode())


@promise("sdk 23", "semantics 10")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await memphis.station(name, partitions_number=3)
    producer = await fill(memphis, name, [])
    for key, partition in (("user-1", 3), ("a", 1), ("key", 2)):
        for count in (1, 2):
            await producer.produce(bytearray(key, "utf-8"), producer_partition_key=key)
            eq((await t.stream(name, partition))["state"]["messages"], count, f"{key!r} in partition {partition}")
    yes(await wrong(producer.produce(bytearray(b"x"), producer_partition_number=4)), "partition 4 of 3 is taken")


@promise("sdk 24")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    producer = await fill(memphis, name, ["x"])
    eq(await t.ask("$memphis_station_destructions", {"station_name": name, "username": "root"}), "")
    error = await wrong(producer.produce(bytearray(b"y")))
    yes("no response from stream" in error, error or "taken")


@promise("sdk 25")
async def _(t):
    memphis = await t.sdk()
    producer = await fill(memphis, t.name(), [])
    limit = memphis.broker_manager.max_payload
    yes(await wrong(producer.produce(bytearray(limit + 1))), "a byte more than the limit is taken")
    await producer.produce(bytearray(limit - 1000))


@promise("sdk 29")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    consumer = await member(memphis, name, "g")
    start = time.monotonic()
    eq(await consumer.fetch(5), [], "of an empty station")
    yes(time.monotonic() - start > 4.5, "it did not wait")
    await fill(memphis, name, [1, 2])
    eq(data_of(await consumer.fetch(5)), ["1", "2"])


@promise("sdk 31")
async def _(t):
    memphis, other = await t.sdk(), await t.sdk()
    name = t.name()
    await fill(memphis, name, range(100))
    members = [await member(memphis, name, "shared", "a"), await member(other, name, "shared", "b")]
    first, second = await asyncio.gather(*(take(consumer, 50) for consumer in members))
    eq(sorted(map(int, data_of(first + second))), list(range(100)), "what both got")
    eq(len(await take(await member(memphis, name, "alone"), 100)), 100, "the other group")


@promise("sdk 31 together")
async def _(t):
    # The other half of the test of this number in javascript.cjs, which judges.
    memphis = await t.sdk()
    name, log = (f"{word}.{os.environ['RUN']}" for word in ("together", "together-log"))
    for station in (name, log):
        await memphis.station(station)
    consumer = await member(memphis, name, "both", "python")
    await fill(memphis, log, [",".join(data_of(await take(consumer, 100, seconds=100)))])


@promise("sdk 32")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await fill(memphis, name, ["poison"])
    consumer = await member(memphis, name, "g", max_ack_time_ms=1000, max_msg_deliveries=2)
    for attempt in ("first", "second"):
        eq(data_of(await take(consumer, 1, ack=False)), ["poison"], attempt)
    await nothing(consumer)
    [row] = await t.letters_of(name, 1)
    eq([row["kind"], row["groups"]], ["poison", ["g"]])


@promise("sdk 33", "semantics 4")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await fill(memphis, name, [1])
    consumer = await member(memphis, name, "g", max_msg_deliveries=5)
    # The time for its ack is a minute: what comes sooner comes because of the nack.
    [message] = await take(consumer, 1, ack=False)
    await message.nack()
    [message] = await take(consumer, 1, ack=False)
    start = time.monotonic()
    await message.delay(5)
    await fill(memphis, name, [2, 3])
    eq(data_of(await take(consumer, 2)), ["2", "3"], "meanwhile")
    eq(data_of(await take(consumer, 1)), ["1"], "after the delay")
    yes(time.monotonic() - start > 4.9, "too early")
    await nothing(consumer)  # its empty ack counts


@promise("sdk 34", "semantics 9")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    producer = await fill(memphis, name, range(1, 9))
    for group, more, right in (
        ("from-5", {"start_consume_from_sequence": 5}, range(5, 9)),
        ("last-3", {"last_messages": 3}, range(6, 9)),
        ("all", {"last_messages": -1}, range(1, 9)),
    ):
        eq(data_of(await take(await member(memphis, name, group, **more), len(right))), list(map(str, right)), group)
    fresh = await member(memphis, name, "new", last_messages=0)
    await producer.produce(bytearray(b"9"))
    eq(data_of(await take(fresh, 1)), ["9"], "only new ones")


@promise("sdk 35")
async def _(t):
    memphis = await t.sdk()
    yes(await wrong(member(memphis, t.name(), "g", start_consume_from_sequence=3, last_messages=3)), "both are taken")


@promise("sdk 36")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await member(memphis, name, "g", "a")
    before = (await t.group(name, "g"))["config"]
    await member(memphis, name, "g", "b", max_ack_time_ms=45000)
    eq((await t.group(name, "g"))["config"], {**before, "ack_wait": 45 * 10**9})


@promise("sdk 37", "semantics 14")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await fill(memphis, name, [1, 2])
    first = await member(memphis, name, "g", "a")
    second = await member(memphis, name, "g", "b")
    eq(data_of(await take(first, 1)), ["1"])
    await leave(first)
    eq(data_of(await take(second, 1)), ["2"], "the other member goes on")
    await leave(second)

    async def removed():
        return (await t.group(name, "g")).get("error", {}).get("err_code") == 10014

    # The SDK repeats its request after a timeout, and the repeat may be answered before the group is removed.
    yes(await until(removed), "the group outlives its last member")


@promise("sdk 40")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await fill(memphis, name, ["wrong"])
    consumer = await member(memphis, name, "g", max_ack_time_ms=1000, max_msg_deliveries=5)
    [message] = await take(consumer, 1, ack=False)
    await wrong(message.dead_letter("bad"))  # the SDK fails by itself after it has ended the message
    await nothing(consumer)
    [row] = await t.letters_of(name, 1)
    eq([row["reason"], row["groups"]], ["", ["g"]])


@promise("sdk 41")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    headers = Headers()
    headers.add("trace", "abc")
    await (await fill(memphis, name, [])).produce(bytearray(b"wrong"), headers=headers)
    consumer = await member(memphis, name, "g", max_ack_time_ms=60000, max_msg_deliveries=1)
    [message] = await take(consumer, 1, ack=False)
    await message.nack()
    await nothing(consumer)
    [row] = await t.letters_of(name, 1)
    await Http.ask("POST", "/api/stations/resendPoisonMessages", {"poison_message_ids": [row["id"]], "station_name": name})
    [back] = await take(consumer, 1, ack=False)
    eq([back.get_data(), back.get_headers()["trace"]], [b"wrong", "abc"])
    await back.ack()

    async def gone():
        return not await t.letters(name)

    yes(await until(gone), "the ack does not remove it")


def created(kind):
    async def test(t):
        memphis = await t.sdk()
        name = await schema(t, memphis, kind)
        await memphis.create_schema(name, kind, t.file(*SCHEMAS[kind]))
        other = "avro" if kind == "json" else "json"
        error = await wrong(memphis.create_schema(name, other, t.file(*SCHEMAS[other])))
        yes(f"already exist with type - {kind}" in error, error or "another type is taken")

    return test


@promise("sdk 44")
async def _(t):
    for kind in ("json", "avro", "graphql"):
        await created(kind)(t)


promise("sdk 44 protobuf")(created("protobuf"))


# Of each kind a message that fits and one that does not.
MESSAGES = {
    "json": ('{"id":1}', '{"id":"x"}'),
    "avro": ('{"id":1}', '{"id":"x"}'),
    "graphql": ("{ person(id: 1) }", "{ nobody }"),
    "protobuf": ("\n\x03Ada\x10\x01", "\n\x03Ada\x10"),
}


async def is_refused(producer, message):
    return "schema validation has failed" in (await wrong(producer.produce(bytearray(message, "utf-8")))).lower()


async def is_taken(producer, message):
    return not await wrong(producer.produce(bytearray(message, "utf-8")))


@promise("sdk 46", "sdk 47", "semantics 15")
async def _(t):
    memphis = await t.sdk()
    for kind, (good, bad) in MESSAGES.items():
        name = t.name()
        await memphis.station(name)
        await memphis.enforce_schema(await schema(t, memphis, kind), name)
        # What this SDK makes of a good message has to pass the broker too.
        await Http.ask("POST", f"/api/console/stations/{name}/schema", {"enforced": True})
        producer = await fill(memphis, name, [good])
        yes(await is_refused(producer, bad), f"{kind}: a bad message is taken")
        [row] = await t.letters_of(name, 1)
        eq([row["kind"], base64.b64decode(row["payload"]).decode()], ["schema", bad], kind)
        await memphis.detach_schema(name)
        yes(await until(lambda: is_taken(producer, bad)), f"{kind}: the schema is not lifted")


@promise("sdk 49")
async def _(t):
    memphis = await t.sdk()
    name, schema_name = t.name(), await schema(t, memphis, "protobuf")
    second = SCHEMAS["protobuf"][0].replace("}", "Person boss = 3; }")
    await memphis.create_schema(schema_name, "protobuf", t.file(second, ".proto"))
    await Http.ask("POST", f"/api/console/schemas/{schema_name}/activate", {"version": 2})
    await memphis.station(name, schema_name=schema_name)
    producer = await fill(memphis, name, ["\x1a\x02\x10\x01"])
    yes(await is_refused(producer, "\x1a\x01\x10"), "a boss that is cut off is taken, as version 1 would")


@promise("sdk 48")
async def _(t):
    memphis = await t.sdk()
    name = t.name()

    async def produced():
        return not await wrong(memphis.produce(name, "p", bytearray(b"x")))

    await memphis.station(name, partitions_number=2)
    yes(await until(produced), "nothing is taken")
    await Http.ask("DELETE", "/api/stations/removeStation", {"station_names": [name]})
    yes(await until(produced), "it is not made again")
    yes("error" in await t.stream(name, 2), "the default station has a second partition")


@promise("sdk 7", "sdk 50", "semantics 18")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await memphis.station(name, replicas=NODES)
    producer = await fill(memphis, name, range(1, 11))
    consumer = await member(memphis, name, "g")
    eq(data_of(await take(consumer, 3)), ["1", "2", "3"])
    await t.event("calm")
    # What was acknowledged less than two seconds before its group changed its leader may come again.
    again = 3 - (await t.group(name, "g"))["ack_floor"]["stream_seq"]
    if again:
        await take(consumer, again)
        await asyncio.sleep(2)
    await t.event("restarted")

    async def produced():
        return not await wrong(producer.produce(bytearray(b"again"), ack_wait_sec=5))

    yes(await until(produced, 60), "no produce after the restart")
    got = list(dict.fromkeys(data_of(await take(consumer, 8))))  # a produce that was not answered may have been stored
    eq(got, [*map(str, range(4, 11)), "again"], "from its position")


@promise("semantics 1")
async def _(t):
    count = 10000 if os.environ["LONG"] else 1000
    memphis = await t.sdk()
    name = t.name()
    producer = await fill(memphis, name, [])
    for start in range(0, count, 500):
        await asyncio.gather(*(producer.produce(bytearray(str(i), "utf-8")) for i in range(start, start + 500)))
    for group in ("a", "b"):
        members = [await member(await t.sdk(), name, group, word) for word in ("one", "two")]
        first, second = await asyncio.gather(*(take(consumer, count // 2, seconds=60) for consumer in members))
        seen = data_of(first + second)
        eq([len(seen), len(set(seen))], [count, count], f"group {group}: seen, different")


@promise("semantics 3")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await fill(memphis, name, [1, 2, 3])
    consumer = await member(memphis, name, "g", max_ack_time_ms=3000, max_msg_deliveries=3)
    first, second, third = await take(consumer, 3, ack=False)
    await first.ack()
    await third.ack()
    seen = data_of([first, second, third, *await take(consumer, 1, ack=False), *await take(consumer, 1, ack=False)])
    eq(seen, ["1", "2", "3", "2", "2"])
    await nothing(consumer)
    eq((await t.letters_of(name, 1))[0]["groups"], ["g"], "dead letters")
    eq(data_of(await take(await member(memphis, name, "other"), 3)), ["1", "2", "3"], "the other group")


@promise("sdk 42", "semantics 5")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await fill(memphis, name, ["wrong"])
    a, b, c = [await member(memphis, name, group) for group in "abc"]
    eq(data_of(await take(c, 1)), ["wrong"])

    async def groups():
        return [sorted(row["groups"]) for row in await t.letters(name)]

    async def grouped(*right):
        await until(lambda: is_now(groups, list(right)))
        eq(await groups(), list(right), "groups of the records")

    for consumer, right in ((a, ["a"]), (b, ["a", "b"])):
        [message] = await take(consumer, 1, ack=False)
        await wrong(message.dead_letter("bad"))  # the SDK fails by itself after it has ended the message
        await grouped(right)
    [row] = await t.letters(name)
    await Http.ask("POST", "/api/stations/resendPoisonMessages", {"poison_message_ids": [row["id"]], "station_name": name})
    eq(data_of(await take(a, 1)), ["wrong"], "sent again to a")
    await grouped(["b"])
    eq(data_of(await take(b, 1)), ["wrong"], "sent again to b")
    await grouped()
    await nothing(c)


@promise("sdk 43", "semantics 6")
async def _(t):
    memphis = await t.sdk()
    name, letters, off = t.name(), t.name("letters"), t.name("off")
    await memphis.station(name, dls_station=letters)
    await memphis.station(off, dls_station=letters, send_poison_msg_to_dls=False)
    for station in (off, name):
        await fill(memphis, station, [station])
        [message] = await take(await member(memphis, station, "g"), 1, ack=False)
        await wrong(message.dead_letter("bad"))
    await t.letters_of(name, 1)
    consumer = await member(memphis, letters, "g")
    [copy] = await take(consumer, 1)
    eq([copy.get_data().decode(), copy.get_headers()["station"], copy.get_headers()["type"]], [name, name, "unacked"])
    await nothing(consumer)
    eq(await t.letters(off), [], "with the switch off")


@promise("semantics 2")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await memphis.station(name, replicas=NODES)
    producer = await fill(memphis, name, range(1, 31))
    consumer = await member(memphis, name, "g")
    seen = []

    async def recorded():
        # Leadership may move at any time. That can lose a fetch or an ack, and the message is then delivered again.
        while len(seen) < 30 or (await t.group(name, "g")).get("ack_floor", {}).get("stream_seq") != 30:
            try:
                [message] = await consumer.fetch(1)
                if message.get_sequence_number() not in seen:
                    seen.append(message.get_sequence_number())
                await message.ack()
            except Exception:  # pylint: disable=broad-except
                return False  # no message, or no leader for a moment
        return True

    yes(await until(recorded, 150), "the acks are not counted")
    for number in range(31, 61):
        await producer.produce(bytearray(str(number), "utf-8"))
    await asyncio.sleep(2)  # an ack that was just given may bring its message again when its leader dies
    await t.event("killed", await t.leader_of(name))
    if NODES == 1:
        await t.event("back")

    redelivered = set()
    errors = set()

    async def read():
        try:
            while len(seen) < 60 and (messages := await consumer.fetch(1)):
                # A fetch that times out during an election may lose its message, and another election may repeat one.
                sequence = messages[0].get_sequence_number()
                if messages[0].message.metadata.num_delivered > 1:
                    redelivered.add(sequence)
                if sequence <= 30 or sequence not in seen:
                    seen.append(sequence)
                await messages[0].ack()
        except Exception as error:  # pylint: disable=broad-except
            errors.add(str(error))  # no leader for a moment
        return len(seen) >= 60

    yes(await until(read, 90), f"stalled after {len(seen)} messages; connected: {memphis.is_connected()}, errors: {errors}")
    eq(sorted(seen), list(range(1, 61)), "sequences")
    first_deliveries = [sequence for sequence in seen if sequence not in redelivered]
    eq(first_deliveries, sorted(first_deliveries), "order of first deliveries")


@promise("semantics 7", "semantics 13" if NODES == 1 else "semantics 11")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await memphis.station(name, replicas=NODES)
    producer = await fill(memphis, name, [])
    acked = 0
    stop = False

    async def load():
        nonlocal acked
        while not stop:
            message = str(acked + 1)
            while await wrong(producer.produce(bytearray(message, "utf-8"), msg_id=message, ack_wait_sec=5)):
                await asyncio.sleep(0.05)
            acked += 1

    async def more():
        return acked > before + 20

    await t.event("calm")  # the load would only slow the other tests down
    before = 0
    work = asyncio.create_task(load())
    yes(await until(more, 60), "no publish before the kill")
    await t.event("killed", await t.leader_of(name))
    if NODES == 1:
        await t.event("back")
    before = acked
    yes(await until(more, 60), "no publish after the kill")
    stop = True
    await work
    eq(data_of(await take(await member(memphis, name, "judge"), acked)), list(map(str, range(1, acked + 1))), "stored")
    eq((await t.stream(name))["state"]["messages"], acked, "messages")


@promise("semantics 8")
async def _(t):
    memphis = await t.sdk()
    aged, small, done = t.name("aged"), t.name("small"), t.name("done")
    await memphis.station(aged, retention_value=2, idempotency_window_ms=1000)
    await fill(memphis, aged, ["x"])
    await memphis.station(small, retention_type=Retention.BYTES, retention_value=5000)
    await fill(memphis, small, ["x" * 1000] * 20)
    state = (await t.stream(small))["state"]
    yes(state["messages"] >= 2 and state["bytes"] <= 5000, f"by size: {state}")
    await memphis.station(done, retention_type=Retention.ACK_BASED)
    groups = [await member(memphis, done, group) for group in "ab"]
    await fill(memphis, done, [1, 2])
    await take(groups[0], 2)
    eq((await t.stream(done))["state"]["messages"], 2, "after one of two groups")
    await take(groups[1], 2)
    for name in (done, aged):

        async def empty():
            return (await t.stream(name))["state"]["messages"] == 0

        yes(await until(empty), f"{name} keeps its messages")


@promise("semantics 12")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    await memphis.station(name, replicas=NODES)
    producer = await fill(memphis, name, range(1, 11))
    consumer = await member(memphis, name, "g")
    await take(consumer, 5)
    await t.event("minority")
    yes(await wrong(producer.produce(bytearray(b"lonely"), ack_wait_sec=15)), "one of three nodes acknowledges")
    await t.event("whole")

    async def produced():
        return not await wrong(producer.produce(bytearray(b"again"), ack_wait_sec=5))

    yes(await until(produced, 60), "no publish with all nodes back")
    got = []

    async def ended():
        got.extend(data_of(await take(consumer, 1)))
        return "again" in got

    await until(ended, 60)
    # What was not acknowledged may be stored, or not.
    eq([message for message in got if message != "lonely"], [*map(str, range(6, 11)), "again"], "from its position")


@promise("semantics 17")
async def _(t):
    memphis = await t.sdk()
    name = t.name()
    producer = await fill(memphis, name, [1])
    consumer = await member(memphis, name, "g")
    await t.event("database stopped")
    await producer.produce(bytearray(b"2"))
    first, second = await take(consumer, 2, ack=False)
    await wrong(first.dead_letter("while it was away"))
    await second.ack()
    await t.event("database back")
    await t.letters_of(name, 1)


# What only says that the machine is slower than a client's or a broker's patience. It proves nothing.
TOO_SLOW = re.compile(r"time(d )?out|within \d+ s|outcome is unknown|database at \S+ is unavailable|Broken pipe|reset by peer", re.IGNORECASE)


class Stalls:
    """Records when this process or the broker does not respond.

    A stall lets ack waits and fetches expire, which changes what a client sees without any error.
    """

    SECONDS = 1
    last_response = time.monotonic()
    last_stall = 0

    @classmethod
    async def watch(cls):
        tools = Tools("stalls")
        while True:
            with contextlib.suppress(nats.errors.Error, OSError):
                await tools.ask("$JS.API.STREAM.INFO.none")
            if time.monotonic() - cls.last_response > cls.SECONDS:
                cls.last_stall = time.monotonic()
            cls.last_response = time.monotonic()
            await asyncio.sleep(0.1)

    @classmethod
    def since(cls, start):
        return cls.last_stall >= start or time.monotonic() - cls.last_response > cls.SECONDS


async def perform(numbers, test, tries=3):
    tools = Tools(numbers[0])
    Cluster.open.add(tools)
    start = time.monotonic()
    error = None
    work = asyncio.create_task(test(tools))
    left = LIMIT
    while not (await asyncio.wait([work], timeout=1))[0]:
        # Time that is spent waiting for events of the cluster does not count: those have deadlines of their own.
        left -= tools.busy
        if left <= 0:
            work.cancel()
    if work.cancelled():
        error = f"not through after {LIMIT} s"
    elif work.exception():
        error = f"{type(work.exception()).__name__}: {work.exception()}"[:600]
    tools.busy = True
    await tools.close()
    Cluster.open.remove(tools)
    if error and tries > 1 and not tools.saw_event and (TOO_SLOW.search(error) or Stalls.since(start)):
        print(f"RETRIED: {numbers}, after a timeout or stall: {error}", file=sys.stderr)
        Cluster.retries.append((numbers, test, tries - 1))
        return
    for number in numbers:
        say({"number": number, "error": error, "ms": round((time.monotonic() - start) * 1000)})


async def main():
    loop = asyncio.get_running_loop()

    def listen():
        for line in sys.stdin:
            loop.call_soon_threadsafe(Cluster.happen, json.loads(line)["name"])
        os._exit(1)  # who started this is gone

    threading.Thread(target=listen, daemon=True).start()
    selected = set(json.loads(os.environ["NUMBERS"]))
    Cluster.queue += [(numbers, test) for numbers, test in PROMISES if selected.intersection(numbers)]
    running = []
    watcher = asyncio.create_task(Stalls.watch())
    while (working := sum(tools.busy for tools in Cluster.open)) or Cluster.queue or Cluster.retries:
        if (Cluster.queue and working < 16) or (Cluster.retries and not working):
            running.append(asyncio.create_task(perform(*(Cluster.queue or Cluster.retries).pop(0))))
            running[-1].add_done_callback(lambda _: Cluster.tell_calm())
            await asyncio.sleep(0)
        else:
            await asyncio.sleep(0.02)
    await asyncio.gather(*running)
    watcher.cancel()
    os._exit(0)  # the SDK leaves tasks behind that never end


asyncio.run(main())
