package io.starling.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.cluster.link.Greeting.Agreed;
import io.starling.cluster.link.Greeting.Proven;
import io.starling.cluster.link.Greeting.Refused;
import io.starling.cluster.link.Greeting.Tally;
import io.starling.cluster.link.Handshake.Connection;
import io.starling.cluster.link.Handshake.Outcome;
import io.starling.cluster.link.Handshake.Side;
import io.starling.cluster.link.Hello.Versions;
import io.starling.cluster.port.Endpoint;
import io.starling.cluster.wire.Octets;
import io.starling.cluster.wire.WireViolation;
import io.starling.router.port.Capability;
import io.starling.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Both ends of a handshake, joined by two queues. */
class HandshakeTest {

  private static final Hello A = Hellos.of("a", 1);
  private static final Hello B = Hellos.of("b", 2);
  private static final Octets EXPORTER = Octets.of(new byte[] {1, 2, 3});

  /** One end, and what it has sent. */
  private static final class End implements Handshake.Judge {

    private final Side side;
    private final Queue<byte[]> sent = new ArrayDeque<>();
    private final Handshake handshake;
    private @Nullable Refusal greeting;
    private @Nullable Refusal admission;

    End(Side side, Hello self, Octets exporter, String... secrets) {
      this.side = side;
      this.handshake =
          new Handshake(
              new Connection(side, "10.0.0.2", exporter, Octets.of(new byte[] {1})),
              self,
              Arrays.stream(secrets)
                  .map(secret -> secret.getBytes(StandardCharsets.UTF_8))
                  .toList(),
              this,
              sent::add);
    }

    @Override
    public @Nullable Refusal greet(Hello peer) {
      return greeting;
    }

    @Override
    public @Nullable Refusal admit(Hello peer) {
      return admission;
    }

    @Override
    public Agreed terms(Hello peer) {
      return new Agreed(
          Octets.of(new byte[] {(byte) side.ordinal()}), new Tally(side.ordinal(), 7), null, null);
    }

    private Outcome.Linked linked() {
      assertThat(handshake.outcome()).isInstanceOf(Outcome.Linked.class);
      return (Outcome.Linked) handshake.outcome();
    }

    private Outcome.Ended ended() {
      assertThat(handshake.outcome()).isInstanceOf(Outcome.Ended.class);
      return (Outcome.Ended) handshake.outcome();
    }

    private String text() {
      return ended().refusal().text();
    }
  }

  private static End dialer(Hello self, String... secrets) {
    return new End(Side.DIALER, self, EXPORTER, secrets);
  }

  private static End acceptor(Hello self, String... secrets) {
    return new End(Side.ACCEPTOR, self, EXPORTER, secrets);
  }

  private static void talk(End dialer, End acceptor) {
    dialer.handshake.begin();
    acceptor.handshake.begin();
    while (pass(dialer, acceptor) || pass(acceptor, dialer)) {}
  }

  /** An end that is through hears nothing more, as the connection is closed. */
  private static boolean pass(End from, End to) {
    byte[] greeting = from.sent.poll();
    if (greeting != null && to.handshake.outcome() == null) {
      to.handshake.take(greeting);
    }
    return greeting != null;
  }

  @Test
  void bothKnowEachOtherAndTheSameNumberInTheEnd() {
    End dialer = dialer(A, "secret");
    End acceptor = acceptor(B, "secret");

    talk(dialer, acceptor);

    assertThat(dialer.linked().peer()).isEqualTo(B);
    assertThat(acceptor.linked().peer()).isEqualTo(A);
    assertThat(dialer.linked().number()).isEqualTo(acceptor.linked().number());
    assertThat(dialer.linked().theirs().ticket()).isEqualTo(acceptor.linked().own().ticket());
    assertThat(dialer.linked().theirs().last()).isEqualTo(new Tally(1, 7));
    assertThat(acceptor.linked().theirs().last()).isEqualTo(new Tally(0, 7));
  }

  @Test
  void otherSecretsAreRefusedAndBothSay() {
    End dialer = dialer(A, "secret");
    End acceptor = acceptor(B, "another");

    talk(dialer, acceptor);

    assertThat(dialer.text())
        .isEqualTo(
            "10.0.0.2:2 refused this node: the secrets differ; cluster.secret must be the same on"
                + " all nodes");
    assertThat(dialer.ended().concernsSelf()).isTrue();
    assertThat(acceptor.text())
        .isEqualTo(
            "10.0.0.2:1 was refused: the secrets differ; cluster.secret must be the same on all"
                + " nodes");
    assertThat(acceptor.ended().concernsSelf()).isFalse();
  }

  @Test
  void whileSecretsChangeEachNodeMayHaveEitherOrBoth() {
    for (String[] dialling : new String[][] {{"old"}, {"old", "new"}, {"new", "old"}}) {
      for (String[] accepting : new String[][] {{"old"}, {"old", "new"}, {"new", "old"}}) {
        End dialer = dialer(A, dialling);
        End acceptor = acceptor(B, accepting);
        talk(dialer, acceptor);
        assertThat(dialer.linked().number()).isEqualTo(acceptor.linked().number());
      }
    }
    End dialer = dialer(A, "new", "old");
    End acceptor = acceptor(B, "new");
    talk(dialer, acceptor);
    dialer.linked();
  }

  @Test
  void whoIsInBetweenCannotRelayAProof() {
    End dialer = new End(Side.DIALER, A, Octets.of(new byte[] {1}), "secret");
    End acceptor = new End(Side.ACCEPTOR, B, Octets.of(new byte[] {2}), "secret");

    talk(dialer, acceptor);

    assertThat(acceptor.ended().refusal().reason()).isEqualTo(Reason.SECRET);
    assertThat(dialer.ended().refusal().reason()).isEqualTo(Reason.SECRET);
  }

  @Test
  void aProofCannotBeSentBackToItsMaker() {
    End dialer = dialer(A, "secret");
    End mirror = acceptor(B);
    dialer.handshake.begin();
    mirror.handshake.begin();
    pass(dialer, mirror);
    pass(mirror, dialer);

    dialer.handshake.take(dialer.sent.remove());

    assertThat(dialer.ended().refusal().reason()).isEqualTo(Reason.SECRET);
  }

  @Test
  void theAcceptorShowsNothingToWhoKnowsNoSecret() {
    End dialer = dialer(A, "guess");
    End acceptor = acceptor(B, "secret");
    dialer.handshake.begin();
    acceptor.handshake.begin();
    acceptor.handshake.take(dialer.sent.remove());
    acceptor.sent.remove();

    acceptor.handshake.take(GreetingCodec.write(new Proven(List.of(Octets.of(new byte[32])))));

    assertThat(acceptor.sent).hasSize(1);
    assertThat(GreetingCodec.read(acceptor.sent.remove())).isInstanceOf(Refused.class);
  }

  @Test
  void nodesOfOtherClustersSeeItAtBothEnds() {
    End dialer = dialer(A, "secret");
    End acceptor = acceptor(Hellos.in("test", B), "secret");

    talk(dialer, acceptor);

    assertThat(dialer.text())
        .isEqualTo(
            "10.0.0.2:2 is in cluster \"test\", but this node is in \"prod\"; check cluster.name"
                + " and cluster.join");
    assertThat(acceptor.text())
        .isEqualTo(
            "10.0.0.2:1 is in cluster \"prod\", but this node is in \"test\"; check cluster.name"
                + " and cluster.join");
  }

  @Test
  void theNextReleaseLinksWithThisOne() {
    Versions next = new Versions(Versions.OURS.max(), Versions.OURS.max() + 1);
    Capability added = new Capability(next.max());

    assertThat(next.meet(Versions.OURS)).isTrue();
    assertThat(Versions.OURS.meet(next)).isTrue();
    assertThat(next.has(added)).isTrue();
    assertThat(Versions.OURS.has(added)).isFalse();
  }

  @Test
  void aNodeOfProtocol11IsRefused() {
    End dialer = dialer(Hellos.speaking(new Versions(10, 11), A), "secret");
    End acceptor = acceptor(B, "secret");

    talk(dialer, acceptor);

    assertThat(acceptor.text())
        .isEqualTo(
            "a speaks versions 10 to 11 of the protocol, but this node speaks 12; upgrade a");
  }

  @Test
  void nodesWithoutACommonVersionSayWhichOneIsOld() {
    End dialer = dialer(Hellos.speaking(new Versions(1, 2), A), "secret");
    End acceptor = acceptor(Hellos.speaking(new Versions(3, 4), B), "secret");

    talk(dialer, acceptor);

    assertThat(dialer.text())
        .isEqualTo(
            "b speaks versions 3 to 4 of the protocol, but this node speaks 1 to 2; upgrade this"
                + " node");
    assertThat(acceptor.text())
        .isEqualTo(
            "a speaks versions 1 to 2 of the protocol, but this node speaks 3 to 4; upgrade a");
  }

  @Test
  void whoIsNotAdmittedReadsWhy() {
    Endpoint where = new Endpoint("10.0.0.1", 18086);
    End dialer = dialer(B, "secret");
    End acceptor = acceptor(A, "secret");
    acceptor.admission = Refusal.nameOf(Hellos.of("a", 1), where);
    talk(dialer, acceptor);
    assertThat(dialer.text())
        .isEqualTo(
            "a node named \"a\" is already running at 10.0.0.1:18086;" + " set another node.name");
    assertThat(acceptor.text())
        .isEqualTo(
            "10.0.0.2:2 was refused: a node named \"a\" is already running at 10.0.0.1:18086;"
                + " set another node.name");

    dialer = dialer(A, "secret");
    acceptor = acceptor(B, "secret");
    dialer.admission = Refusal.copyOf(Hellos.of("a", 1), where);
    talk(dialer, acceptor);
    assertThat(acceptor.text())
        .isEqualTo(
            "the data directory was copied from node a, which runs at 10.0.0.1:18086; start"
                + " with an empty data directory");
    assertThat(acceptor.ended().concernsSelf()).isTrue();
    assertThat(dialer.ended().concernsSelf()).isFalse();
  }

  @Test
  void aNodeThatIsLinkedAlreadyIsLeftAlone() {
    End dialer = dialer(A, "secret");
    dialer.greeting = Refusal.linked();
    End acceptor = acceptor(B, "secret");

    talk(dialer, acceptor);

    assertThat(dialer.ended().refusal().reason()).isEqualTo(Reason.LINKED);
    assertThat(acceptor.handshake.outcome()).isNull();
  }

  @Test
  void strangersCannotTellANodeToStop() {
    End dialer = dialer(A, "secret");
    End acceptor = acceptor(B, "secret");
    dialer.handshake.begin();
    acceptor.handshake.begin();
    pass(dialer, acceptor);
    pass(acceptor, dialer);

    Refusal stop = Refusal.copyOf(B, new Endpoint("10.0.0.1", 1));
    byte[] greeting = GreetingCodec.write(new Refused(stop));

    assertThatThrownBy(() -> dialer.handshake.take(greeting)).isInstanceOf(WireViolation.class);
  }

  @Test
  void whateverComesIsTakenOrAViolation() {
    Seeds.check(
        random -> {
          for (int i = 0; i < 5_000; i++) {
            End dialer = dialer(A, "secret");
            End acceptor = acceptor(B, "secret");
            dialer.handshake.begin();
            acceptor.handshake.begin();
            for (int honest = random.nextInt(4); honest > 0; honest--) {
              if (!pass(dialer, acceptor)) {
                pass(acceptor, dialer);
              }
            }
            End victim = random.nextBoolean() ? dialer : acceptor;
            byte[] greeting = (victim == dialer ? acceptor : dialer).sent.poll();
            if (greeting == null || victim.handshake.outcome() != null) {
              continue;
            }
            for (int change = random.nextInt(4); change >= 0; change--) {
              greeting[random.nextInt(greeting.length)] = (byte) random.nextInt();
            }
            try {
              victim.handshake.take(Arrays.copyOf(greeting, random.nextInt(greeting.length + 1)));
            } catch (WireViolation violation) {
              assertThat(violation.text()).containsAnyOf("expect", "found");
            }
          }
        });
  }
}
