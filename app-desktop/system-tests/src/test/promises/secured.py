"""The Python part of secured.mjs: PORT CA CERTIFICATE KEY."""

import asyncio
import os
import ssl
import sys

from memphis import Memphis, MemphisError

# With a password the SDK copies its options, which fails for those of TLS.
ssl.SSLContext.__deepcopy__ = lambda self, _: self


async def refused(call):
    try:
        await call
    except MemphisError as error:
        assert "not allowed" in str(error), error
    else:
        raise AssertionError("another's station can be used")


async def main(port, ca_file, cert_file, key_file):
    files = {"ca_file": ca_file, "cert_file": cert_file, "key_file": key_file}
    for name, login in {"password": {"password": "shop-password"}, "token": {"connection_token": "letmein"}}.items():
        memphis = Memphis()
        await memphis.connect(host="127.0.0.1", port=int(port), username="shop", timeout_ms=30000, **files, **login)
        sent = bytearray(f"Python by {name}", "utf-8")
        producer = await memphis.producer(station_name="shop-orders", producer_name=name)
        await producer.produce(sent, async_produce=False)
        consumer = await memphis.consumer("shop-orders", f"py-{name}", last_messages=1, batch_max_time_to_wait_ms=30000)
        assert [message.get_data() for message in await consumer.fetch(1)] == [sent]
        await refused(memphis.producer(station_name="other", producer_name=name))
        await refused(memphis.consumer(station_name="other", consumer_name=name))
    # The SDK's tasks would go on for ever.
    os._exit(0)


asyncio.run(main(*sys.argv[1:]))
