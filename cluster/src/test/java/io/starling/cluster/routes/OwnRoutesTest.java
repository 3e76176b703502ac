package io.starling.cluster.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.cluster.wire.ControlMessage;
import io.starling.cluster.wire.ControlMessage.Routes;
import io.starling.cluster.wire.ControlMessage.RoutesTold;
import io.starling.router.port.Route;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OwnRoutesTest {

  private static final Uri REALM = Uri.of("realm1");

  private final AtomicInteger news = new AtomicInteger();
  private final OwnRoutes own = new OwnRoutes(news::incrementAndGet);

  @Test
  void allThatThereIsIsToldAndThenEachChange() {
    own.changed(REALM, SomeRoutes.of(0, 1), true);
    own.changed(REALM, SomeRoutes.of(1, 1), true);
    RouteFeed feed = own.feed();
    own.changed(REALM, SomeRoutes.of(1, 1), false);

    assertThat(rest(feed))
        .containsExactly(
            routes(List.of(), List.of(SomeRoutes.of(0, 1), SomeRoutes.of(1, 1))),
            new RoutesTold(),
            routes(List.of(SomeRoutes.of(1, 1)), List.of()));
  }

  @Test
  void ofWhatCameAndWentOnlyTheOutcomeIsTold() {
    own.changed(REALM, SomeRoutes.of(0, 1), true);
    RouteFeed feed = own.feed();
    rest(feed);
    own.changed(REALM, SomeRoutes.of(1, 1), true);
    own.changed(REALM, SomeRoutes.of(1, 1), false);
    own.changed(REALM, SomeRoutes.of(0, 1), false);
    own.changed(REALM, SomeRoutes.of(0, 2), true);

    assertThat(rest(feed))
        .containsExactly(routes(List.of(SomeRoutes.of(0, 1)), List.of(SomeRoutes.of(0, 2))));
  }

  @Test
  void aRouteThatIsUpdatedAndThenWithdrawnIsReportedAsGone() {
    Route callee = SomeRoutes.of(3, 1);
    own.changed(REALM, callee, true);
    RouteFeed feed = own.feed();
    rest(feed);
    own.changed(REALM, callee, true); // As when its client loses the connection.
    own.changed(REALM, callee, false);

    assertThat(rest(feed)).containsExactly(routes(List.of(callee), List.of()));
  }

  @Test
  void newsIsToldOnceUntilAFeedHasLooked() {
    RouteFeed feed = own.feed();
    rest(feed);
    own.changed(REALM, SomeRoutes.of(0, 1), true);
    own.changed(REALM, SomeRoutes.of(1, 1), true);
    assertThat(news).hasValue(1);

    rest(feed);
    own.changed(REALM, SomeRoutes.of(2, 1), true);

    assertThat(news).hasValue(2);
  }

  @Test
  void aFeedMissesNothingOfWhatSeveralThreadsChange() throws InterruptedException {
    OwnRoutes shared = new OwnRoutes(() -> {});
    int routes = 500;
    List<Thread> writers = new ArrayList<>();
    for (int t = 0; t < 4; t++) {
      Uri realm = Uri.of("realm" + t);
      writers.add(Thread.ofPlatform().start(() -> changeAll(shared, realm, routes)));
    }
    Map<Uri, Set<Object>> known = new HashMap<>();
    RouteFeed feed = shared.feed();

    while (writers.stream().anyMatch(Thread::isAlive)) {
      apply(feed, known);
    }
    apply(feed, known);

    Set<Object> all = new HashSet<>();
    for (int i = 0; i < routes; i++) {
      all.add(SomeRoutes.key(SomeRoutes.of(i, 0)));
    }
    assertThat(known)
        .hasSize(writers.size())
        .allSatisfy((realm, keys) -> assertThat(keys).isEqualTo(all));
    assertThat(shared.size()).isEqualTo((long) writers.size() * routes);
  }

  /** Has routes come and go, and in the end all be there. */
  private static void changeAll(OwnRoutes own, Uri realm, int routes) {
    for (int round = 0; round < 41; round++) {
      for (int i = 0; i < routes; i++) {
        own.changed(realm, SomeRoutes.of(i, round), round % 2 == 0);
      }
    }
  }

  private static void apply(RouteFeed feed, Map<Uri, Set<Object>> known) {
    for (ControlMessage message : rest(feed)) {
      if (message instanceof Routes routes) {
        Set<Object> keys = known.computeIfAbsent(routes.realm(), realm -> new HashSet<>());
        routes.gone().forEach(route -> assertThat(keys.remove(SomeRoutes.key(route))).isTrue());
        routes.come().forEach(route -> assertThat(keys.add(SomeRoutes.key(route))).isTrue());
      }
    }
  }

  private static List<ControlMessage> rest(RouteFeed feed) {
    List<ControlMessage> messages = new ArrayList<>();
    for (ControlMessage next = feed.next(); next != null; next = feed.next()) {
      messages.add(next);
    }
    return messages;
  }

  private static Routes routes(List<Route> gone, List<Route> come) {
    return new Routes(REALM, gone, come);
  }
}
