import asyncio

import nats
from conftest import Cluster


async def place_order(servers: list[str], order_id: str) -> None:
    """The code under test."""
    async with await nats.connect(servers) as connection:
        await connection.jetstream().publish("orders$1.final", order_id.encode(), headers={"Nats-Msg-Id": order_id})


def test_a_repeated_order_is_stored_once(stationmaster: Cluster) -> None:
    for order_id in ["order-1", "order-1", "order-2"]:
        asyncio.run(place_order(stationmaster.nats_urls, order_id))

    stored = stationmaster.run("consume", "orders", "--group", "billing", "--count", "2", "--wait", "1m")
    assert stored.splitlines() == ["order-1", "order-2"]
