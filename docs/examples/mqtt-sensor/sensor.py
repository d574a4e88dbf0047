"""A sensor publishes temperatures while the dashboard is offline. The dashboard's persistent session receives them."""

import os
import queue
from collections.abc import Iterator
from contextlib import contextmanager
from urllib.parse import unquote, urlsplit

import paho.mqtt.client as mqtt

BROKER = urlsplit(os.environ.get("STATIONMASTER_MQTT_URL", "mqtt://root:memphis@127.0.0.1:1883"))
TIMEOUT_SECONDS = 30

# The station "example-sensors" stores these topics if it exists, and otherwise the station "mqtt".
TOPIC = "example-sensors/kitchen/temperature"
FILTER = "example-sensors/+/temperature"
READINGS = ["21.5", "21.7", "22.0"]


@contextmanager
def connected(client: mqtt.Client) -> Iterator[None]:
    connack = queue.SimpleQueue()
    client.on_connect = lambda _client, _data, _flags, reason, _properties: connack.put(reason)
    client.username_pw_set(unquote(BROKER.username), unquote(BROKER.password))
    client.connect(BROKER.hostname, BROKER.port or 1883)
    client.loop_start()
    try:
        reason = connack.get(timeout=TIMEOUT_SECONDS)
        if reason.is_failure:
            raise ConnectionError(f"The broker refused the connection: {reason}")
        yield
    finally:
        client.disconnect()
        client.loop_stop()


def dashboard() -> mqtt.Client:
    # The broker keeps the subscriptions and the undelivered messages of this client ID between connections.
    return mqtt.Client(mqtt.CallbackAPIVersion.VERSION2, "example-dashboard", clean_session=False, manual_ack=True)


def subscribe() -> None:
    client = dashboard()
    suback = queue.SimpleQueue()
    client.on_subscribe = lambda _client, _data, _id, reasons, _properties: suback.put(reasons[0])
    with connected(client):
        client.subscribe(FILTER, qos=1)
        reason = suback.get(timeout=TIMEOUT_SECONDS)
        if reason.is_failure:
            raise PermissionError(f"The broker refused the subscription to {FILTER}: {reason}")
    print("dashboard subscribed and went offline")


def measure() -> None:
    client = mqtt.Client(mqtt.CallbackAPIVersion.VERSION2, "example-kitchen-sensor")
    with connected(client):
        for reading in READINGS:
            # With QoS 1, the broker acknowledges the reading once it is stored.
            publish = client.publish(TOPIC, reading, qos=1)
            publish.wait_for_publish(TIMEOUT_SECONDS)
            if not publish.is_published():
                raise TimeoutError(f"The reading {reading} was not acknowledged in {TIMEOUT_SECONDS} s")
            print(f"sensor published {reading}")


def catch_up() -> None:
    client = dashboard()
    messages = queue.SimpleQueue()
    client.on_message = lambda _client, _data, message: messages.put(message)
    with connected(client):
        # A service would loop until it is stopped.
        for _ in READINGS:
            message = messages.get(timeout=TIMEOUT_SECONDS)
            print(f"dashboard received {message.payload.decode()} on {message.topic}")
            # Acknowledge after the work, so that the reading is redelivered if this process dies.
            client.ack(message.mid, message.qos)


if __name__ == "__main__":
    subscribe()
    measure()
    catch_up()
