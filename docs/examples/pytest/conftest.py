"""A pytest fixture for a temporary Stationmaster cluster. It needs stationmaster on the PATH or in STATIONMASTER_BIN."""

from __future__ import annotations

import atexit
import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

PROGRAM = os.environ.get("STATIONMASTER_BIN") or "stationmaster"


class Cluster:
    def __init__(self, environment: dict[str, str]) -> None:
        # The variables that `stationmaster run` would set, such as STATIONMASTER_AMQP_URL.
        self.environment = environment
        self.nats_urls = environment["STATIONMASTER_NATS_URL"].split(",")

    def run(self, *arguments: str) -> str:
        """Runs a stationmaster command against the cluster, and returns its output."""
        environment = {**os.environ, **self.environment}
        return subprocess.check_output([PROGRAM, *arguments], env=environment, encoding="utf-8")


@contextmanager
def temporary_cluster(*options: str) -> Iterator[Cluster]:
    """Takes options of `stationmaster up --temporary`, such as "--nodes", "3"."""
    command = [PROGRAM, "up", "--temporary", *options]
    with subprocess.Popen(command, stdout=subprocess.PIPE, encoding="utf-8") as process:
        try:
            ready = json.loads(process.stdout.readline() or "{}")
            if ready.get("event") != "ready":
                raise RuntimeError(f"Stationmaster did not start: {ready.get('message', 'see its standard error')}")
            yield Cluster(ready["environment"])
        finally:
            process.terminate()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--keep-on-failure", action="store_true", help="keep the Stationmaster cluster if a test fails")


@pytest.fixture(scope="session")
def stationmaster(request: pytest.FixtureRequest) -> Iterator[Cluster]:
    """One cluster for all tests, with the definitions beside this file."""
    with temporary_cluster("--definitions", str(Path(__file__).with_name("definitions.json"))) as cluster:
        yield cluster
        if request.session.testsfailed and request.config.getoption("--keep-on-failure"):
            # The problems and the console's command are printed last, when pytest no longer captures output.
            atexit.register(sys.__stderr__.write, cluster.run("keep"))
