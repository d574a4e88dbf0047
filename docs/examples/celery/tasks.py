"""The Celery application. Nothing in it is specific to Stationmaster except the broker's URL."""

import os

from celery import Celery, Task

BROKER_URL = os.environ.get("STATIONMASTER_AMQP_URL", "amqp://root:memphis@127.0.0.1:5672")

# With rpc://, results return through the broker too.
app = Celery("tasks", broker=BROKER_URL, backend="rpc://")
app.conf.update(
    task_default_queue="example-invoices",
    # Sending a task waits until the broker has stored it.
    broker_transport_options={"confirm_publish": True},
    # The worker acknowledges after the work, so that a task is redelivered if the worker dies.
    task_acks_late=True,
)


@app.task
def total(prices: list[int]) -> int:
    return sum(prices)


@app.task(bind=True, autoretry_for=(ConnectionError,), max_retries=3, default_retry_delay=1)
def send_invoice(self: Task, amount: int, customer: str) -> str:
    # The stand-in for a mail server refuses the first attempt.
    if self.request.retries == 0:
        raise ConnectionError("the mail server is busy")
    return f"invoiced {customer} for {amount} EUR in attempt {self.request.retries + 1}"
