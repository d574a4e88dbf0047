"""Uses a broker as a Python application does: paho_checks.py URL 3.1|3.1.1|5 CHECK"""

import queue
import socket
import sys
import uuid
from urllib.parse import urlparse

from paho.mqtt import client as mqtt
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties

TIMEOUT = 120
URL = urlparse(sys.argv[1])
VERSION = {"3.1": mqtt.MQTTv31, "3.1.1": mqtt.MQTTv311, "5": mqtt.MQTTv5}[sys.argv[2]]
ROOT = f"paho{uuid.uuid4().hex[:8]}"


def expect(what, actual, expected):
    if actual != expected:
        sys.exit(f"{what}: expected {expected!r}, but got {actual!r}")


def numbers(count):
    return [str(number) for number in range(count)]


class Client:
    """A connected paho client with its network thread, which reconnects by itself."""

    def __init__(self, name, persistent=False, will=None, manual_ack=False, messages=None):
        self.messages = messages or queue.Queue()
        self.connects = queue.Queue()
        self.responses = queue.Queue()
        is_v5 = VERSION == mqtt.MQTTv5
        self.paho = mqtt.Client(
            mqtt.CallbackAPIVersion.VERSION2,
            f"{ROOT}-{name}",
            clean_session=None if is_v5 else not persistent,
            protocol=VERSION,
            manual_ack=manual_ack,
        )
        self.paho.username_pw_set(URL.username, URL.password)
        self.paho.on_connect = lambda _client, _data, flags, code, _properties: self.connects.put((flags, code))
        self.paho.on_subscribe = lambda _client, _data, _id, codes, _properties: self.responses.put(codes)
        self.paho.on_message = lambda _client, _data, message: self.messages.put(message)
        if will:
            self.paho.will_set(*will, qos=1, retain=True)
        properties = Properties(PacketTypes.CONNECT)
        properties.SessionExpiryInterval = 600 if persistent else 0
        options = {"clean_start": not persistent, "properties": properties} if is_v5 else {}
        self.paho.connect(URL.hostname, URL.port, **options)
        self.paho.loop_start()
        self.session_present = self.await_connect()

    def await_connect(self):
        flags, code = self.connects.get(timeout=TIMEOUT)
        expect("CONNACK", code.value, 0)
        return flags.session_present

    def subscribe(self, *filters, qos=1):
        self.paho.subscribe([(text, qos) for text in filters])
        expect("SUBACK", [code.value for code in self.responses.get(timeout=TIMEOUT)], [qos] * len(filters))
        return self

    def publish(self, messages, qos=1, **options):
        """Sends pairs of topic and payload without waiting in between."""
        for sent in [self.paho.publish(topic, payload, qos, **options) for topic, payload in messages]:
            sent.wait_for_publish(TIMEOUT)
            expect("publish is acknowledged", sent.is_published(), True)

    def take(self, count):
        return [self.messages.get(timeout=TIMEOUT) for _ in range(count)]

    def texts(self, count):
        return [message.payload.decode() for message in self.take(count)]

    def cut(self):
        self.paho.socket().shutdown(socket.SHUT_RDWR)

    def close(self):
        self.paho.disconnect()
        self.paho.loop_stop()


def resume():
    """As Telegraf: it acknowledges late, and does not subscribe again if its session is present."""
    topic = f"{ROOT}/meter/1"
    publisher = Client("publisher")
    first = Client("collector", persistent=True, manual_ack=True).subscribe(f"{ROOT}/meter/+")
    publisher.publish((topic, text) for text in numbers(10))
    expect("unacknowledged messages", first.texts(10), numbers(10))
    first.close()
    publisher.publish((topic, text) for text in numbers(200)[10:])

    second = Client("collector", persistent=True)
    if VERSION != mqtt.MQTTv31:
        expect("session present", second.session_present, True)
    messages = second.take(200)
    expect("messages after the resume", [message.payload.decode() for message in messages], numbers(200))
    expect("DUP flags", [bool(message.dup) for message in messages[:10]], [True] * 10)


def retained():
    publisher = Client("publisher")
    publisher.publish([(f"{ROOT}/lamp", "off"), (f"{ROOT}/lamp", "on"), (f"{ROOT}/gone", "1")], retain=True)
    publisher.publish([(f"{ROOT}/gone", "")], retain=True)
    subscriber = Client("subscriber").subscribe(f"{ROOT}/#")
    expect("retained", [(m.topic, m.payload, m.retain) for m in subscriber.take(1)], [(f"{ROOT}/lamp", b"on", True)])
    publisher.publish([(f"{ROOT}/lamp", "dim")], retain=True)
    expect("live", [(m.payload, m.retain) for m in subscriber.take(1)], [(b"dim", False)])


def will():
    """As Tasmota: the will marks the device offline, and each connection marks it online."""
    topic = f"{ROOT}/LWT"
    watcher = Client("watcher").subscribe(topic)
    device = Client("device", will=(topic, "Offline"))
    device.publish([(topic, "Online")], retain=True)
    device.cut()
    expect("states", watcher.texts(2), ["Online", "Offline"])
    device.await_connect()
    device.publish([(topic, "Online")], retain=True)
    device.close()
    watcher.publish([(topic, "end")])
    expect("states after a DISCONNECT", watcher.texts(2), ["Online", "end"])
    expect("retained state", Client("late").subscribe(topic).texts(1), ["Online"])


def exactly_once():
    topic = f"{ROOT}/payments"
    subscriber = Client("subscriber", persistent=True).subscribe(topic, qos=2)
    publisher = Client("publisher", persistent=True)
    for text in numbers(100):
        publisher.paho.publish(topic, text, 2)
    received = subscriber.texts(10)
    publisher.cut()
    subscriber.cut()
    received += subscriber.texts(90)
    publisher.publish([(topic, "end")], qos=2)
    expect("messages", sorted(received), sorted(numbers(100)))
    expect("next message", subscriber.texts(1), ["end"])


def shared():
    messages = queue.Queue()
    workers = [Client(name, messages=messages).subscribe(f"$share/{ROOT}/{ROOT}/jobs/+") for name in "ab"]
    publisher = Client("publisher")
    publisher.publish((f"{ROOT}/jobs/{text}", text) for text in numbers(200))
    expect("jobs", sorted(workers[0].texts(200)), sorted(numbers(200)))
    publisher.publish([(f"{ROOT}/jobs/end", "end")])
    expect("next job", workers[0].texts(1), ["end"])


def request():
    service = Client("service").subscribe(f"{ROOT}/upper")
    caller = Client("caller").subscribe(f"{ROOT}/replies/caller")
    properties = Properties(PacketTypes.PUBLISH)
    properties.ResponseTopic = f"{ROOT}/replies/caller"
    properties.CorrelationData = b"\x00\xff1"
    properties.ContentType = "text/plain"
    properties.UserProperty = [("trace", "b"), ("lang", "fr"), ("trace", "a")]
    caller.publish([(f"{ROOT}/upper", "café")], properties=properties)

    [asked] = service.take(1)
    expect("properties of the request", asked.properties.json(), properties.json())
    reply = Properties(PacketTypes.PUBLISH)
    reply.CorrelationData = asked.properties.CorrelationData
    service.publish([(asked.properties.ResponseTopic, asked.payload.decode().upper())], properties=reply)
    [response] = caller.take(1)
    expect("response", (response.payload.decode(), response.properties.CorrelationData), ("CAFÉ", b"\x00\xff1"))


def filters():
    """As Home Assistant: a filter for each device, 500 in a packet."""
    topics = [f"{ROOT}/device{number}/state" for number in range(2000)]
    publisher = Client("devices")
    publisher.publish(((topic, "stored") for topic in topics), retain=True)
    subscriber = Client("hub")
    for start in range(0, len(topics), 500):
        subscriber.subscribe(*topics[start : start + 500], qos=0)
    for text in ("stored", "live"):
        if text == "live":
            publisher.publish((topic, text) for topic in topics)
        received = sorted((message.topic, message.payload.decode()) for message in subscriber.take(len(topics)))
        expect(f"{text} states", received, sorted((topic, text) for topic in topics))


def statistics():
    topics = [f"$SYS/broker/{name}" for name in ("version", "uptime", "clients/connected", "messages/received")]
    monitor = Client("monitor").subscribe(*topics, qos=0)
    values = {}
    while len(values) < len(topics):
        values.update((message.topic, message.payload.decode()) for message in monitor.take(1))
    expect("unit of the uptime", values[topics[1]].split()[1], "seconds")
    expect("counts are numbers", [values[topic].isdigit() for topic in topics[2:]], [True, True])


CHECKS = (resume, retained, will, exactly_once, shared, request, filters, statistics)
{check.__name__: check for check in CHECKS}[sys.argv[3]]()
