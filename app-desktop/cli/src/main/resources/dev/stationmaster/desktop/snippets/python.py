import asyncio«
import ssl»
from memphis import Memphis«

# With a password, the SDK deep-copies its options, which fails for an SSLContext.
ssl.SSLContext.__deepcopy__ = lambda self, _: self»


async def main():
    memphis = Memphis()
    await memphis.connect(host="${host}", port=${port}, username="${user}", password="${password}"«,
        ca_file="${ca}",
        cert_file="${cert}",
        key_file="${key}"»)
    producer = await memphis.producer(station_name="hello", producer_name="me")
    await producer.produce(bytearray("first message", "utf-8"))

    consumer = await memphis.consumer(station_name="hello", consumer_name="me", consumer_group="python")
    for message in await consumer.fetch(10):
        print(message.get_data().decode())
        await message.ack()
    await memphis.close()


asyncio.run(main())
