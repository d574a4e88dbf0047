"""Runs the image that try-buildah has built: trial.py single|compose DIRECTORY

try-buildah starts this in new mount and network namespaces. Each container gets a network namespace on a bridge there.
The commands, variables and volumes come from the image and from compose.yaml. Logs and volumes stay in DIRECTORY.
"""

import json
import os
import re
import secrets
import shlex
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path

import yaml

IMAGE = "stationmaster"
TIMEOUT_SECONDS = 300
PASSWORD = secrets.token_hex(16)


def output_of(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def expect(condition, failure):
    if not condition:
        sys.exit(f"trial.py: {failure}")


def strings_in(file):
    return file.read_text().split("\0")[:-1]


def find_descendant(pid, command):
    try:
        # Buildah replaces the program's name with its path.
        if strings_in(Path(f"/proc/{pid}/cmdline"))[1:] == command[1:]:
            return pid
    except (FileNotFoundError, ProcessLookupError):
        return None
    children = subprocess.run(["pgrep", "--parent", str(pid)], stdout=subprocess.PIPE, text=True).stdout.split()
    return next(filter(None, (find_descendant(int(child), command) for child in children)), None)


class Network:
    """A bridge without a route to anywhere else, and a hosts file in place of Docker's DNS."""

    def __init__(self, work, names):
        self.hosts = work / "hosts"
        # The names of the namespaces are files below /run.
        output_of("mount", "-t", "tmpfs", "tmpfs", "/run")
        output_of("ip", "link", "add", "trial", "up", "type", "bridge")
        lines = ["127.0.0.1 localhost"]
        for number, name in enumerate(names, start=1):
            address = f"192.0.2.{number}"
            output_of("ip", "netns", "add", name)
            output_of("ip", "link", "add", f"to-{name}", "type", "veth", "peer", "name", "eth0", "netns", name)
            output_of("ip", "link", "set", f"to-{name}", "master", "trial", "up")
            output_of("ip", "-n", name, "address", "add", f"{address}/24", "dev", "eth0")
            for device in ("lo", "eth0"):
                output_of("ip", "-n", name, "link", "set", device, "up")
            lines.append(f"{address} {name}")
        self.hosts.write_text("\n".join(lines) + "\n")


class Container:
    def __init__(self, name, network, environment, volumes=()):
        self.name = name
        self.log = network.hosts.parent / f"{name}.log"
        self.process = None
        self.first_pid = None
        self.id = output_of("buildah", "from", "--pull-never", IMAGE)
        self.config = json.loads(output_of("buildah", "inspect", self.id))["Docker"]["config"]
        self.options = [f"--hostname={name}", "--no-hosts", f"--volume={network.hosts}:/etc/hosts:ro"]
        # Tini is not process 1 here, and would otherwise reap no orphans.
        self.options += ["--env=TINI_SUBREAPER=1"]
        self.options += [f"--env={key}={value}" for key, value in environment.items()]
        self.options += [f"--volume={volume}" for volume in volumes]
        # Buildah may mount the image's anonymous volume over ours. The final dash removes it from this container.
        for target in {volume.split(":")[1] for volume in volumes} & self.config["Volumes"].keys():
            output_of("buildah", "config", f"--volume={target}-", self.id)

    def command_line(self, command):
        """Joins a running container, as `docker exec` does. A second `buildah run` would disturb its mounts."""
        if self.first_pid:
            process = Path(f"/proc/{self.first_pid}")
            owner = process.stat()
            enter = ["nsenter", f"--target={self.first_pid}", "--mount", "--net", "--uts", "--root", "--wd"]
            enter += [f"--setuid={owner.st_uid}", f"--setgid={owner.st_gid}"]
            return [*enter, "env", "-i", *strings_in(process / "environ"), *command]
        return ["ip", "netns", "exec", self.name, "buildah", "run", *self.options, self.id, "--", *command]

    def run(self, *command):
        self.expect_running()
        return subprocess.run(
            self.command_line(command),
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=TIMEOUT_SECONDS,
        )

    def succeeds(self, *command):
        print(f"{self.name}> {shlex.join(command)}".replace(PASSWORD, "PASSWORD"), flush=True)
        result = self.run(*command)
        expect(result.returncode == 0, f"exit code {result.returncode}: {result.stdout}")
        return result.stdout

    def start(self, arguments=None):
        self.spawn(self.config["Entrypoint"] + (arguments or self.config["Cmd"]))

    def spawn(self, command):
        print(f"{self.name}> starts, with the log {self.log}", flush=True)
        with self.log.open("a") as log:
            self.process = subprocess.Popen(
                self.command_line(command), stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not self.first_pid:
            self.expect_running()
            expect(time.monotonic() < deadline, f"{self.name} did not start: {self.log.read_text()}")
            time.sleep(0.2)
            self.first_pid = find_descendant(self.process.pid, command)

    def expect_running(self):
        if self.process:
            expect(self.process.poll() is None, f"{self.name} exited: {self.log.read_text()}")

    def await_success(self, *command):
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while (result := self.run(*command)).returncode != 0:
            expect(time.monotonic() < deadline, f"{self.name}: {shlex.join(command)} keeps failing: {result.stdout}")
            time.sleep(2)

    def health_check(self):
        kind, *command = self.config["Healthcheck"]["Test"]
        expect(kind == "CMD", f"a health check of the kind {kind} is not supported")
        return command

    def stop(self):
        """Sends SIGTERM to the container's first process, as `docker stop` does. Buildah itself would kill it."""
        print(f"{self.name}> SIGTERM", flush=True)
        os.kill(self.first_pid, signal.SIGTERM)
        code = self.process.wait(TIMEOUT_SECONDS)
        expect(code == 0, f"{self.name} stopped with exit code {code}: {self.log.read_text()}")


def create_volume(directory):
    """Like Docker, gives a new volume the owner and mode of the image's directory."""
    if not directory.exists():
        container = output_of("buildah", "from", "--pull-never", IMAGE)
        output_of("cp", "-a", output_of("buildah", "mount", container) + "/var/lib/stationmaster", directory)
        output_of("buildah", "rm", container)
    return directory


def send_orders(container, *options):
    container.succeeds("stationmaster", "produce", "orders", "order-${seq}", "--template", "--count=100", *options)


def expect_orders(container, *options):
    lines = container.succeeds("stationmaster", "peek", "orders", "--count=1000", *options).splitlines()
    orders = [line for line in lines if line.startswith("order-")]
    expect(len(orders) == len(set(orders)) == 100, f"expected 100 different orders, got: {lines}")


def try_single(work):
    network = Network(work, ["single"])
    volumes = [f"{create_volume(work / 'data')}:/var/lib/stationmaster"]

    first = Container("single", network, {"ROOT_PASSWORD": PASSWORD}, volumes)
    expect(first.succeeds("id", "-u").strip() != "0", "the image runs as root")
    expect(first.run(*first.health_check()).returncode != 0, "the health check passes without a cluster")
    first.start()
    first.await_success(*first.health_check())
    first.await_success("stationmaster", "status", "--strict")
    first.succeeds("stationmaster", "check", "--order")
    send_orders(first)
    first.stop()

    second = Container("single", network, {"ROOT_PASSWORD": PASSWORD}, volumes)
    second.start()
    second.await_success(*second.health_check())
    second.await_success("stationmaster", "status", "--strict")
    expect_orders(second)
    second.stop()


def environment_of(service):
    """Both variables that the user exports are passwords."""
    variable = re.compile(r"\$\{(STATIONMASTER|POSTGRES)_PASSWORD(:[^}]*)?\}")
    return {key: variable.sub(PASSWORD, value) for key, value in service.get("environment", {}).items()}


def volumes_of(service, work):
    for volume in service["volumes"]:
        if isinstance(volume, str):
            volume = dict(zip(("source", "target"), volume.split(":"), strict=False))
        source = create_volume(work / volume["source"]) / volume.get("volume", {}).get("subpath", "")
        expect(source.is_dir(), f"the subpath {source} does not exist")
        yield f"{source}:{volume['target']}:{'ro' if volume.get('read_only') else 'rw'}"


def start_postgres(service, network, work):
    """The image's own PostgreSQL stands in for the official image, with the database and login that it would create."""
    script = """
        PATH=$(dirname "$(find /usr/lib/stationmaster -name initdb)"):$PATH
        export PGDATA=/var/lib/stationmaster/postgres
        initdb --username "$POSTGRES_USER" --pwfile <(echo "$POSTGRES_PASSWORD") --encoding UTF8
        echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
        echo "CREATE DATABASE $POSTGRES_USER" | postgres --single postgres
        exec postgres -h '*' -k ''
    """
    volumes = [f"{create_volume(work / 'postgres')}:/var/lib/stationmaster"]
    postgres = Container("postgres", network, environment_of(service), volumes)
    postgres.spawn(["tini", "--", "bash", "-ec", script])
    postgres.await_success(*connection_to("postgres", 5432))


def connection_to(host, port):
    return ["bash", "-c", f"exec 3<>/dev/tcp/{host}/{port}"]


def try_compose(work):
    services = yaml.safe_load(Path(__file__).with_name("compose.yaml").read_text())["services"]
    network = Network(work, services)
    start_postgres(services.pop("postgres"), network, work)

    def create(name, service):
        expect(service["image"] == IMAGE, f"{name} has the unknown image {service['image']}")
        return Container(name, network, environment_of(service), list(volumes_of(service, work)))

    setup = services.pop("init")
    init = create("init", setup)
    init.succeeds(*init.config["Entrypoint"], *shlex.split(setup["command"]))

    containers = {name: create(name, service) for name, service in services.items()}
    for name, container in containers.items():
        container.start(shlex.split(services[name]["command"]))
    for name, container in containers.items():
        if not services[name].get("healthcheck", {}).get("disable"):
            container.await_success(*container.health_check())
        # Docker forwards a published port to the container's address, not to its loopback.
        for mapping in services[name]["ports"]:
            container.await_success(*connection_to(name, mapping.split(":")[-1]))

    def through(gateway):
        ca = "/var/lib/stationmaster/cluster/clients/ca.pem"
        return [f"--api=https://{gateway}:9000", f"--tls-ca={ca}", f"--password={PASSWORD}"]

    init.await_success("stationmaster", "status", "--strict", *through("gateway1"))
    init.succeeds("stationmaster", "station", "create", "orders", "--replicas=3", *through("gateway1"))
    send_orders(init, *through("gateway1"))
    expect_orders(init, *through("gateway2"))
    for container in reversed(containers.values()):
        container.stop()


if __name__ == "__main__":
    directory = Path(sys.argv[2])
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir()
    {"single": try_single, "compose": try_compose}[sys.argv[1]](directory)
