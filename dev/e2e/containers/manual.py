"""Reads examples from the manual, so that tests run the very text that operators copy."""

import pathlib
import re
import textwrap

DOCS = pathlib.Path(__file__).resolve().parents[3] / 'docs'
_BLOCK = re.compile(r'^```\w*\n((?s:.*?))^```|(?<=\n\n)((?: {4}.*\n)+)', re.MULTILINE)


def example(page: str, part: str) -> str:
    """Returns the page's only fenced or indented block that contains `part`."""
    blocks = [textwrap.dedent(fenced or indented) for fenced, indented in _BLOCK.findall((DOCS / page).read_text(encoding='utf-8'))]
    found = [block for block in blocks if part in block]
    assert len(found) == 1, f'{page} has {len(found)} examples with {part!r}'
    return found[0]
