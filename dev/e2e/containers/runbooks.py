"""The links from the alert rules to the manual."""

import re
import urllib.parse
from collections.abc import Callable

from e2e.containers.podman import ROOT


def assert_runbooks_are_served(get: Callable[[str], str]) -> None:
    """`get` returns the page at a path of the admin listener."""
    rules = (ROOT / 'docker/monitoring/rules/starling.yml').read_text(encoding='utf-8')
    links = [urllib.parse.urlsplit(link) for link in re.findall(r'runbook_url: (\S+)', rules)]
    pages = {path: get(path) for path in {link.path for link in links}}
    assert len(links) == rules.count('- alert:') > 0
    assert [link.geturl() for link in links if link.fragment and f'id="{link.fragment}"' not in pages[link.path]] == []
