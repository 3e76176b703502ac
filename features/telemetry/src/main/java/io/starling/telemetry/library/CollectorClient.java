package io.starling.telemetry.library;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.Compressor;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.MessageWriter;
import io.starling.kit.http.BlockingClient;
import io.starling.kit.http.OutboundPolicy;
import io.starling.kit.http.Upstream;
import io.starling.kit.http.Upstreams;
import io.starling.settings.Secret;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.retry.RetryAfter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends the SDK's requests with the node's HTTP client. It blocks the exporting thread. */
final class CollectorClient implements HttpSender {

  private static final Backoff RETRY =
      Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(5));
  private static final int RETRIES = 3;

  /** The statuses that OTLP says to retry. */
  private static final Set<Integer> RETRYABLE = Set.of(429, 502, 503, 504);

  private record Status(int getStatusCode, String getStatusMessage) implements HttpResponse {
    @Override
    public byte[] getResponseBody() {
      return new byte[0];
    }
  }

  private final HttpSenderConfig config;
  private final Supplier<Map<String, Secret>> configured;
  private final BlockingClient client;

  /** The end of the collector's latest {@code Retry-After}, which applies to all batches. */
  private volatile long notBefore = System.nanoTime();

  /**
   * Creates a client.
   *
   * @param configured headers that replace the SDK's headers of the same names
   */
  CollectorClient(
      HttpSenderConfig config, Supplier<Map<String, Secret>> configured, OutboundPolicy policy) {
    this.config = config;
    this.client = new BlockingClient(policy, 1 << 20);
    this.configured = configured;
    HttpHeaders _ = headers(); // Refuses malformed ones at the start.
  }

  private HttpHeaders headers() {
    HttpHeaders headers = new DefaultHttpHeaders();
    config.getHeadersSupplier().get().forEach(headers::set);
    configured.get().forEach((name, value) -> headers.set(name, value.reveal()));
    headers.set(HttpHeaderNames.CONTENT_TYPE, config.getContentType());
    Compressor compressor = config.getCompressor();
    if (compressor != null) {
      headers.set(HttpHeaderNames.CONTENT_ENCODING, compressor.getEncoding());
    }
    return headers;
  }

  @Override
  public void send(MessageWriter spans, Consumer<HttpResponse> done, Consumer<Throwable> failed) {
    try {
      byte[] body = encode(spans);
      int retries = config.getRetryPolicy() == null ? 0 : RETRIES;
      int status = post(body);
      for (int failures = 1; failures <= retries && RETRYABLE.contains(status); failures++) {
        Thread.sleep(RETRY.delay(failures, ThreadLocalRandom.current()));
        status = post(body);
      }
      if (HttpStatusClass.SUCCESS.contains(status)) {
        done.accept(new Status(status, ""));
      } else {
        failed.accept(new IOException("it responds with " + HttpResponseStatus.valueOf(status)));
      }
    } catch (IOException | InterruptedException | IllegalArgumentException failure) {
      failed.accept(failure);
    }
  }

  private byte[] encode(MessageWriter spans) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    Compressor compressor = config.getCompressor();
    try (OutputStream out = compressor == null ? body : compressor.compress(body)) {
      spans.writeMessage(out);
    }
    return body.toByteArray();
  }

  private int post(byte[] body) throws IOException, InterruptedException {
    while (notBefore - System.nanoTime() > 0) {
      Thread.sleep(Duration.ofNanos(notBefore - System.nanoTime()));
    }
    URI url = config.getEndpoint();
    Upstreams.Request request =
        new Upstreams.Request(
            HttpMethod.POST,
            Upstream.targetOf(url),
            headers(),
            body,
            config.getConnectTimeout(),
            config.getTimeout(),
            RETRIES);
    Upstreams.Response response = client.send(Upstream.originOf(url), request);
    Duration asked =
        RetryAfter.parse(response.headers().get(HttpHeaderNames.RETRY_AFTER), Instant.now());
    if (RETRYABLE.contains(response.status()) && asked.isPositive()) {
      notBefore = System.nanoTime() + asked.toNanos();
    }
    return response.status();
  }

  @Override
  public CompletableResultCode shutdown() {
    client.close();
    return CompletableResultCode.ofSuccess();
  }
}
