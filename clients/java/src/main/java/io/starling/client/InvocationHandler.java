package io.starling.client;

import org.jspecify.annotations.Nullable;

/**
 * Handles the invocations of a registration. Each invocation is a separate task on the client's
 * executor, so they run concurrently; {@link RegisterRequest#withConcurrency} sets a limit. The
 * handler may block.
 */
@FunctionalInterface
public interface InvocationHandler {

  /**
   * Handles an invocation.
   *
   * @return the result. A {@link io.starling.wamp.message.Payload}, {@link PassthruPayload} or
   *     {@link CallResult} is sent unchanged, and a {@link java.util.concurrent.CompletionStage} is
   *     awaited. Null means no result, and any other value becomes the only positional argument
   * @throws WampException to respond with this error
   * @throws Exception to respond with {@code wamp.error.runtime_error}. The client logs it, and
   *     {@link ErrorMessages} decides which callers get its message
   */
  @Nullable Object handle(Invocation invocation) throws Exception;
}
