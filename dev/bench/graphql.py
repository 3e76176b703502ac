"""Measures the CPU time of a one-field GraphQL query, and of the same call through the HTTP API gateway.

    dev/run graphql [REQUESTS]

Needs wrk. One node serves both with the same callee. After a warm-up, the two take turns for five rounds of at least REQUESTS (100,000) requests
on 64 connections. It prints the medians of the node's CPU time per request, and fails if the query costs more than twice the gateway request.
"""

import contextlib
import json
import re
import signal
import statistics
import subprocess
import sys
import urllib.request

from harness.cpu import cpu_seconds
from harness.node import COMMAND, Node

ROUNDS = 5
WARM_UP = 2
RATIO_MAX = 2
SCHEMA = 'type Query { echo(id: ID!): String @call(procedure: "com.example.echo", args: ["{{args.id}}"]) }'
QUERY = json.dumps({'query': 'query ($id: ID!) { echo(id: $id) }', 'variables': {'id': 'tea'}})
API = {'id': 'bench', 'realm_uri': 'realm1', 'versions': {'1': {'base_path': '/bench', 'paths': {'/echo': {'post': {
    'action': {'type': 'wamp_call', 'procedure': 'com.example.echo', 'args': ['{{request.body.id}}']},
    'response': {'on_result': {'body': '{{action.result.args |> head}}'}}}}}}}}
CASES = {'gateway': ('/bench/echo', '{"id": "tea"}', '"tea"'), 'GraphQL': ('/graphql/realm1', QUERY, '{"data":{"echo":"tea"}}')}


def load(node: Node, text: str, *command: str) -> None:
    file = node.directory / 'document'
    file.write_text(text, encoding='utf-8')
    node.administer(*command, file)


def microseconds(node: Node, case: str, requests: int) -> float:
    path, body, expected = CASES[case]
    url = f"http://{node.ready['listeners']['http']}{path}"
    with urllib.request.urlopen(urllib.request.Request(url, body.encode(), {'Content-Type': 'application/json'})) as response:
        assert response.read().decode().strip() == expected
    script = node.directory / 'post.lua'
    script.write_text(f'wrk.method = "POST"\nwrk.headers["Content-Type"] = "application/json"\nwrk.body = [[{body}]]\n', encoding='utf-8')
    before, done = cpu_seconds([node.pid]), 0
    while done < requests:
        report = subprocess.run(['wrk', '-t1', '-c64', '-d2s', '--timeout', '20s', '-s', script, url], capture_output=True, text=True, check=True).stdout
        assert 'Non-2xx' not in report, report
        done += int(re.findall(r'(\d+) requests in', report)[0])
    return (cpu_seconds([node.pid]) - before) / done * 1e6


def main(requests: int) -> int:
    with Node() as node, contextlib.ExitStack() as running:
        callee = running.enter_context(subprocess.Popen(
            [COMMAND, 'register', 'com.example.echo', '--echo', '--concurrency', '256', '--url', node.url],
            stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True))
        running.callback(callee.terminate)
        assert callee.stderr
        assert any('registered' in line for line in callee.stderr)
        load(node, json.dumps(API), 'api', 'load')
        load(node, SCHEMA, 'graphql', 'load', 'realm1')
        rounds = []
        for _ in range(WARM_UP + ROUNDS):
            rounds.append([microseconds(node, case, requests) for case in CASES])
            print(*(f'{case} {cost:.1f} µs' for case, cost in zip(CASES, rounds[-1], strict=True)), sep=', ', file=sys.stderr)
    gateway, graphql = map(statistics.median, zip(*rounds[WARM_UP:], strict=True))
    print(f'wamp_call request: {gateway:.1f} µs\nGraphQL query: {graphql:.1f} µs, {graphql / gateway:.2f} times as much')
    return 0 if graphql <= RATIO_MAX * gateway else 1


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    sys.exit(main(int(sys.argv[1]) if sys.argv[1:] else 100_000))
