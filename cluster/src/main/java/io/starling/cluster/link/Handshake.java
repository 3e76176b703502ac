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
 * One end of the handshake on a control connection: who the other node is, and that both know the
 * same secret.
 *
 * <pre>
 *   dialer                              acceptor
 *   Introduced -----------------------> compares clusters and versions
 *              &lt;----------------------- Introduced
 *   Proven     -----------------------> knows now that the dialer knows a secret
 *              &lt;----------------------- Proven, Agreed
 *   Agreed     ----------------------->
 * </pre>
 *
 * <p>A proof is an HMAC with the secret over all that both have introduced themselves with, and
 * over octets that only the two ends of this TLS connection have ({@code tls-exporter}): who is in
 * between has a connection with each of them, and can relay neither's proof. The acceptor proves
 * itself second, so that who only connects learns nothing to try secrets on.
 *
 * <p>In the place of any message but the first two there may be {@link Refused}.
 */
final class Handshake {

  /** Where certificates alone prove who is who. */
  private static final List<byte[]> NO_SECRET = List.of(new byte[32]);

  /** Who has dialled. */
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

  /** What the node decides about the other one. */
  interface Judge {

    /** Returns why not to go on with a node that was dialled; null to go on. */
    @Nullable Refusal greet(Hello peer);

    /** Returns why not to link to a node that has proven itself; null to link. */
    @Nullable Refusal admit(Hello peer);

    /** Returns what this node says when it agrees to a link. */
    Agreed terms(Hello peer);
  }

  /**
   * What a handshake knows of its connection.
   *
   * @param side which end this is
   * @param host where the other end is
   * @param exporter the octets that both ends of the connection have
   * @param nonce random bytes
   */
  record Connection(Side side, String host, Octets exporter, Octets nonce) {}

  /** How a handshake has ended. */
  sealed interface Outcome {

    /**
     * Both agree.
     *
     * @param number the link's number, the same at both ends
     */
    record Linked(Hello peer, long number, Agreed own, Agreed theirs) implements Outcome {}

    /**
     * One of them does not; the text is for this node's log.
     *
     * @param peer who the other one says that it is; null when it has not even said that
     * @param concernsSelf whether it is this node that cannot stay as it is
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
   * Makes one end; {@link #begin} follows.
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

  /** The connection is there: the dialer introduces itself. */
  void begin() {
    ownIntroduction = GreetingCodec.write(new Introduced(self, connection.nonce()));
    if (connection.side() == Side.DIALER) {
      out.accept(ownIntroduction);
    }
  }

  /** Returns who the other end says that it is; null until it has. */
  @Nullable Hello peer() {
    return peer;
  }

  /** Returns how it has ended; null while it goes on. */
  @Nullable Outcome outcome() {
    return outcome;
  }

  /**
   * Takes what the other end says.
   *
   * @throws WireViolation when that is not what belongs here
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

  /** Who has proven nothing may only say that there is nothing to talk about. */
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

  /** Both ends see the same, so neither needs to tell the other. */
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
