package io.starling.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.agents.offer.NameHolder;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AgentSessionTest {

  private final KeptEvents kept = new KeptEvents(1 << 20);
  private final AgentSession session =
      new AgentSession(
          "s",
          new AgentSession.Owner(Uri.of("com.shop"), "ann", new NameHolder(0, 0), null),
          Map.of(),
          TestLimits.of(10, 1 << 20),
          kept);

  @Test
  void whatComesAfterItsEndIsNotKept() {
    EventLog stream = session.newStream();
    stream.send("progress");
    assertThat(kept.size()).isPositive();

    session.end();
    stream.send("the answer, which nobody will fetch");

    assertThat(kept.size()).isZero();
  }

  @Test
  void itsEndIsToldToWhoWaitsForTheAgent() {
    CompletableFuture<?> answer = session.ask(session.newStream(), "roots/list", Map.of());

    session.end();

    assertThat(answer).isCancelled();
  }
}
