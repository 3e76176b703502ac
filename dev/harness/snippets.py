"""What the manual gives people to copy: its fenced blocks but for drawings. What is only indented is output, or for this repository's own tools."""

import dataclasses
import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parents[2]
_BLOCK = re.compile(r'^```(\w*)\n(.*?)^```', re.DOTALL | re.MULTILINE)


@dataclasses.dataclass(frozen=True)
class Snippet:
    page: str
    line: int
    language: str
    text: str

    def __str__(self):
        return f'{self.page}:{self.line}'


def all_snippets():
    for path in [ROOT / 'README.md', ROOT / 'SECURITY.md', *sorted((ROOT / 'docs').rglob('*.md'))]:
        if path.parent.name in ('tutorial', 'recipes'):  # The suites tutorial, examples and client-python run their code.
            continue
        text = path.read_text(encoding='utf-8')
        for match in _BLOCK.finditer(text):
            if match[1] != 'mermaid':
                yield Snippet(str(path.relative_to(ROOT)), text[:match.start()].count('\n') + 1, match[1], match[2])


def find(page, language, beginning=''):
    """The only snippet of a page and language that begins so."""
    found = [each for each in all_snippets() if (each.page, each.language) == (page, language) and each.text.startswith(beginning)]
    assert len(found) == 1, f'{page} has {len(found)} snippets of {language!r} that begin with {beginning!r}'
    return found[0]
