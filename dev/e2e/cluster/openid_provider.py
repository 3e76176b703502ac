"""The OpenID provider of dev/e2e/js/openid, and a login at it without a browser."""

import contextlib
import http.client
import json
import pathlib
import subprocess
import urllib.parse
from collections.abc import Iterator, Mapping

SCRIPT = pathlib.Path(__file__).resolve().parents[1] / 'js/openid/provider.mjs'
DEADLINE_SECONDS = 120
REDIRECTS_MAX = 10


@contextlib.contextmanager
def run_provider(client: Mapping[str, object]) -> Iterator[str]:
    """Yields the issuer of a provider with one client."""
    with subprocess.Popen(['node', '--no-warnings', SCRIPT, json.dumps([client])], stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout
            issuer = next((line.strip() for line in process.stdout if line.startswith('http')), None)
            assert issuer, 'the OpenID provider did not start'
            yield issuer
        finally:
            process.kill()


def log_in(login_url: str, user: str, page: str) -> str:
    """Follows the redirects from a router's login path to the application's page, and returns the browser's header `Cookie`."""
    cookies: dict[str, str] = {}
    url = login_url
    for _ in range(REDIRECTS_MAX):
        if url == page:
            return _header(cookies)
        url = _follow(f'{url}?user={user}' if '/interaction/' in url else url, cookies)
    raise AssertionError(f'the login does not end: {url}')


def _follow(url: str, cookies: dict[str, str]) -> str:
    """Returns the target of a redirect, and stores its cookies. All servers share them, because cookies ignore ports."""
    parts = urllib.parse.urlsplit(url)
    with contextlib.closing(http.client.HTTPConnection(parts.netloc, timeout=DEADLINE_SECONDS)) as connection:
        connection.request('GET', f'{parts.path}?{parts.query}', headers={'Cookie': _header(cookies)})
        response = connection.getresponse()
        assert 'Location' in response.headers, f'{parts.path}: {response.status} {response.read()!r}'
        for cookie in response.headers.get_all('Set-Cookie', []):
            name, _, value = cookie.partition(';')[0].partition('=')
            cookies[name] = value
        return urllib.parse.urljoin(url, str(response.headers['Location']))


def _header(cookies: Mapping[str, str]) -> str:
    return '; '.join(f'{name}={value}' for name, value in cookies.items() if value)
