"""A collector of OpenTelemetry: it takes OTLP over HTTP, and serves an empty page to browsers."""

import collections
import gzip
import http.server
import io

Span = collections.namedtuple('Span', 'node trace id parent kind name')
KINDS = {2: 'server', 3: 'client', 4: 'producer', 5: 'consumer'}
VARINT, FIXED64, BYTES, FIXED32 = 0, 1, 2, 5


def _varint(octets):
    octet = octets.read(1)[0]
    return octet if octet < 0x80 else octet - 0x80 + (_varint(octets) << 7)


def _fields(message):
    """The values of a message of Protocol Buffers, by the numbers of their fields."""
    octets, fields = io.BytesIO(message), collections.defaultdict(list)
    while octets.tell() < len(message):
        number, kind = divmod(_varint(octets), 8)
        if kind == VARINT:
            fields[number].append(_varint(octets))
        else:
            fields[number].append(octets.read(_varint(octets) if kind == BYTES else {FIXED64: 8, FIXED32: 4}[kind]))
    return fields


def _spans(request):
    """The numbers are those of opentelemetry/proto/trace/v1/trace.proto."""
    for of_resource in map(_fields, _fields(request)[1]):
        attributes = {pair[1][0]: pair[2][0] for pair in map(_fields, _fields(of_resource[1][0])[1])}
        node = _fields(attributes[b'service.instance.id'])[1][0].decode()
        for of_scope in map(_fields, of_resource[2]):
            for span in map(_fields, of_scope[2]):
                yield Span(node, span[1][0].hex(), span[2][0].hex(), b''.join(span[4]).hex(), KINDS[span[6][0]], span[5][0].decode())


class Collector(http.server.ThreadingHTTPServer):

    def __init__(self):
        super().__init__(('127.0.0.1', 0), _Handler)
        self.url = f'http://127.0.0.1:{self.server_port}'
        self.spans = {}


class _Handler(http.server.BaseHTTPRequestHandler):

    def do_GET(self):
        self._answer('text/html')

    def do_POST(self):
        self.server.spans.update((span.id, span) for span in _spans(gzip.decompress(self._body())))
        self._answer('application/x-protobuf')

    def _body(self):
        if 'Content-Length' in self.headers:
            return self.rfile.read(int(self.headers['Content-Length']))
        chunks = []
        while size := int(self.rfile.readline(), 16):
            chunks.append(self.rfile.read(size + 2)[:size])
        self.rfile.readline()
        return b''.join(chunks)

    def _answer(self, kind):
        self.send_response(200)
        self.send_header('Content-Type', kind)
        self.send_header('Content-Length', '0')
        self.end_headers()

    def log_message(self, *_):
        pass
