"""Queues a chain of two tasks for each customer, starts a worker, and prints the results."""

import subprocess
import sys
from pathlib import Path

from celery import chain

from tasks import send_invoice, total

BASKETS = {"Ada": [10, 15], "Grace": [30, 5, 5]}

# In production the worker is a service of its own: celery --app tasks worker
WORKER = [sys.executable, "-m", "celery", "--quiet", "--app", "tasks", "worker", "--pool", "solo"]
# A single worker has no other workers to talk to.
WORKER += ["--without-gossip", "--without-mingle", "--without-heartbeat"]


def main() -> None:
    # The tasks wait in the queue until a worker runs.
    results = [chain(total.s(prices), send_invoice.s(customer)).delay() for customer, prices in BASKETS.items()]
    print(f"queued {len(results)} invoices")

    with subprocess.Popen(WORKER, cwd=Path(__file__).parent) as worker:
        try:
            for result in results:
                print(result.get(timeout=60))
        finally:
            worker.terminate()


if __name__ == "__main__":
    main()
