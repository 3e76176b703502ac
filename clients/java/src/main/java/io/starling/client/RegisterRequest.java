package io.starling.client;

import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.MatchPolicy;
import java.util.Map;

/**
 * A procedure to register, with its options. Immutable; each {@code with} method returns a changed
 * copy.
 *
 * {@snippet :
 * client.register(
 *     RegisterRequest.of("com.shop.price").withInvoke(InvocationPolicy.ROUNDROBIN),
 *     invocation -> priceOf(invocation.args().getFirst()));
 * }
 *
 * @param procedure the procedure or pattern
 * @param options the options
 */
public record RegisterRequest(String procedure, RegisterOptions options) {

  /** Returns a registration of exactly this procedure, not shared. */
  public static RegisterRequest of(String procedure) {
    return new RegisterRequest(procedure, RegisterOptions.DEFAULT);
  }

  /** Sets the match policy, to register a prefix or wildcard pattern. */
  public RegisterRequest withMatch(MatchPolicy match) {
    return with(options.withMatch(match));
  }

  /** Shares the registration among callees, and sets the policy that picks one for each call. */
  public RegisterRequest withInvoke(InvocationPolicy invoke) {
    return with(options.withInvoke(invoke));
  }

  /** Asks the router to disclose each caller to this callee. */
  public RegisterRequest withDiscloseCaller() {
    return with(options.withDiscloseCaller(true));
  }

  /**
   * Limits this callee's concurrent invocations. Only the router enforces the limit, and not all
   * routers support it.
   *
   * @param max 1 or more, or 0 for no limit
   */
  public RegisterRequest withConcurrency(int max) {
    if (max < 0) {
      throw new IllegalArgumentException("the concurrency must be 0 or more, found " + max);
    }
    return with(options.withConcurrency(max));
  }

  /** Sets custom options, whose names begin with {@code _} or {@code x_}. */
  public RegisterRequest withAttributes(Map<String, Object> attributes) {
    return with(options.withAttributes(Map.copyOf(FurtherOptions.REGISTER.checked(attributes))));
  }

  /** Replaces all options. */
  public RegisterRequest with(RegisterOptions changed) {
    return new RegisterRequest(procedure, changed);
  }
}
