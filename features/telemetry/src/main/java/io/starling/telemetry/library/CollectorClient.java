package io.starling.telemetry.library;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import io.opentelemetry.sdk.common.export.MessageWriter;
import io.starling.kit.http.BlockingClient;
import io.starling.kit.http.Upstream;
import io.starling.kit.http.Upstreams;
import io.starling.telemetry.TraceExport.Collector;
import io.starling.wamp.retry.Backoff;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.zip.GZIPOutputStream;

/** Sends the SDK's requests with the node's HTTP client. It blocks the exporting thread. */
final class CollectorClient implements HttpSender, ComponentLoader {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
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

  private final URI url;
  private final HttpHeaders headers = new DefaultHttpHeaders();
  private final BlockingClient client;

  CollectorClient(Collector collector) {
    this.url = URI.create(collector.url());
    this.client = new BlockingClient(collector.outbound(), 1 << 20);
    collector.headers().forEach((name, value) -> headers.set(name, value.reveal()));
    headers.set(HttpHeaderNames.CONTENT_TYPE, "application/x-protobuf");
    headers.set(HttpHeaderNames.CONTENT_ENCODING, HttpHeaderValues.GZIP);
  }

  @Override
  public <T> Iterable<T> load(Class<T> service) {
    HttpSenderProvider provider = _ -> this;
    return service.isInstance(provider) ? List.of(service.cast(provider)) : List.of();
  }

  @Override
  public void send(MessageWriter spans, Consumer<HttpResponse> done, Consumer<Throwable> failed) {
    try {
      ByteArrayOutputStream body = new ByteArrayOutputStream();
      try (OutputStream gzip = new GZIPOutputStream(body)) {
        spans.writeMessage(gzip);
      }
      int status = post(body.toByteArray());
      for (int failures = 1; failures <= RETRIES && RETRYABLE.contains(status); failures++) {
        Thread.sleep(RETRY.delay(failures, ThreadLocalRandom.current()));
        status = post(body.toByteArray());
      }
      done.accept(new Status(status, "status " + status));
    } catch (IOException | InterruptedException failure) {
      failed.accept(failure);
    }
  }

  private int post(byte[] body) throws IOException {
    Upstreams.Request request =
        new Upstreams.Request(
            HttpMethod.POST,
            Upstream.targetOf(url),
            headers.copy(),
            body,
            TIMEOUT,
            TIMEOUT,
            RETRIES);
    return client.send(Upstream.originOf(url), request).status();
  }

  @Override
  public CompletableResultCode shutdown() {
    client.close();
    return CompletableResultCode.ofSuccess();
  }
}
