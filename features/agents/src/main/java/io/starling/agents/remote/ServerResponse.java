package io.starling.agents.remote;

import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpHeaders;
import io.starling.documents.json.Json;
import io.starling.kit.http.AnswerReader;
import io.starling.kit.http.CallerText;
import io.starling.kit.http.NoAnswer;
import io.starling.kit.http.Unreachable;
import io.starling.kit.http.Upstreams;
import io.starling.kit.secret.SecretMask;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.text.FailureText;
import java.io.ByteArrayOutputStream;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The response to one HTTP request: a JSON-RPC message, or an event stream of them.
 *
 * <p>Threads: one thread waits for messages; any thread may call {@link #cancel}.
 */
final class ServerResponse implements AnswerReader {

  private record Head(int status, HttpHeaders headers) {}

  /** A piece of the body. The connection can wait until it is taken. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Part(byte[] bytes, CompletableFuture<?> taken) {}

  /** The connection pauses while more bytes than this are not charged yet. */
  private static final int WAITING_MAX = 16 << 10;

  /** A growing buffer can take twice the bytes that it holds. */
  private static final long BUFFER_GROWTH = 2;

  private static final CompletableFuture<?> TAKEN = CompletableFuture.completedFuture(null);

  /** Marks the end of the body. No other part is empty. */
  private static final Part END = new Part(new byte[0], TAKEN);

  /** The lowest HTTP status that is not a success. */
  private static final int FIRST_OF_OTHERS = 300;

  private final BlockingQueue<Part> parts = new LinkedBlockingQueue<>();
  private final AtomicLong waiting = new AtomicLong();
  private final ByteArrayOutputStream gathered = new ByteArrayOutputStream();
  private final Address address;
  private final Executor loop;
  private final int sizeMax;
  private final SecretMask credentials;
  private final EventReader events;
  private final CompletableFuture<Head> begun = new CompletableFuture<>();
  private CompletableFuture<Upstreams.Response> answer = new CompletableFuture<>();
  private boolean hasEnded;
  private int status = 200;

  /**
   * Creates the reader of a response.
   *
   * @param sizeMax the maximum message size, in bytes
   * @param credentials masks the request's secrets if the server quotes them
   * @param loop the event loop of the request
   */
  ServerResponse(Address address, int sizeMax, SecretMask credentials, Executor loop) {
    this.address = address;
    this.loop = loop;
    this.credentials = credentials;
    this.sizeMax = sizeMax;
    this.events = new EventReader(sizeMax);
  }

  static ServerFailure tooLong(int sizeMax) {
    return new ServerFailure(
        WampUris.PAYLOAD_SIZE_EXCEEDED,
        "the response is longer than limits.message-size: " + sizeMax + " bytes");
  }

  /** There is no memory for the response. The server may have executed the request. */
  static ServerFailure tooLarge(ValueMemory.Refusal full) {
    return tooLarge(full.text());
  }

  private static ServerFailure tooLarge(String why) {
    return new ServerFailure(WampUris.PAYLOAD_SIZE_EXCEEDED, "the server's answer: " + why);
  }

  /** Attaches the pending HTTP response, and returns this. */
  ServerResponse of(CompletableFuture<Upstreams.Response> coming) {
    answer = coming;
    CompletableFuture<?> _ =
        coming.whenComplete(
            (response, failure) -> {
              if (failure == null) {
                begun.complete(new Head(response.status(), response.headers()));
              } else {
                begun.completeExceptionally(failure);
              }
              parts.add(END);
            });
    return this;
  }

  // ---------------------------------------------------------------------------------- the loop

  /** Takes every long response in pieces, so that its memory is charged while it arrives. */
  @Override
  public boolean takes(int beginning, HttpHeaders headers) {
    return true;
  }

  @Override
  public void begun(int beginning, HttpHeaders headers) {
    begun.complete(new Head(beginning, headers.copy()));
  }

  @Override
  public CompletableFuture<?> received(byte[] part) {
    CompletableFuture<?> taken =
        waiting.addAndGet(part.length) > WAITING_MAX ? new CompletableFuture<>() : TAKEN;
    parts.add(new Part(part, taken));
    return taken;
  }

  // ----------------------------------------------------------------------- the waiting thread

  /** Cancels the request, which closes the connection. */
  void cancel() {
    answer.cancel(false);
  }

  /**
   * Waits for the next message.
   *
   * @param memory is charged for the message
   * @return null at the end of the response
   * @throws ServerFailure if the server is unreachable, or its response is invalid
   */
  @Nullable Map<?, ?> next(LongConsumer memory) throws InterruptedException {
    while (true) {
      EventReader.Event event = events.next();
      if (event != null && !event.data().isBlank()) {
        return message(event.data(), memory);
      }
      if (event == null) {
        if (hasEnded) {
          return null;
        }
        Part part = parts.take();
        if (part.bytes.length == 0) {
          hasEnded = true;
          return whole(memory);
        }
        take(part, memory);
      }
    }
  }

  private void take(Part part, LongConsumer memory) {
    try {
      charge(part.bytes.length, memory);
      if (AnswerReader.isEvents(headers())) {
        events.add(part.bytes);
      } else {
        gather(part.bytes);
      }
    } catch (ServerFailure refused) {
      cancel();
      throw refused;
    }
    waiting.addAndGet(-part.bytes.length);
    if (!part.taken.isDone()) {
      loop.execute(() -> part.taken.complete(null));
    }
  }

  private static void charge(int bytes, LongConsumer memory) {
    try {
      memory.accept(BUFFER_GROWTH * bytes);
    } catch (ValueMemory.Refusal full) {
      throw tooLarge(full);
    } catch (ProtocolViolation tooMany) {
      throw tooLarge(tooMany.text());
    }
  }

  private void gather(byte[] bytes) {
    if (bytes.length > sizeMax - gathered.size()) {
      throw tooLong(sizeMax);
    }
    gathered.writeBytes(bytes);
  }

  /** Returns the last event id; empty if the server does not support resumption. */
  String lastEvent() {
    return events.lastId();
  }

  Duration retry() {
    return events.retry();
  }

  private Map<?, ?> message(String text, LongConsumer memory) {
    try {
      if (Json.read(text, memory) instanceof Map<?, ?> message) {
        return isError(message) ? masked(message) : message;
      }
    } catch (ValueMemory.Refusal full) {
      throw tooLarge(full);
    } catch (ProtocolViolation tooMany) {
      throw tooLarge(tooMany.text());
    } catch (IllegalArgumentException unsound) {
      throw new ServerFailure(
          WampUris.RUNTIME_ERROR, "the server's answer " + unsound.getMessage());
    }
    throw new ServerFailure(WampUris.RUNTIME_ERROR, "the server's response is not an object");
  }

  private static boolean isError(Map<?, ?> message) {
    return message.containsKey("error")
        || (message.get("result") instanceof Map<?, ?> result
            && Boolean.TRUE.equals(result.get("isError")));
  }

  private Map<?, ?> masked(Map<?, ?> message) {
    return (Map<?, ?>) Objects.requireNonNull(credentials.hideIn(message));
  }

  /** Returns the message of a complete body, or null for an event stream or an empty body. */
  private @Nullable Map<?, ?> whole(LongConsumer memory) {
    if (isBrokenStream()) {
      return null; // Treated as ended, because the stream can be resumed.
    }
    Upstreams.Response response = response();
    gather(response.body());
    String body = gathered.toString(StandardCharsets.UTF_8);
    status = response.status();
    if (status >= FIRST_OF_OTHERS) {
      return HttpRefusals.message(response, address.mask().hide(credentials.hide(body)), memory);
    }
    return body.isEmpty() ? null : message(body, memory);
  }

  private boolean isBrokenStream() {
    return !begun.isCompletedExceptionally()
        && answer.state() == Future.State.FAILED
        && answer.exceptionNow() instanceof NoAnswer
        && AnswerReader.isEvents(headers());
  }

  /** Returns the HTTP status of the last message. */
  int status() {
    return status;
  }

  Upstreams.Response response() {
    return joined(answer);
  }

  private <T> T joined(CompletableFuture<T> future) {
    try {
      return future.join();
    } catch (CancellationException gone) {
      throw ServerFailure.cancelled();
    } catch (CompletionException failed) {
      throw failure(failed.getCause());
    }
  }

  /** Waits for the response headers. */
  HttpHeaders headers() {
    return joined(begun).headers;
  }

  /** Waits for the response headers, and returns whether the status is a success. */
  boolean isWelcome() {
    return joined(begun).status < FIRST_OF_OTHERS;
  }

  private ServerFailure failure(@Nullable Throwable cause) {
    return switch (cause) {
      case ServerFailure known -> known;
      case TimeoutException _ ->
          new ServerFailure(WampUris.TIMEOUT, "the server did not respond in time");
      case TooLongFrameException _ -> tooLong(sizeMax);
      case Unreachable unsent ->
          unreachable(
              unsent,
              switch (unsent.getCause()) {
                    case UnknownHostException _ -> "cannot resolve the host name ";
                    case SSLException _ -> "no TLS: ";
                    case null, default -> "";
                  }
                  + unsent.getMessage());
      case SSLException untrusted -> unreachable(untrusted, "no TLS: " + untrusted.getMessage());
      case DecoderException wrapped when wrapped.getCause() instanceof SSLException untrusted ->
          unreachable(untrusted, "no TLS: " + untrusted.getMessage());
      case null, default ->
          new ServerFailure(
              WampUris.NETWORK_FAILURE,
              cause == null ? "the connection broke" : FailureText.of(cause),
              CallerText.of(cause));
    };
  }

  private static ServerFailure unreachable(Throwable cause, String text) {
    return new ServerFailure(
        WampUris.UNAVAILABLE, text, "the server is unreachable: " + CallerText.of(cause));
  }
}
