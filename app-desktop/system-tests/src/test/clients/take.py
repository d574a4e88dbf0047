"""Takes one message of a group with the unmodified Python SDK: take.py PORT STATION GROUP ACTION, as npm/take.mjs."""

import asyncio
import json
import os
import sys

from memphis import Memphis


async def take(port, station, group, action):
    memphis = Memphis()
    await memphis.connect(host="127.0.0.1", port=int(port), username="root", password="memphis")
    consumer = await memphis.consumer(
        station_name=station,
        consumer_name="worker",
        consumer_group=group,
        batch_max_time_to_wait_ms=1000,
        max_ack_time_ms=4000,
        max_msg_deliveries=10,
    )
    messages = []
    while action != "join" and not messages:
        messages = await consumer.fetch(1)
    for message in messages:
        print(json.loads(message.get_data())["id"], flush=True)
        if action == "ack":
            await message.ack()
        elif action == "reject":
            # dead_letter() of this release fails after its +TERM.
            await message.message.term()
    await memphis.broker_manager.flush()
    # The SDK's background tasks would keep the process alive.
    os._exit(0)


asyncio.run(take(*sys.argv[1:]))
