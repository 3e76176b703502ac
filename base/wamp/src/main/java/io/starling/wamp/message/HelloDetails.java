package io.starling.wamp.message;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The details of HELLO.
 *
 * @param roles the client's roles and features, without unknown ones
 * @param agent the client's software, or null
 * @param authMethods the offered methods, in order of preference; may be empty
 * @param authid the claimed identity, or null
 * @param authrole the requested role, or null
 * @param authExtra method-specific data; may be empty
 * @param resume the session resumption request, or null
 * @param handover whether a stopping node may ask the client to move to another node
 * @param progress how the router signals that a large message is still in transfer
 */
public record HelloDetails(
    PeerRoles roles,
    @Nullable String agent,
    List<String> authMethods,
    @Nullable String authid,
    @Nullable String authrole,
    Map<String, Object> authExtra,
    @Nullable ResumeRequest resume,
    boolean handover,
    TransferProgress progress) {

  /** Creates details without transfer progress. */
  public HelloDetails(
      PeerRoles roles,
      @Nullable String agent,
      List<String> authMethods,
      @Nullable String authid,
      @Nullable String authrole,
      Map<String, Object> authExtra,
      @Nullable ResumeRequest resume,
      boolean handover) {
    this(
        roles,
        agent,
        authMethods,
        authid,
        authrole,
        authExtra,
        resume,
        handover,
        TransferProgress.NONE);
  }

  /** Creates details without handover or transfer progress. */
  public HelloDetails(
      PeerRoles roles,
      @Nullable String agent,
      List<String> authMethods,
      @Nullable String authid,
      @Nullable String authrole,
      Map<String, Object> authExtra,
      @Nullable ResumeRequest resume) {
    this(roles, agent, authMethods, authid, authrole, authExtra, resume, false);
  }

  /** Returns the details of an anonymous client. */
  public static HelloDetails anonymous(PeerRoles roles) {
    return new HelloDetails(roles, null, List.of(), null, null, Map.of(), null);
  }

  /** Returns a copy with another agent. */
  public HelloDetails withAgent(@Nullable String agent) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns a copy with other authentication methods. */
  public HelloDetails withAuthMethods(List<String> authMethods) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns a copy with another authid. */
  public HelloDetails withAuthid(@Nullable String authid) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns a copy with another requested role. */
  public HelloDetails withAuthrole(@Nullable String authrole) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns a copy with another {@code authExtra}. */
  public HelloDetails withAuthExtra(Map<String, Object> authExtra) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns a copy with another resumption request. */
  public HelloDetails withResume(@Nullable ResumeRequest resume) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns a copy with handover enabled or disabled. */
  public HelloDetails withHandover(boolean handover) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns a copy with another transfer progress mode. */
  public HelloDetails withProgress(TransferProgress progress) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }
}
