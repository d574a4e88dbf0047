"""A website produces sign-ups. The group "mailer" sends welcome emails, and retries one that fails."""

import asyncio
import json
import os
import time

from memphis import Memphis

STATION = "example-signups"
ADDRESSES = ["ada@example.com", "grace@example.com", "linus@example.com"]

# The stand-in for a mail server refuses these addresses once.
refuse_once = {"grace@example.com"}


def send_welcome_email(address: str) -> None:
    if address in refuse_once:
        refuse_once.remove(address)
        raise ConnectionError("the mail server is busy")
    print(f"welcomed {address}")


async def sign_up(memphis: Memphis) -> None:
    # The SDK creates the station if it does not exist.
    producer = await memphis.producer(station_name=STATION, producer_name="website")
    for address in ADDRESSES:
        await producer.produce(bytearray(json.dumps({"email": address}), "utf-8"))
        print(f"signed up {address}")


async def welcome(memphis: Memphis) -> None:
    # A message that fails in all five deliveries becomes a dead letter.
    consumer = await memphis.consumer(
        station_name=STATION, consumer_name="worker", consumer_group="mailer", max_msg_deliveries=5
    )
    # A service would loop until it is stopped.
    deadline = time.monotonic() + 60
    sent = 0
    while sent < len(ADDRESSES):
        if time.monotonic() > deadline:
            raise TimeoutError(f"Sent {sent} of {len(ADDRESSES)} emails in 60 s")
        for message in await consumer.fetch(batch_size=10):
            address = json.loads(message.get_data())["email"]
            try:
                send_welcome_email(address)
            except ConnectionError as error:
                print(f"will retry {address}: {error}")
                await message.nack()
            else:
                # Acknowledge after the work, so that the message is redelivered if this process dies.
                await message.ack()
                sent += 1


async def main() -> None:
    memphis = Memphis()
    connecting = memphis.connect(
        host=os.environ.get("STATIONMASTER_HOST", "127.0.0.1"),
        port=int(os.environ.get("STATIONMASTER_PORT", "6666")),
        username=os.environ.get("STATIONMASTER_USER", "root"),
        password=os.environ.get("STATIONMASTER_PASSWORD", "memphis"),
    )
    # The SDK would retry an unreachable broker forever.
    await asyncio.wait_for(connecting, timeout=30)
    try:
        await sign_up(memphis)
        await welcome(memphis)
    finally:
        await memphis.close()


if __name__ == "__main__":
    asyncio.run(main())
