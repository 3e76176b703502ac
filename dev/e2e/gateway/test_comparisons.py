"""Sends the same requests through nginx and through the gateway, and decodes the same queries with Node.js and with the gateway."""

import contextlib
import dataclasses
import http.client
import http.server
import json
import shutil
import socket
import subprocess
import threading
from collections.abc import Iterator, Mapping

import pytest

from conftest import Node
from harness.polling import until
from harness.terminal import free_ports

pytestmark = pytest.mark.long

HOST = 'localhost:81'
PROXY_HEADERS = '''
    proxy_set_header Connection "";
    proxy_set_header X-Real-IP $remote_addr;
    proxy_set_header X-Forwarded-For $remote_addr;
    proxy_set_header X-Forwarded-Proto $scheme;
    proxy_set_header X-Forwarded-Host $http_host;
'''
NGINX = '''
daemon off; master_process off; pid nginx.pid; error_log stderr;
events {{}}
http {{
  access_log off; absolute_redirect off; proxy_http_version 1.1;
  client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
  server {{
    listen 127.0.0.1:{port};
    {headers}
    location /same/ {{ proxy_pass {service}; }}
    location /svc/ {{ proxy_pass {service}/api/; }}
    location /svc/admin/ {{ return 401; }}
    location /set/ {{ proxy_pass {service}; proxy_set_header X-User ann; {headers} }}
  }}
}}
'''
# The gateway adds Via, as RFC 9110 demands, and an id. nginx replaces Server. The other two say nothing about the request.
ALWAYS_DIFFERENT = {'request via', 'response x-request-id', 'response server', 'response date', 'response connection'}

Observation = dict[str, object]


@dataclasses.dataclass(frozen=True)
class Case:
    """A request, and each intended difference as the pair of nginx's value and the gateway's."""

    request: str
    headers: Mapping[str, str] = dataclasses.field(default_factory=dict)
    body: str | None = None
    differences: Mapping[str, tuple[object, object]] = dataclasses.field(default_factory=dict)


CASES = [
    Case('GET /same/a%2Fb//c;v=1/?q=tea;milk&r=%zz'),
    Case('GET /same/caf%E9|x'),
    Case('GET /svc/items/'),
    Case('POST /svc/models/a:predict', {'Content-Type': 'application/json'}, '{ }'),
    Case('PUT /set/a', {'Content-Type': 'text/csv', 'X-User': 'eve', 'X_User': 'eve', 'Authorization': 'Bearer a', 'Cookie': 'a=1'}, 'a,b',
         # An action with its own headers does not pass on credentials.
         {'request authorization': ('Bearer a', None), 'request cookie': ('a=1', None)}),
    Case('HEAD /same/a'),
    Case('DELETE /same/a', {'If-Match': '"1"'}),
    Case('OPTIONS /same/a'),
    Case('GET /svc/admin/users'),
    Case('GET /same/a', {'X-Forwarded-For': '192.0.2.7', 'X-Real-IP': '192.0.2.7', 'X-Forwarded-Proto': 'https', 'X-Forwarded-Host': 'a.example'}),
    Case('GET /same/a', {'Keep-Alive': 'timeout=5', 'TE': 'trailers', 'Connection': 'Upgrade', 'Upgrade': 'TLS/1.2'}),
    *(Case('GET /svc/items', {'X-Location': location}) for location in ('{service}/api/items/?a=1', '{service}/other')),
    *(Case('GET /same/a', {'X-Location': location}) for location in ('{service}/same/b?a=1', '{service}/set/a')),
    *(Case(f'GET {path}', {'X-Location': location}) for path in ('/svc/items', '/same/a') for location in ('/api/login', 'https://a.example/api/')),
    # nginx rewrites a location even if it does not serve the result.
    Case('GET /same/a', {'X-Location': '{service}/other'}, differences={'response location': (['/other'], ['{service}/other'])}),
    # nginx decodes the path when it replaces a prefix.
    Case('GET /svc/group%2Fproject', differences={'target': ('/api/group/project', '/api/group%2Fproject')}),
    # nginx passes on the forged and hop-by-hop headers that its configuration does not name.
    Case('GET /same/a', {'Forwarded': 'for=192.0.2.7'}, differences={'request forwarded': ('for=192.0.2.7', None)}),
    Case('GET /same/a', {'X-Forwarded-Prefix': '/a'}, differences={'request x-forwarded-prefix': ('/a', None)}),
    Case('GET /same/a', {'Connection': 'X-Hop', 'X-Hop': '1'}, differences={'request x-hop': ('1', None)}),
    Case('GET /same/a', {'Proxy-Authorization': 'Basic YTpi'}, differences={'request proxy-authorization': ('Basic YTpi', None)}),
    # nginx drops every header with an underscore, and the gateway only those that imitate one of its own.
    Case('GET /same/a', {'Api_Key': '1'}, differences={'request api_key': (None, '1')}),
    # nginx ignores Max-Forwards.
    Case('OPTIONS /same/a', {'Max-Forwards': '2'}, differences={'request max-forwards': ('2', '1')}),
    # nginx routes by one normalization of the path, and forwards what other normalizations would route elsewhere.
    *(Case(f'GET {path}', differences={'status': (401, 400)}) for path in ('/svc/admin%2Fusers', '/svc//admin/users', '/svc/a/../admin/users')),
    *(Case(f'GET {path}', differences={'status': (200, 400)}) for path in ('/svc/admin;a/users', '/svc/ADMIN/users', '/svc/admin%5Cusers')),
    # nginx turns the handshake into a plain GET, and leaves preflights to the service.
    Case('GET /same/a', {'Connection': 'Upgrade', 'Upgrade': 'websocket'}, differences={'status': (200, 501)}),
    Case('OPTIONS /same/a', {'Origin': 'http://localhost', 'Access-Control-Request-Method': 'PUT'}, differences={'status': (200, 204)}),
]
QUERIES = [
    'q=tea;milk', ';', 'a=1&a=2&b&a=', '&&a&&', '=', '=a', 'a==b=', '?a=?', 'a+b=c+%2B%20', 'a=%', 'a=%4', 'a=%zz%41', 'a=%%41', 'a=%2541', '%26=%3D',
    'a=b%00%0D%0A', 'caf%C3%A9=%F0%9F%90%A6', 'a=%EF%BB%BFb', '%EF%BB%BFa=b', 'a[]=1&a[b]=2', '__proto__=1', 'a=%u0041',
]
FORMS = [*QUERIES, 'a=b#c', 'a=b c\r\n', 'café=🐦&caf%C3%A9=2']


class Echo(http.server.BaseHTTPRequestHandler):
    """Reports the request in a header, because a response to HEAD has no body."""

    def respond(self) -> None:
        method, target, _ = self.requestline.split(' ')
        body = self.rfile.read(int(self.headers.get('Content-Length', '0'))).decode()
        headers = {f'request {name.lower()}': ', '.join(self.headers.get_all(name, [])) for name in self.headers}
        self.send_response(200)
        self.send_header('X-Echo', json.dumps({'method': method, 'target': target, 'body': body, **headers}))
        for name, value in (('Content-Length', '0'), ('Keep-Alive', 'timeout=9'), ('Set-Cookie', 'a=1'), ('Set-Cookie', 'b=2')):
            self.send_header(name, value)
        if 'X-Location' in self.headers:
            self.send_header('Location', self.headers['X-Location'])
        self.end_headers()

    do_GET = do_HEAD = do_POST = do_PUT = do_DELETE = do_OPTIONS = respond  # noqa: N815


@pytest.fixture(scope='module')
def service() -> Iterator[str]:
    with http.server.ThreadingHTTPServer(('127.0.0.1', 0), Echo) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f'http://127.0.0.1:{server.server_port}'
        server.shutdown()


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(('127.0.0.1', port)) == 0


@pytest.fixture(scope='module')
def nginx(service: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[int]:
    directory = tmp_path_factory.mktemp('nginx')
    [port] = free_ports(1)
    (directory / 'nginx.conf').write_text(NGINX.format(port=port, service=service, headers=PROXY_HEADERS), encoding='utf-8')
    with subprocess.Popen([shutil.which('nginx') or '/usr/sbin/nginx', '-e', 'stderr', '-p', directory, '-c', 'nginx.conf']) as process:
        try:
            until(lambda: is_listening(port), 'nginx starts')
            yield port
        finally:
            process.terminate()


@pytest.fixture(scope='module')
def gateway(service: str, tmp_path_factory: pytest.TempPathFactory) -> Iterator[int]:
    def forward(**keys: object) -> dict[str, object]:
        return {method: {'action': {'type': 'forward', 'host': service, **keys}} for method in ('get', 'post', 'put', 'delete', 'options')}

    def show(value: str) -> dict[str, object]:
        return {'action': {'type': 'static'}, 'response': {'on_result': {'body': value}}}

    paths = {
        '/same/[...]': forward(),
        '/svc/[...]': forward(host=f'{service}/api', path='{{request.path_info}}'),
        '/svc/admin/[...]': {'security': {'type': 'basic'}, **forward()},
        '/set/[...]': forward(headers={'x-user': 'ann'}),
        '/fields': {'accepts': ['application/x-www-form-urlencoded'], 'get': show('{{request.query_lists}}'), 'post': show('{{request.body}}')},
    }
    file = tmp_path_factory.mktemp('gateway') / 'api.json'
    file.write_text(json.dumps({'id': 'proxy', 'realm_uri': 'realm1', 'versions': {'1': {'base_path': '/', 'paths': paths}}}), encoding='utf-8')
    with Node(gateway__specifications=f'["{file}"]', gateway__forward__allow='[127.0.0.0/8]') as node:
        yield int(node.address('http')[1])


def send(port: int, request: str, headers: Mapping[str, str], body: str | None) -> tuple[http.client.HTTPResponse, bytes]:
    method, target = request.split(' ')
    with contextlib.closing(http.client.HTTPConnection('127.0.0.1', port, timeout=30)) as connection:
        connection.request(method, target, None if body is None else body.encode(), {'Host': HOST, **headers})
        response = connection.getresponse()
        return response, response.read()


def observe(port: int, case: Case, service: str) -> Observation:
    """Returns what the client and the service have received. Of a request that was not forwarded, only the status counts."""
    response, _ = send(port, case.request, {name: value.format(service=service) for name, value in case.headers.items()}, case.body)
    if 'X-Echo' not in response.headers:
        return {'status': response.status}
    headers = {
        f'response {name.lower()}': [value.replace(service, '{service}') for value in response.headers.get_all(name, [])]
        for name in response.headers if name.lower() != 'x-echo'}
    return {'status': response.status, **headers, **json.loads(response.headers['X-Echo'])}


@pytest.mark.parametrize('case', CASES, ids=lambda case: ' '.join([case.request, *case.headers]))
def test_the_gateway_differs_from_nginx_only_as_intended(case: Case, service: str, nginx: int, gateway: int) -> None:
    theirs, ours = observe(nginx, case, service), observe(gateway, case, service)

    compared = {'status'} if theirs['status'] != ours['status'] else {*theirs, *ours} - ALWAYS_DIFFERENT
    assert {key: (theirs.get(key), ours.get(key)) for key in compared if theirs.get(key) != ours.get(key)} == case.differences


def test_queries_and_forms_are_decoded_like_url_search_params(gateway: int) -> None:
    # The ampersand keeps the constructor from removing a leading question mark.
    script = 'console.log(JSON.stringify(JSON.parse(process.argv[1]).map(form => [...new URLSearchParams("&" + form)])))'
    decoded = json.loads(subprocess.run(['node', '-e', script, json.dumps(FORMS)], capture_output=True, check=True).stdout)

    for form, pairs in zip(FORMS, decoded, strict=True):
        expected = {name: [value for other, value in pairs if other == name] for name, _ in pairs}
        fields = json.loads(send(gateway, 'POST /fields', {'Content-Type': 'application/x-www-form-urlencoded'}, form)[1])
        assert fields == {name: values if len(values) > 1 else values[0] for name, values in expected.items()}, form
        if form in QUERIES:
            assert json.loads(send(gateway, f'GET /fields?{form}', {}, None)[1]) == expected, form
