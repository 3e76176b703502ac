package io.starling.wamp.message;

import io.starling.wamp.uri.MatchPolicy;
import java.util.HashMap;
import java.util.Map;

/**
 * The options of REGISTER.
 *
 * @param match how the procedure is matched
 * @param invoke which callee of several is invoked
 * @param discloseCaller whether the callee wants to be told who called
 * @param forwardTimeout whether the callee keeps the time limit of calls itself
 * @param concurrency the most open invocations of this callee, 0 for no limit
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

  /** Nothing given: what most messages have, shared. */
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

  /** Returns these options with another way to match. */
  public RegisterOptions withMatch(MatchPolicy match) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }

  /** Returns these options with another choice of the callee. */
  public RegisterOptions withInvoke(InvocationPolicy invoke) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }

  /** Returns these options with or without the wish to be told who called. */
  public RegisterOptions withDiscloseCaller(boolean discloseCaller) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }

  /** Returns these options with or without a stated {@code disclose_caller: false}. */
  public RegisterOptions withHidesCaller(boolean hidesCaller) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }

  /** Returns these options with the time limit of calls kept by the callee or not. */
  public RegisterOptions withForwardTimeout(boolean forwardTimeout) {
    return new RegisterOptions(
        match, invoke, discloseCaller, forwardTimeout, concurrency, attributes, hidesCaller);
  }

  /** Returns these options with another bound of open invocations. */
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
