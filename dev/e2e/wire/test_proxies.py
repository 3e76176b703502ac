"""A node behind a proxy that it does not trust yet."""

import http.client
import json

from harness.node import Node

WARNING = 'forwarding headers from an untrusted peer'


def advertised(node: Node) -> str:
    connection = http.client.HTTPConnection(*node.address('http'), timeout=60)
    connection.request('GET', '/.well-known/oauth-protected-resource/mcp/realm1', headers={'X-Forwarded-For': '192.0.2.7', 'X-Forwarded-Proto': 'https'})
    resource = json.load(connection.getresponse())['resource']
    connection.close()
    return resource


def test_the_node_says_once_what_to_set_and_the_setting_helps() -> None:
    trusting = {'listeners__http__trusted_proxies': '127.0.0.1/32', 'listeners__http__forwarded_header': 'x-forwarded-for'}
    for settings, scheme, warnings in (({}, 'http://', 1), (trusting, 'https://', 0)):
        with Node(**settings) as node:
            assert all(advertised(node).startswith(scheme) for _ in range(3))
            node.stop()
            assert node.log().count(WARNING) == warnings
