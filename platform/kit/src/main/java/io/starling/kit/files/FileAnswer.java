package io.starling.kit.files;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.starling.transport.http.HttpExchange;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The response to a file request.
 *
 * @param part the byte range to send; can be empty
 */
record FileAnswer(HttpResponseStatus status, HttpHeaders headers, FileRange part) {

  /** The chunk size. Larger files are streamed at the client's pace. */
  private static final int PIECE = 128 << 10;

  private static final FileRange NOTHING = new FileRange(0, 0);

  /** Chooses the status, headers and range. */
  static FileAnswer of(Path file, OpenFile opened, HttpExchange exchange) {
    HttpHeaders asked = exchange.headers();
    long size = opened.attributes().size();
    HttpHeaders headers =
        new DefaultHttpHeaders()
            .set(HttpHeaderNames.CONTENT_TYPE, MediaTypes.of(String.valueOf(file.getFileName())))
            .set(HttpHeaderNames.CACHE_CONTROL, "no-cache")
            .set("X-Content-Type-Options", "nosniff");
    boolean compresses = Compression.negotiate(asked, headers, size);
    String tag =
        "\""
            + Long.toHexString(opened.attributes().lastModifiedTime().toMillis())
            + "-"
            + Long.toHexString(size)
            + (compresses ? "-gzip" : "")
            + "\"";
    // Weak, because another node's zlib can produce other bytes.
    headers.set(HttpHeaderNames.ETAG, compresses ? "W/" + tag : tag);
    if (isKnown(asked.get(HttpHeaderNames.IF_NONE_MATCH), tag)) {
      return new FileAnswer(HttpResponseStatus.NOT_MODIFIED, headers, NOTHING);
    }
    if (compresses) {
      headers.set(HttpHeaderNames.CONTENT_ENCODING, "gzip");
      return new FileAnswer(HttpResponseStatus.OK, headers, new FileRange(0, size));
    }
    headers.set(HttpHeaderNames.ACCEPT_RANGES, "bytes");
    String same = asked.get(HttpHeaderNames.IF_RANGE);
    boolean mayBePart =
        exchange.method().equals(HttpMethod.GET) && (same == null || same.equals(tag));
    try {
      FileRange part = FileRange.of(mayBePart ? asked.get(HttpHeaderNames.RANGE) : null, size);
      if (part == null) {
        return new FileAnswer(HttpResponseStatus.OK, headers, new FileRange(0, size));
      }
      long last = part.from() + part.length() - 1;
      headers.set(HttpHeaderNames.CONTENT_RANGE, "bytes " + part.from() + "-" + last + "/" + size);
      return new FileAnswer(HttpResponseStatus.PARTIAL_CONTENT, headers, part);
    } catch (IllegalArgumentException outside) {
      headers.set(HttpHeaderNames.CONTENT_RANGE, "bytes */" + size);
      return new FileAnswer(HttpResponseStatus.REQUESTED_RANGE_NOT_SATISFIABLE, headers, NOTHING);
    }
  }

  private static boolean isKnown(@Nullable String tags, String tag) {
    return tags != null && (tags.strip().equals("*") || tags.contains(tag));
  }

  /**
   * Sends the response, and blocks until it is written or the client disconnects.
   *
   * @throws IOException if the file cannot be read, and nothing was sent
   */
  void send(OpenFile opened, HttpExchange exchange, ReadTurn turn) throws IOException {
    boolean compresses = headers.contains(HttpHeaderNames.CONTENT_ENCODING);
    UnaryOperator<byte[]> encoder =
        compresses ? new GzipEncoder(part.length())::next : UnaryOperator.identity();
    if (part.length() <= PIECE) {
      exchange.respond(
          new DefaultFullHttpResponse(
              HttpVersion.HTTP_1_1,
              status,
              Unpooled.wrappedBuffer(encoder.apply(read(opened, part))),
              headers,
              EmptyHttpHeaders.INSTANCE));
      return;
    }
    if (!compresses) {
      headers.set(HttpHeaderNames.CONTENT_LENGTH, part.length());
    }
    exchange.begin(new DefaultHttpResponse(HttpVersion.HTTP_1_1, status, headers));
    try {
      if (exchange.method().equals(HttpMethod.HEAD)
          || sendPieces(opened, encoder, exchange, turn)) {
        exchange.end();
      }
    } catch (IOException unreadable) {
      exchange.cut();
    }
  }

  private boolean sendPieces(
      OpenFile opened, UnaryOperator<byte[]> encoder, HttpExchange exchange, ReadTurn turn)
      throws IOException {
    long end = part.from() + part.length();
    for (long at = part.from(); at < end; at += PIECE) {
      if (!turn.take()) {
        return false;
      }
      FileRange piece = new FileRange(at, Math.min(PIECE, end - at));
      CompletableFuture<Boolean> sent =
          exchange.writeCharged(Unpooled.wrappedBuffer(encoder.apply(read(opened, piece))));
      turn.pass(); // A slow client must not hold the turn.
      if (!sent.join()) {
        return false;
      }
    }
    return true;
  }

  private static byte[] read(OpenFile opened, FileRange piece) throws IOException {
    ByteBuffer octets = ByteBuffer.allocate((int) piece.length());
    while (octets.hasRemaining()) {
      if (opened.channel().read(octets, piece.from() + octets.position()) < 0) {
        throw new EOFException("the file was truncated while it was being read");
      }
    }
    return octets.array();
  }
}
