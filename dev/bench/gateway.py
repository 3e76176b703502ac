"""Measures what requests to the HTTP API gateway cost, beside Debian's nginx.

    dev/run gateway cost          CPU time per request: files, calls, forwarded requests
    dev/run gateway paths         the same with 10 and with 10,000 paths, and requests while these are replaced

Needs wrk and nginx. The CPU time is that of the server's process, divided by the answers that wrk
has counted. REPETITIONS (5) runs of DURATION (5) seconds with 64 connections take turns; medians are printed.
"""

import contextlib
import json
import os
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from typing import NamedTuple

from harness.cpu import cpu_seconds
from harness.node import COMMAND, Node
from harness.polling import until
from harness.terminal import free_ports

REPETITIONS = int(os.environ.get("REPETITIONS", "5"))
DURATION = int(os.environ.get("DURATION", "5"))
BODY = "x" * 254  # 256 bytes as a text in JSON

NGINX = """
worker_processes 1;
daemon off;
pid {work}/{name}.pid;
error_log {work}/{name}.log;
events {{ worker_connections 1024; }}
http {{
  access_log off;
  keepalive_requests 1000000000;
  client_body_temp_path {work}/{name}-body; proxy_temp_path {work}/{name}-proxy; fastcgi_temp_path {work}/{name}-fastcgi;
  uwsgi_temp_path {work}/{name}-uwsgi; scgi_temp_path {work}/{name}-scgi;
  types {{ application/json json; }}
  {upstream}
  server {{ listen 127.0.0.1:{port}; {location} }}
}}
"""


class Machine(contextlib.ExitStack):
    """Starts servers on loopback, and stops them in the end."""

    def __init__(self):
        super().__init__()
        self.work = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.work.chmod(0o755)  # nginx works as another user.

    def _begin(self, command, **options):
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=subprocess.STDOUT, **options)
        self.callback(process.wait)
        self.callback(process.terminate)
        return process

    def nginx(self, name, location, upstream=""):
        """Starts one; returns its URL and the process that does the work."""
        [port] = free_ports(1)
        file = self.work / f"{name}.conf"
        file.write_text(NGINX.format(work=self.work, name=name, port=port, location=location, upstream=upstream))
        process = self._begin(["nginx", "-p", self.work, "-c", file], stdout=subprocess.DEVNULL)
        children = pathlib.Path(f"/proc/{process.pid}/task/{process.pid}/children")
        until(lambda: children.read_text().split(), "nginx starts")
        return f"http://127.0.0.1:{port}", int(children.read_text().split()[0])

    def starling(self, realms):
        """Starts a node; returns the URLs of its listeners and its process."""
        node = self.enter_context(Node(
            data=self.work / "data", gateway__forward__allow="127.0.0.0/8", realms=json.dumps(realms)))
        return {name: f"http://{address}" for name, address in node.ready["listeners"].items()}, node.pid

    def load(self, urls, document):
        """Has the node serve an API; returns the seconds that it took."""
        file = self.work / "api.json"
        file.write_text(json.dumps(document))
        token = (self.work / "data/bootstrap-token").read_text().strip()
        begun = time.monotonic()
        done = subprocess.run(
            ["curl", "-sS", "--fail-with-body", "-u", f"bootstrap:{token}", "-H", "Content-Type: application/json", "--data-binary", f"@{file}", urls["admin-http"] + "/api_specs"],
            capture_output=True, text=True, check=False)
        if done.returncode:
            raise SystemExit(done.stdout + done.stderr)
        return time.monotonic() - begun

    def callee(self, urls):
        """Answers calls of com.example.get with their arguments."""
        url = urls["raw-tcp"].replace("http", "rs")
        options = ["--url", url, "--echo", "--concurrency", "256"]
        process = self._begin([COMMAND, "register", "com.example.get", *options], stdout=subprocess.PIPE, text=True)
        while "registered" not in process.stdout.readline():
            if process.poll() is not None:
                raise SystemExit("the callee has ended")


def wrk(url, seconds=DURATION, script=None, connections=64):
    """Runs it; returns the number of answers, of failures, and the 99th percentile in milliseconds."""
    options = ["-s", script] if script else []
    told = subprocess.run(
        ["wrk", "--latency", "--timeout", "20s", "-t", "1", "-c", str(connections), "-d", f"{seconds}s", *options, url], capture_output=True, text=True, check=True).stdout
    answers = int(re.search(r"(\d+) requests in", told)[1])
    failures = sum(int(number) for number in re.findall(r"(?:Non-2xx or 3xx responses: |connect |read |write |timeout )(\d+)", told))
    number, unit = re.search(r"99%\s+([\d.]+)(us|ms|s)", told).groups()
    return answers, failures, float(number) * {"us": 0.001, "ms": 1, "s": 1000}[unit]


def warm_up(url, answers=100_000, seconds=60):
    """Makes requests until the JVM has compiled what they need."""
    deadline = time.monotonic() + seconds
    while answers > 0 and time.monotonic() < deadline:
        answers -= wrk(url, seconds=2)[0]


class RequestCost(NamedTuple):
    cpu_micros: float
    per_second: float


def measure(cases):
    """Returns the median RequestCost of each case, which is a URL and a process."""
    results = {name: [] for name in cases}
    for url, _ in cases.values():
        warm_up(url)
    for _ in range(REPETITIONS):
        for name, (url, pid) in cases.items():
            before = cpu_seconds([pid])
            answers, failures, _ = wrk(url)
            if failures:
                raise SystemExit(f"{name}: {failures} failures")
            results[name].append(RequestCost((cpu_seconds([pid]) - before) / answers * 1e6, answers / DURATION))
    return {name: RequestCost(*map(statistics.median, zip(*runs))) for name, runs in results.items()}


def api(identifier, paths, **more):
    return {"id": identifier, "realm_uri": "realm1", "versions": {"1": {"base_path": f"/{identifier}", "paths": paths}}, **more}


def path(action, body):
    return {"get": {"action": action, "response": {"on_result": {"body": body}}}}


STATIC = path({"type": "static", "body": BODY}, "{{action.result.body}}")
OPEN = [{"uri": "realm1", "security_enabled": False}]


def cost():
    """Prints what requests cost, beside nginx."""
    with Machine() as machine:
        (machine.work / "body.json").write_text(f'"{BODY}"')
        files = f"location / {{ root {machine.work}; }}"
        upstream, _ = machine.nginx("upstream", files)
        file, file_pid = machine.nginx("files", files)
        address = upstream.removeprefix("http://")
        proxy, proxy_pid = machine.nginx(
            "proxy", 'location / { proxy_pass http://upstream; proxy_http_version 1.1; proxy_set_header Connection ""; }',
            f"upstream upstream {{ server {address}; keepalive 128; keepalive_requests 1000000000; }}")
        urls, pid = machine.starling(OPEN)
        machine.callee(urls)
        call = {"type": "wamp_call", "procedure": "com.example.get", "args": [BODY]}
        machine.load(urls, api("bench", {
            "/static": STATIC,
            "/call": path(call, "{{action.result.args |> head}}"),
            "/[...]": {"get": {"action": {"type": "forward", "host": upstream, "path": "/body.json"}}},
        }))
        measured = measure({
            "nginx, a file": (f"{file}/body.json", file_pid),
            "`static`": (f"{urls['http']}/bench/static", pid),
            "`wamp_call`": (f"{urls['http']}/bench/call", pid),
            "nginx, as a proxy": (f"{proxy}/body.json", proxy_pid),
            "`forward`": (f"{urls['http']}/bench/body.json", pid),
        })
    print("| request | per second | CPU, µs | beside nginx |")
    print("|---|--:|--:|--:|")
    for name, (micros, per_second) in measured.items():
        beside = measured["nginx, as a proxy" if name == "`forward`" else "nginx, a file"].cpu_micros
        print(f"| {name} | {per_second:,.0f} | {micros:.1f} | {'' if 'nginx' in name else f'{micros / beside:.2f}'} |")


def many(number, body=BODY):
    return api("many", {f"/group{i % 100}/item{i}/:id": path({"type": "static", "body": body}, "{{action.result.body}}") for i in range(number)})


def paths():
    """Prints what many paths cost."""
    with Machine() as machine:
        urls, pid = machine.starling(OPEN)
        machine.load(urls, api("few", {f"/group0/item{i}/:id": STATIC for i in range(10)}))
        seconds = machine.load(urls, many(10_000))
        few, most = f"{urls['http']}/few/group0/item7/x", f"{urls['http']}/many/group77/item9977/x"
        measured = measure({"10": (few, pid), "10,000": (most, pid)})
        *_, quiet = wrk(most, seconds=10)
        loads = []

        def replace():
            while len(loads) < 5:
                loads.append(machine.load(urls, many(10_000, body=BODY[:-1] + str(len(loads)))))

        loader = threading.Thread(target=replace)
        loader.start()
        answers, failures, replaced = wrk(most, seconds=15)
        loader.join()
    print("| paths | CPU per request, µs |")
    print("|---|--:|")
    for name, (micros, _) in measured.items():
        print(f"| {name} | {micros:.1f} |")
    print(f"\n10,000 paths are loaded in {seconds:.1f} s. While they are replaced five times, {failures} of {answers} requests fail;")
    print(f"the 99th percentile is {replaced:.1f} ms, and {quiet:.1f} ms without.")


if __name__ == "__main__":
    programs = {"cost": cost, "paths": paths}
    if len(sys.argv) != 2 or sys.argv[1] not in programs:
        raise SystemExit(__doc__)
    if not COMMAND.exists():
        raise SystemExit("build first: ./mvnw -B package -DskipTests")
    programs[sys.argv[1]]()
