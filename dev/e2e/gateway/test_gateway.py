"""A marketplace over HTTP: with curl, with a client library of OAuth 2, and from a web page of another origin."""

import functools
import http.server
import json
import pathlib
import subprocess
import threading

import pytest
from oauthlib.oauth2 import BackendApplicationClient, InvalidGrantError, LegacyApplicationClient
from requests.auth import HTTPBasicAuth
from requests_oauthlib import OAuth2Session

from conftest import HERE, curl

CLIENT = HTTPBasicAuth('postman', 'Postman 123%!')
BROWSER = pathlib.Path(__file__).resolve().parents[1] / 'js/gateway/shop.mjs'


@pytest.fixture(autouse=True)
def plain_http(monkeypatch):
    monkeypatch.setenv('OAUTHLIB_INSECURE_TRANSPORT', '1')


def test_people_trade_with_curl(market):
    status, tokens = curl(
        '--user', 'postman:Postman 123%!', '--data-urlencode', 'username=victor', '--data-urlencode', 'password=victor & co',
        '--data', 'grant_type=password', f'{market.url}/oauth/token')
    assert status == 200
    assert (tokens['token_type'], tokens['expires_in'], tokens['scope']) == ('bearer', 900, 'resource_owners')

    def ask(method, path, body=None):
        data = [] if body is None else ['--header', 'Content-Type: application/json', '--data-raw', json.dumps(body)]
        return curl('--request', method, '--header', f'Authorization: Bearer {tokens["access_token"]}', *data, market.url + path)

    assert ask('POST', '/market/item', {'name': 'blue/green vase', 'price': 10, 'deadline': 5}) == (200, True)
    assert ask('POST', '/market/bidder', {'name': 'victor'}) == (200, True)
    assert ask('PUT', '/market/item/blue%2Fgreen%20vase', {'price': 12.5}) == (200, True)
    status, item = ask('GET', '/v1.0/market/item/blue%2Fgreen%20vase')
    assert (status, item['price'], item['winner']) == (200, 12.5, 'victor')
    assert item in ask('GET', '/market')[1]
    assert ask('DELETE', '/market/bidder/victor') == (200, True)
    assert ask('GET', '/market/item/nothing') == (404, {'code': 'com.example.error.not_found', 'message': 'nobody sells nothing'})
    assert ask('POST', '/market/item', {'name': 'x'})[0] == 400
    assert curl(f'{market.url}/market')[0] == 401


def test_a_client_of_oauth_gets_renews_and_revokes_tokens(market):
    session = OAuth2Session(client=LegacyApplicationClient('postman'))
    first = session.fetch_token(f'{market.url}/oauth/token', username='victor', password='victor & co', auth=CLIENT)
    assert session.get(f'{market.url}/market').status_code == 200

    second = session.refresh_token(f'{market.url}/oauth/token', auth=CLIENT)
    assert second['refresh_token'] != first['refresh_token']
    assert session.get(f'{market.url}/market').status_code == 200

    url, headers, body = session._client.prepare_token_revocation_request(f'{market.url}/oauth/revoke', second['refresh_token'], 'refresh_token')
    assert session.post(url, data=body, headers=headers, auth=CLIENT, withhold_token=True).status_code == 200
    assert session.get(f'{market.url}/market').status_code == 401
    with pytest.raises(InvalidGrantError):
        session.refresh_token(f'{market.url}/oauth/token', auth=CLIENT)


def test_a_client_has_a_token_of_its_own(market):
    session = OAuth2Session(client=BackendApplicationClient('postman'))
    session.fetch_token(f'{market.url}/oauth/token', auth=CLIENT)
    assert session.get(f'{market.url}/market').status_code == 200
    assert session.post(f'{market.url}/market/bidder', json={'name': 'postman'}).status_code == 403


@pytest.fixture
def shop():
    """The origin of a web page, which is not that of the API."""
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=HERE / 'shop')
    with http.server.ThreadingHTTPServer(('127.0.0.1', 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f'http://shop.example:{server.server_port}'
        server.shutdown()


def test_a_web_page_of_another_origin_trades(market, shop):
    done = subprocess.run(['node', BROWSER, f'{shop}/?api={market.url}'], capture_output=True, text=True, timeout=60, check=False)
    assert done.returncode == 0, done.stderr
    assert json.loads(done.stdout) == {
        'refused': '400 invalid_grant',
        'items': ['teapot for 7'],
        'after the bid': ['teapot for 8, won by ann'],
        'unknown': '404 nobody sells cup',
        'without a login': '401 authentication_required',
    }
