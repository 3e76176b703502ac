package io.starling.cluster.link;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.cluster.link.Greeting.Agreed;
import io.starling.cluster.link.Greeting.Introduced;
import io.starling.cluster.link.Greeting.LaneOpened;
import io.starling.cluster.link.Greeting.LinkWanted;
import io.starling.cluster.link.Greeting.Proven;
import io.starling.cluster.link.Greeting.Ready;
import io.starling.cluster.link.Greeting.Refused;
import io.starling.cluster.link.Greeting.TunnelWanted;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.wire.Octets;
import io.starling.cluster.wire.WireViolation;
import io.starling.wamp.auth.Hashes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Consumer;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * One end of the handshake on a control connection: it identifies the peer, and proves that both
 * know the same secret.
 *
 * <pre>
 *   dialer                              acceptor
 *   Introduced -----------------------> compares clusters and versions
 *              &lt;----------------------- Introduced
 *   Proven     -----------------------> verifies the dialer's proof
 *              &lt;----------------------- Proven, Agreed
 *   Agreed     ----------------------->
 * </pre>
 *
 * <p>A proof is an HMAC, keyed with the secret, over both introductions and the connection's
 * channel binding ({@code tls-exporter}). A man in the middle has two TLS connections, so it cannot
 * relay a proof. The acceptor proves itself second, so that merely connecting yields nothing for
 * offline guessing.
 *
 * <p>{@link Refused} can replace any message except the first two.
 */
final class Handshake {

  /** Used if only certificates authenticate the nodes. */
  private static final List<byte[]> NO_SECRET = List.of(new byte[32]);

  /** Which end of a connection a node is. */
  enum Side {
    DIALER("starling cluster: dialer"),
    ACCEPTOR("starling cluster: acceptor");

    private final String label;

    Side(String label) {
      this.label = label;
    }

    private Side other() {
      return this == DIALER ? ACCEPTOR : DIALER;
    }
  }

  /** This node's decisions about the peer. */
  interface Judge {

    /** Returns why to stop after a dialled node's introduction; null to continue. */
    @Nullable Refusal greet(Hello peer);

    /** Returns why to refuse an authenticated node; null to link. */
    @Nullable Refusal admit(Hello peer);

    /** Returns this node's terms for the link. */
    Agreed terms(Hello peer);
  }

  /**
   * The handshake's connection.
   *
   * @param side which end this is
   * @param host the peer's host
   * @param exporter the TLS exporter value, which both ends share
   * @param nonce random bytes
   */
  record Connection(Side side, String host, Octets exporter, Octets nonce) {}

  /** How a handshake has ended. */
  sealed interface Outcome {

    /**
     * Both nodes agree.
     *
     * @param number the link's number, the same at both ends
     */
    record Linked(Hello peer, long number, Agreed own, Agreed theirs) implements Outcome {}

    /**
     * One node refuses. The text is for this node's log.
     *
     * @param peer the peer's claimed identity; null if it has not introduced itself
     * @param concernsSelf whether this node is the one that is refused
     */
    record Ended(Refusal refusal, @Nullable Hello peer, boolean concernsSelf) implements Outcome {}
  }

  private final Connection connection;
  private final Hello self;
  private final List<byte[]> secrets;
  private final Judge judge;
  private final Consumer<byte[]> out;

  private byte[] ownIntroduction = {};
  private byte[] digest = {};
  private byte[] matched = {};
  private @Nullable Hello peer;
  private boolean proven;
  private @Nullable Agreed own;
  private @Nullable Outcome outcome;

  /**
   * Creates one end; {@link #begin} follows.
   *
   * @param out sends a greeting
   */
  Handshake(
      Connection connection, Hello self, List<byte[]> secrets, Judge judge, Consumer<byte[]> out) {
    this.connection = connection;
    this.self = self;
    this.secrets = secrets.isEmpty() ? NO_SECRET : secrets;
    this.judge = judge;
    this.out = out;
  }

  /** Starts the handshake. The dialer sends its introduction. */
  void begin() {
    ownIntroduction = GreetingCodec.write(new Introduced(self, connection.nonce()));
    if (connection.side() == Side.DIALER) {
      out.accept(ownIntroduction);
    }
  }

  /** Returns the peer's claimed identity; null until it has introduced itself. */
  @Nullable Hello peer() {
    return peer;
  }

  /** Returns null while the handshake is running. */
  @Nullable Outcome outcome() {
    return outcome;
  }

  /**
   * Handles a greeting from the peer.
   *
   * @throws WireViolation if it is malformed or out of order
   */
  void take(byte[] greeting) {
    Greeting read = GreetingCodec.read(greeting);
    Hello known = peer;
    if (known == null) {
      if (!(read instanceof Introduced introduced)) {
        throw unexpected(read);
      }
      introduced(introduced.hello(), greeting);
      return;
    }
    switch (read) {
      case Proven proofs when !proven -> proven(known, proofs.proofs());
      case Agreed terms when proven -> agreed(known, terms);
      case Refused refused -> refused(known, refused.refusal());
      case Introduced _, Proven _, Agreed _, LaneOpened _, LinkWanted _, TunnelWanted _, Ready _ ->
          throw unexpected(read);
    }
  }

  /** An unauthenticated peer may refuse only for a wrong secret, or for a harmless reason. */
  private void refused(Hello hello, Refusal refusal) {
    if (!proven && refusal.reason() != Reason.SECRET && !refusal.reason().isQuiet()) {
      throw new WireViolation("received a refusal before the peer was authenticated");
    }
    Refusal meant = refusal.reason() == Reason.SECRET ? Refusal.secretsDiffer() : refusal;
    end(meant.received(address(hello)), true);
  }

  private static WireViolation unexpected(Greeting read) {
    return new WireViolation("did not expect " + read.getClass().getSimpleName() + " here");
  }

  private void introduced(Hello hello, byte[] greeting) {
    peer = hello;
    boolean dialer = connection.side() == Side.DIALER;
    digest = dialer ? digest(ownIntroduction, greeting) : digest(greeting, ownIntroduction);
    if (!dialer) {
      out.accept(ownIntroduction);
    }
    Refusal refusal = compare(hello);
    if (refusal == null && dialer) {
      refusal = judge.greet(hello);
    }
    if (refusal != null) {
      end(refusal, true);
    } else if (dialer) {
      out.accept(
          GreetingCodec.write(
              new Proven(secrets.stream().map(secret -> proof(Side.DIALER, secret)).toList())));
    }
  }

  /** Both ends reach the same result, so no refusal is sent. */
  private @Nullable Refusal compare(Hello hello) {
    if (!self.versions().meet(hello.versions())) {
      return Refusal.noCommonVersion(hello, self);
    }
    return self.cluster().equals(hello.cluster())
        ? null
        : Refusal.otherCluster(address(hello), hello, self);
  }

  private void proven(Hello hello, List<Octets> proofs) {
    if (!matches(proofs)) {
      refuse(Refusal.secretsDiffer(), hello);
      return;
    }
    proven = true;
    if (connection.side() == Side.ACCEPTOR) {
      out.accept(GreetingCodec.write(new Proven(List.of(proof(Side.ACCEPTOR, matched)))));
      agree(hello);
    }
  }

  private boolean matches(List<Octets> proofs) {
    for (byte[] secret : secrets) {
      if (proofs.contains(proof(connection.side().other(), secret))) {
        matched = secret;
        return true;
      }
    }
    return false;
  }

  private void agreed(Hello hello, Agreed theirs) {
    if (connection.side() == Side.DIALER) {
      agree(hello);
    }
    Agreed terms = own;
    if (terms != null) {
      outcome = new Outcome.Linked(hello, ByteBuffer.wrap(digest).getLong(), terms, theirs);
    }
  }

  private void agree(Hello hello) {
    Refusal refusal = judge.admit(hello);
    if (refusal != null) {
      refuse(refusal, hello);
      return;
    }
    Agreed terms = judge.terms(hello);
    own = terms;
    out.accept(GreetingCodec.write(terms));
  }

  private void refuse(Refusal refusal, Hello hello) {
    out.accept(GreetingCodec.write(new Refused(refusal)));
    end(refusal.sent(address(hello)), false);
  }

  private void end(Refusal refusal, boolean concernsSelf) {
    outcome = new Outcome.Ended(refusal, peer, concernsSelf && !refusal.reason().isQuiet());
  }

  private Endpoint address(Hello hello) {
    return hello.address(connection.host());
  }

  private static byte[] digest(byte[] dialer, byte[] acceptor) {
    MessageDigest sha = Hashes.sha256();
    sha.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, dialer.length));
    sha.update(dialer);
    return sha.digest(acceptor);
  }

  private Octets proof(Side side, byte[] secret) {
    Mac mac = Hashes.hmacSha256(secret);
    mac.update(side.label.getBytes(US_ASCII));
    mac.update(digest);
    return Octets.of(mac.doFinal(connection.exporter().bytes()));
  }
}
