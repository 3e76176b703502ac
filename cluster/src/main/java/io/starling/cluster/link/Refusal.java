package io.starling.cluster.link;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.wire.WireViolation;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Why two nodes do not link, with a text for the operator's log and status. */
record Refusal(Reason reason, String text) {

  private static final String SECRETS_DIFFER =
      "the secrets differ; cluster.secret must be the same on all nodes";

  static Refusal secretsDiffer() {
    return new Refusal(Reason.SECRET, SECRETS_DIFFER);
  }

  /** Refuses a node whose data directory is a copy of a running node's. */
  static Refusal copyOf(Hello first, Endpoint address) {
    return new Refusal(
        Reason.COPY,
        String.format(
            Locale.ROOT,
            "the data directory was copied from node %s, which runs at %s; start with an empty data"
                + " directory",
            first.node().name(),
            address));
  }

  /** Refuses a node that has the name of a running node. */
  static Refusal nameOf(Hello first, Endpoint address) {
    return new Refusal(
        Reason.NAME,
        String.format(
            Locale.ROOT,
            "a node named \"%s\" is already running at %s; set another node.name",
            first.node().name(),
            address));
  }

  /** Returns the text that both nodes show. With the longest names, it still fits a greeting. */
  static Refusal otherGeneration(Hello restored, Hello other) {
    return new Refusal(
        Reason.GENERATION,
        String.format(
            Locale.ROOT,
            "%s has data from a restored backup, so it and %s are in different generations of the"
                + " cluster, and exchange no data. To keep the data from before that restore, stop"
                + " the restored nodes, empty their data directories, and start them again. To roll"
                + " back to the backup, do that with all other nodes instead",
            restored.node().name(),
            other.node().name()));
  }

  static Refusal linked() {
    return new Refusal(Reason.LINKED, "the two nodes are already linked");
  }

  static Refusal later() {
    return new Refusal(Reason.LATER, "an earlier link has not ended yet");
  }

  static Refusal otherCluster(Endpoint address, Hello theirs, Hello ours) {
    return new Refusal(
        Reason.CLUSTER,
        String.format(
            Locale.ROOT,
            "%s is in cluster \"%s\", but this node is in \"%s\"; check cluster.name and"
                + " cluster.join",
            address,
            theirs.cluster(),
            ours.cluster()));
  }

  static Refusal noCommonVersion(Hello theirs, Hello ours) {
    String name = theirs.node().name();
    boolean behind = ours.versions().max() < theirs.versions().min();
    return new Refusal(
        Reason.VERSION,
        String.format(
            Locale.ROOT,
            "%s speaks %s of the protocol, but this node speaks %s; upgrade %s",
            name,
            theirs.versions(),
            ours.versions().range(),
            behind ? "this node" : name));
  }

  /**
   * Describes a connection that failed during the handshake.
   *
   * @param where the peer
   * @param port the cluster listener's port for an incoming connection, otherwise 0
   */
  static Refusal failed(String where, @Nullable Throwable cause, int port) {
    return switch (cause) {
      case null -> silent(where + " sent nothing", port);
      case NotSslRecordException _ -> foreign(where + " does not speak TLS", port);
      case TimeoutException _, SslHandshakeTimeoutException _ ->
          silent(
              where
                  + " did not complete the handshake in time: it is busy, or is not a Starling"
                  + " node",
              port);
      case WireViolation violation ->
          foreign(where + " does not speak the cluster protocol: " + violation.text(), port);
      case SSLException tls when hasGivenUp(tls) ->
          silent(where + " closed the connection before this node had answered", port);
      case SSLException tls when !isBrokenConnection(tls) ->
          new Refusal(
              Reason.TLS,
              String.format(
                  Locale.ROOT,
                  "TLS with %s failed: %s; set cluster.tls with the same certificate authority on"
                      + " all nodes, or omit it on all nodes",
                  where,
                  FailureText.of(tls)));
      default ->
          new Refusal(
              Reason.LATER, "the connection with " + where + " broke: " + FailureText.of(cause));
    };
  }

  /** Netty reports a failed write during the handshake as an error of TLS. */
  private static boolean isBrokenConnection(SSLException failure) {
    return failure.getCause() instanceof IOException cause && !(cause instanceof SSLException);
  }

  /** Detects the TLS alert with which a peer cancels a handshake (RFC 8446, 6.1). */
  private static boolean hasGivenUp(SSLException failure) {
    Throwable cause = failure.getCause();
    return cause != null && FailureText.of(cause).contains("user_canceled");
  }

  private static Refusal foreign(String what, int port) {
    return new Refusal(Reason.FOREIGN, what + whoBelongsThere(port));
  }

  private static Refusal silent(String what, int port) {
    return new Refusal(Reason.SILENT, what + whoBelongsThere(port));
  }

  private static String whoBelongsThere(int port) {
    return port == 0
        ? "; cluster.join must name the cluster ports of other nodes, not their client ports"
        : "; port " + port + " is only for cluster nodes, and clients must use another port";
  }

  /** Returns the wording for the refused node. */
  Refusal received(Endpoint by) {
    return reason == Reason.SECRET ? new Refusal(reason, by + " refused this node: " + text) : this;
  }

  /** Returns the wording for the refusing node. */
  Refusal sent(Endpoint to) {
    return new Refusal(reason, to + " was refused: " + text);
  }
}
