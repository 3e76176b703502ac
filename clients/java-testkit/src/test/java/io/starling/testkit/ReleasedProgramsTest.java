package io.starling.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.starling.client.Event;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.router.port.Authorizer;
import io.starling.router.port.HistorySettings;
import io.starling.router.port.OutsideAuthorizer;
import io.starling.router.port.Ports;
import io.starling.router.port.Principal;
import io.starling.router.port.Quota;
import io.starling.router.port.Quotas;
import io.starling.router.port.RealmDirectory;
import io.starling.router.port.RealmRights;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RealmSettings.Disclosure;
import io.starling.router.port.TrustLevels;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Programs that were written for the first release of the testkit compile and run. */
@Timeout(60)
class ReleasedProgramsTest {
  private static final Uri REALM = Uri.of("realm1");

  private static HistorySettings history(String uri) {
    return new HistorySettings(MatchPolicy.EXACT, Uri.of(uri), 10, 10_000, Duration.ZERO);
  }

  private static RealmSettings realm(
      Set<String> relayed, TrustLevels levels, List<HistorySettings> histories) {
    return new RealmSettings(
        REALM,
        false,
        false,
        false,
        Disclosure.ALWAYS,
        relayed,
        Duration.ofMinutes(10),
        levels,
        histories,
        new Quotas(Map.of(Quota.PENDING_CALLS, 10L), Quotas.RATE_BURST, Quotas.FLOOD_FACTOR, null));
  }

  private static Event published(EmbeddedRouter router) throws Exception {
    WampClient client = router.connect("realm1");
    BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    client.subscribe("com.news", events::add).get(60, SECONDS);
    client
        .publish(PublishRequest.to("com.news").withArgs("new").withPublisherIncluded())
        .get(60, SECONDS);
    Event event = events.poll(60, SECONDS);
    assertThat(event).isNotNull();
    return event;
  }

  /** An operator's mistake in a configuration was never one in a program. */
  @Test
  void aRealmMayBeMadeOfWhatAConfigurationRefuses() throws Exception {
    RealmSettings realm =
        realm(
            Set.of("trace", "x-trace"),
            new TrustLevels(Map.of("ann", -5), Map.of("anonymous", -1)),
            List.of(
                history("com.news"),
                history("com.news"),
                history("wamp.session.on_join"),
                history("starling.news"),
                history("not a topic"),
                history("com..news")));

    try (EmbeddedRouter router = EmbeddedRouter.start(List.of(realm))) {
      assertThat(published(router).args()).containsExactly("new");
    }
  }

  /** Its authorizer names a procedure that decides. */
  @SuppressWarnings("deprecation")
  @Test
  void anOutsideAuthorizerIsAsked() throws Exception {
    RealmRights rights =
        new RealmRights() {
          @Override
          public long version() {
            return 1;
          }

          @Override
          public boolean allowEverything() {
            return false;
          }

          @Override
          public boolean allow(
              Principal.Rights who, Authorizer.Action action, Uri uri, MatchPolicy match) {
            return !uri.text().equals("com.news");
          }

          @Override
          public OutsideAuthorizer outside() {
            return new OutsideAuthorizer(Uri.of("com.decide"), null, Duration.ofSeconds(10));
          }
        };
    assertThat(rights.allowByName(Principal.Rights.ANONYMOUS, Authorizer.Action.CALL, REALM))
        .as("a permission that the program has not decided on")
        .isFalse();
    Ports open = Ports.open(RealmDirectory.of(List.of(RealmSettings.lenient(REALM))));
    Ports ports = new Ports(open.realms(), open.authenticator(), realm -> rights, open.services());

    try (EmbeddedRouter router = EmbeddedRouter.start(ports)) {
      BlockingQueue<Object> asked = new LinkedBlockingQueue<>();
      WampClient authorizer = router.connect("realm1");
      authorizer
          .register(
              "com.decide",
              invocation -> {
                asked.add(invocation.args().get(1));
                return true;
              })
          .get(60, SECONDS);

      assertThat(published(router).args()).containsExactly("new");
      assertThat(asked).contains("com.news");
    }
  }
}
