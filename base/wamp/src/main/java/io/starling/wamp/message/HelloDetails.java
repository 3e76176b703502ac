package io.starling.wamp.message;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The details of HELLO.
 *
 * @param roles the client's roles and features; unknown ones were ignored
 * @param agent the client's software, or null
 * @param authMethods the methods the client can do, in its order of preference; may be empty
 * @param authid who the client claims to be, or null
 * @param authrole the role it asks for, or null
 * @param authExtra what the methods need, may be empty
 * @param resume what the client wants of session resumption, or null
 * @param handover whether a stopping node may ask the client to move to another node
 * @param progress how the router shows that a large message is still moving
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

  /** The details of a client that needs no signs of progress. */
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

  /** The details of a client that takes no part in a handover. */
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

  /** Returns these details with the client's software. */
  public HelloDetails withAgent(@Nullable String agent) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns these details with the methods that the client can do. */
  public HelloDetails withAuthMethods(List<String> authMethods) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns these details with who the client claims to be. */
  public HelloDetails withAuthid(@Nullable String authid) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns these details with the role that the client asks for. */
  public HelloDetails withAuthrole(@Nullable String authrole) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns these details with what the methods need. */
  public HelloDetails withAuthExtra(Map<String, Object> authExtra) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns these details with what the client wants of session resumption. */
  public HelloDetails withResume(@Nullable ResumeRequest resume) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns these details with whether a stopping node may ask the client to move. */
  public HelloDetails withHandover(boolean handover) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }

  /** Returns these details with the signs of progress that the client wants. */
  public HelloDetails withProgress(TransferProgress progress) {
    return new HelloDetails(
        roles, agent, authMethods, authid, authrole, authExtra, resume, handover, progress);
  }
}
