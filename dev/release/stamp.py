#!/usr/bin/env python3
"""stamp.py FOLDER VERSION: writes the version of a release into an exported copy of the sources.

REPOSITORY_URL names the project's home in the Maven and npm packages, whose registries require it.
The alert rules then link to the manual there, which is reachable even if no node is.
IMAGE is the image that the Helm chart installs by default.
"""

import os
import pathlib
import re
import sys
from xml.sax.saxutils import escape

# Maven, npm, PyPI, Debian and Helm all accept these forms.
VERSION = re.compile(r'(?P<final>(0|[1-9]\d*)(\.(0|[1-9]\d*)){2})(-(?P<stage>dev|alpha|beta|rc)\.(?P<number>0|[1-9]\d*))?')
PYTHON_STAGES = {'dev': '.dev', 'alpha': 'a', 'beta': 'b', 'rc': 'rc'}


def python_version(version: str) -> str:
    """Returns the version as PEP 440 spells it."""
    parts = VERSION.fullmatch(version)
    if not parts:
        raise ValueError(f"'{version}' is not a release version: use a form such as 1.2.3 or 1.2.3-rc.1 (also dev, alpha or beta)")
    return parts['final'] + (PYTHON_STAGES[parts['stage']] + parts['number'] if parts['stage'] else '')


def replace(file: pathlib.Path, pattern: str, value: str) -> None:
    """Replaces the first group of the first match. A file without a match would silently keep its old version."""
    text = file.read_text(encoding='utf-8')
    found = re.search(pattern, text, re.MULTILINE)
    if not found:
        raise ValueError(f'{file} contains nothing that matches {pattern}')
    file.write_text(text[:found.start(1)] + value + text[found.end(1):], encoding='utf-8')


def stamp_version(sources: pathlib.Path, version: str) -> None:
    for_python = python_version(version)
    replace(sources / 'clients/python/pyproject.toml', r'^version = "(.+)"', for_python)
    replace(sources / 'clients/typescript/package.json', r'^  "version": "(.+)"', version)
    replace(sources / 'distribution/helm/starling/Chart.yaml', r'^version: (.+)', version)
    replace(sources / 'distribution/helm/starling/Chart.yaml', r'^appVersion: (.+)', version)
    for file in [*sources.rglob('pom.xml'), *sources.glob('docs/**/*.md')]:
        text = file.read_text(encoding='utf-8')
        text = re.sub(r'(?<=<version>)[\d.]+-SNAPSHOT', version, text)
        text = re.sub(r'(?<=starling-wamp-client-)[\d.]+(?=\.tgz)', version, text)
        file.write_text(re.sub(r'(?<=starling_wamp-)[\d.]+(?=-py3)', for_python, text), encoding='utf-8')


def stamp_home(sources: pathlib.Path, url: str) -> None:
    home = f'<url>{escape(url)}</url>'
    replace(sources / 'pom.xml', r'^()  <licenses>',
            f'  {home}\n  <scm>{home}<connection>scm:git:{escape(url)}.git</connection></scm>\n'
            f'  <developers><developer><name>The Starling contributors</name>{home}</developer></developers>\n')
    replace(sources / 'clients/typescript/package.json', r'^()  "license"', f'  "repository": {{ "type": "git", "url": "git+{url}.git" }},\n')


def stamp_runbooks(sources: pathlib.Path, page: str) -> None:
    for file in sources.glob('docker/monitoring/rules/*.yml'):
        text = file.read_text(encoding='utf-8')
        file.write_text(re.sub(r'(?<=runbook_url: )[^#\s]+', page, text), encoding='utf-8')


def main(folder: str, version: str) -> None:
    sources = pathlib.Path(folder)
    stamp_version(sources, version)
    if url := os.environ.get('REPOSITORY_URL'):
        stamp_home(sources, url)
        stamp_runbooks(sources, f'{url}/blob/v{version}/docs/alarms.md')
    if image := os.environ.get('IMAGE'):
        replace(sources / 'distribution/helm/starling/values.yaml', r'^  repository: (.+)', image)


if __name__ == '__main__':
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    try:
        main(*sys.argv[1:])
    except ValueError as refused:
        sys.exit(str(refused))
