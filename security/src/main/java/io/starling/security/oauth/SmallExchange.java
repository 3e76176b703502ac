package io.starling.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.wamp.retry.RetryAfter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A request to a web server that answers with a small text. Its time covers all of it, however
 * slowly the server speaks, and the connection is for this request alone.
 */
public final class SmallExchange {

  /** The longest answer, in bytes. */
  private static final int LENGTH_MAX = 256 << 10;

  private static final int MORE = LENGTH_MAX + 1;
  private static final int TOO_MANY = 429;

  /** The server has too much to do. */
  static final class Busy extends IOException {

    private static final long serialVersionUID = 1;

    private final Duration pause;

    /**
     * Makes one.
     *
     * @param pause how long the server wishes to be left alone; zero when it does not say
     */
    Busy(int status, Duration pause) {
      super("the response has the status " + status);
      this.pause = pause;
    }

    Duration pause() {
      return pause;
    }
  }

  private SmallExchange() {}

  /**
   * Sends a request, without following redirections, and waits for the answer.
   *
   * @param connection has the address and headers, and is not connected
   * @param body empty to get a document; else it is posted
   * @throws IOException when there is no answer with the status 200, with the reason
   */
  public static String of(HttpURLConnection connection, byte[] body, Duration timeout)
      throws IOException {
    FutureTask<String> exchange = new FutureTask<>(() -> exchange(connection, body));
    Thread.startVirtualThread(exchange); // To interrupt one closes its connection.
    try {
      return exchange.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException late) {
      throw new SocketTimeoutException("no response within " + timeout.toMillis() + " ms");
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof IOException told
          ? told
          : new IOException(failed.getCause());
    } finally {
      exchange.cancel(true);
    }
  }

  private static String exchange(HttpURLConnection connection, byte[] body) throws IOException {
    connection.setInstanceFollowRedirects(false);
    connection.setUseCaches(false);
    connection.setRequestProperty("Accept", "application/json");
    connection.setRequestProperty("Connection", "close");
    try {
      if (body.length > 0) {
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(body.length); // Else it may be sent twice.
        try (OutputStream out = connection.getOutputStream()) {
          out.write(body);
        }
      }
      int status = connection.getResponseCode();
      if (status == TOO_MANY || status == HttpURLConnection.HTTP_UNAVAILABLE) {
        throw new Busy(
            status, RetryAfter.parse(connection.getHeaderField("Retry-After"), Instant.now()));
      }
      if (status != HttpURLConnection.HTTP_OK) {
        throw new IOException("the response has the status " + status);
      }
      long length = connection.getContentLengthLong(); // Less than 0 when only the end tells it.
      try (InputStream in = connection.getInputStream()) {
        byte[] answer = in.readNBytes((int) Math.min(length < 0 ? MORE : length, MORE));
        if (answer.length == MORE) {
          throw new IOException("the response is longer than " + LENGTH_MAX + " bytes");
        }
        if (answer.length < length) {
          throw new EOFException("the response is incomplete");
        }
        return new String(answer, UTF_8);
      }
    } finally {
      connection.disconnect();
    }
  }
}
