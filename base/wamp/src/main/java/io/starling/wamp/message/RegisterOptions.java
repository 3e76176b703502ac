package io.starling.wamp.message;

import io.starling.wamp.uri.MatchPolicy;
import java.util.HashMap;
import java.util.Map;

/**
 * The options of REGISTER.
 *
 * @param match how the procedure is matched
 * @param invoke the policy that picks one of several callees
 * @param discloseCaller whether to disclose callers to the callee
 * @param forwardTimeout whether the callee enforces call timeouts itself
 * @param concurrency the callee's maximum number of open invocations, 0 for no limit
 * @param attributes custom attributes ({@code _...} and {@code x_...}), usually empty
 * @param hidesCaller whether {@code disclose_caller} is false rather than absent
 */
public record RegisterOptions(
    MatchPolicy match,
    InvocationPolicy invoke,
    boolean discloseCaller,
    boolean forwardTimeout,
    int concurrency,
    Map<String, Object> attributes,
    boolean hidesCaller) {

  /** The custom attribute of a callee of last resort. */
  private static final String LAST_RESORT = "x_last_resort";

  /** Kept among the attributes, which reach other nodes. */
  private static final String FORCE = "force_reregister";

  /** The shared instance for empty options. */
  public static final RegisterOptions DEFAULT =
      new RegisterOptions(MatchPolicy.EXACT, InvocationPolicy.SINGLE, false, false, 0, Map.of());

  /** Creates options without the distinctions that only Bondy makes. */
  public RegisterOptions(
      MatchPolicy match,
      InvocationPolicy invoke,
      boolean discloseCaller,
      boolean forwardTimeout,
      int concurrency,
      Map<String, Object> attributes) {
    this(match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, false);
  }

  /** Returns whether the callee is called only for procedures that no other callee has. */
  public boolean isLastResort() {
    return Boolean.TRUE.equals(attributes.get(LAST_RESORT));
  }

  /** Returns these options for a callee of last resort. */
  public RegisterOptions asLastResort() {
    Map<String, Object> more = new HashMap<>(attributes);
    more.put(LAST_RESORT, true);
    return withAttributes(more);
  }

  /** Returns whether the callee replaces a registration that it conflicts with. */
  public boolean forceReregister() {
    return attributes.containsKey(FORCE);
  }

  /** Returns these options with or without {@code force_reregister}. */
  public RegisterOptions withForceReregister(boolean force) {
    if (force == forceReregister()) {
      return this;
    }
    Map<String, Object> changed = new HashMap<>(attributes);
    changed.compute(FORCE, (key, old) -> force ? true : null);
    return withAttributes(Copies.ofMap(changed));
  }

  /** Returns a copy with another match policy. */
  public RegisterOptions withMatch(MatchPolicy match) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }

  /** Returns a copy with another invocation policy. */
  public RegisterOptions withInvoke(InvocationPolicy invoke) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }

  /** Returns a copy with {@code disclose_caller} set or cleared. */
  public RegisterOptions withDiscloseCaller(boolean discloseCaller) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }

  /** Returns these options with or without a stated {@code disclose_caller: false}. */
  public RegisterOptions withHidesCaller(boolean hidesCaller) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }

  /** Returns a copy with {@code forward_timeout} set or cleared. */
  public RegisterOptions withForwardTimeout(boolean forwardTimeout) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }

  /** Returns a copy with another limit on open invocations. */
  public RegisterOptions withConcurrency(int concurrency) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }

  /** Returns these options with other custom attributes. */
  public RegisterOptions withAttributes(Map<String, Object> attributes) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }
}
