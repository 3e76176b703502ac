package io.starling.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.agents.offer.NameHolder;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who loses a session when there are too many. */
class AgentSessionsTest {

  private final AtomicInteger reached = new AtomicInteger();
  private final AtomicLong now = new AtomicLong();
  private final AgentSessions sessions =
      new AgentSessions(4, 100_000, Duration.ofNanos(10), now::get, reached::incrementAndGet);

  private AgentSession begin(String id, String user) {
    return begin(id, user, Map.of());
  }

  private AgentSession begin(String id, String user, Map<String, ?> capabilities) {
    AgentSession session =
        new AgentSession(
            id,
            new AgentSession.Owner(Uri.of("com.shop"), user, new NameHolder(0, 0), null),
            capabilities,
            TestLimits.of(10, 1 << 20),
            new KeptEvents(1 << 20));
    sessions.add(session);
    return session;
  }

  @Test
  void whoseSessionsAreLongLosesThem() {
    AgentSession bob = begin("b", "bob");
    Map<String, ?> capabilities = Map.of("experimental", "x".repeat(40_000));

    AgentSession first = begin("a1", "ann", capabilities);
    begin("a2", "ann", capabilities);
    AgentSession last = begin("a3", "ann", capabilities);

    assertThat(first.hasEnded).isTrue();
    assertThat(List.of(bob, last)).noneMatch(session -> session.hasEnded);
    assertThat(reached).hasValue(1);
  }

  @Test
  void whoBeginsManyLosesTheirOwn() {
    AgentSession bob = begin("b", "bob");
    AgentSession carl = begin("c", "carl");

    List<AgentSession> ofAnn = new ArrayList<>();
    IntStream.range(0, 100).forEach(i -> ofAnn.add(begin("a" + i, "ann")));

    assertThat(List.of(bob, carl)).noneMatch(session -> session.hasEnded);
    assertThat(ofAnn.subList(0, 98)).allMatch(session -> session.hasEnded);
    assertThat(ofAnn.subList(98, 100)).noneMatch(session -> session.hasEnded);
    assertThat(sessions.size()).isEqualTo(4);
    assertThat(reached).hasValue(98);
  }

  @Test
  void whoHasAsManyAsTheNewcomerKeepsThem() {
    List<AgentSession> ofBob = List.of(begin("b1", "bob"), begin("b2", "bob"));
    AgentSession first = begin("a1", "ann");
    begin("a2", "ann");

    sessions.remove(ofBob.getFirst());
    begin("b3", "bob");
    begin("a3", "ann");

    assertThat(first.hasEnded).isTrue();
    assertThat(ofBob.getLast().hasEnded).isFalse();
  }

  @Test
  void aNewClientFindsRoomAndTheSessionUsedLeastLatelyEnds() {
    AgentSession first = begin("1", "ann");
    AgentSession second = begin("2", "ann");
    AgentSession other = begin("3", "bob");
    begin("4", "carl");
    sessions.use(first);

    AgentSession another = begin("5", "dora");

    assertThat(second.hasEnded).isTrue();
    assertThat(sessions.find("2")).isNull();
    assertThat(List.of(first, other, another)).noneMatch(session -> session.hasEnded);

    sessions.use(other);
    begin("6", "emil");

    assertThat(sessions.find("4")).isNull();
  }

  @Test
  void whatNobodyUsesEnds() {
    AgentSession unused = begin("1", "ann");
    AgentSession used = begin("2", "ann");
    AgentSession busy = begin("3", "ann");
    busy.running.put("a long call", () -> {});
    now.set(5);
    sessions.use(used);
    now.set(10);

    begin("4", "bob");

    assertThat(unused.hasEnded).isTrue();
    assertThat(List.of(used, busy)).noneMatch(session -> session.hasEnded);
    assertThat(sessions.size()).isEqualTo(3);
    assertThat(reached).hasValue(0);
  }
}
