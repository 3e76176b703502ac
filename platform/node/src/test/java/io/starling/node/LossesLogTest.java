package io.starling.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Losses;
import io.starling.router.port.Fate;
import io.starling.router.port.Limits;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.RemoteRoutes;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What the log tells of sessions that miss events. */
class LossesLogTest {

  private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

  private final Logger logger = (Logger) LoggerFactory.getLogger(Losses.class);
  private final ListAppender<ILoggingEvent> told = new ListAppender<>();
  private final Loop loop =
      new Loop(
          0,
          Limits.DEFAULT,
          RemoteRoutes.NONE,
          RandomGenerator.getDefault(),
          RandomGenerator.getDefault(),
          0);

  @BeforeEach
  void listen() {
    told.start();
    logger.addAppender(told);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(told);
  }

  private void miss(String topic, int session) {
    loop.lost(
        new Passage(
            Uri.of("com.shop"),
            Uri.of(topic),
            new Event(1, 2, EventDetails.DEFAULT, Payload.EMPTY),
            Party.UNKNOWN,
            new Party("", session, "bob", null),
            Fate.SLOW_READER));
  }

  private void passUntil(long now) {
    loop.setNow(now);
    loop.timers().advance(now);
  }

  @Test
  void whoLosesMuchHasNobodyElseForgotten() {
    miss("com.shop.sold", 815);
    for (int i = 0; i < 1_000; i++) {
      miss("com.shop.sold." + i, 816);
    }

    assertThat(loop.losses().all()).anyMatch(loss -> loss.to().session() == 815);
  }

  @Test
  void aSessionHasOneLineForEachMinuteInWhichItMissesEvents() {
    for (int i = 0; i < 1_000; i++) {
      miss("com.shop.sold", 815);
    }
    miss("com.shop.news", 815);
    assertThat(told.list).isEmpty();

    passUntil(MINUTE + MINUTE / 2);

    assertThat(told.list).hasSize(1);
    assertThat(String.valueOf(told.list.getFirst().getKeyValuePairs()))
        .contains("815", "bob", "com.shop.news", "1001", "slow_reader");

    passUntil(10 * MINUTE);

    assertThat(told.list).hasSize(1);
  }
}
