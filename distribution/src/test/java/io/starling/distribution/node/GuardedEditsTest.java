package io.starling.distribution.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.starling.client.CallRequest;
import io.starling.client.WampException;
import io.starling.events.testing.RealmPerTest;
import io.starling.testing.FullTier;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an editor such as the console needs from the node: preconditions, and remedies. */
@Timeout(120)
@FullTier
class GuardedEditsTest extends RealmPerTest {

  private static final Map<String, ?> ONLY_NEW = Map.of("only_new", true);
  private static final Map<String, ?> CONSUMER =
      Map.of("name", "billing", "topic", TOPIC, "procedure", "com.bill", "paused", true);

  @Test
  void creatingReplacesNothing() {
    Map.of(
            "consumer.create",
            CONSUMER,
            "tool.load",
            "{procedure: com.price, title: Price}",
            "history.set",
            Map.of("uri", "com.other"),
            "source.add",
            Map.of("usernames", "all", "authmethod", "wampcra", "cidr", "10.0.0.0/8"))
        .forEach(
            (procedure, object) -> {
              call(procedure, ONLY_NEW, object);

              assertThat(refusal(procedure, ONLY_NEW, object).uri())
                  .as(procedure)
                  .endsWith("already_exists");
            });
  }

  @Test
  void editingCreatesNothing() {
    assertThat(refusal("consumer.create", Map.of("replaces", "billing"), Map.of("name", "billing")))
        .hasMessageContaining("the consumer billing does not exist");
    assertThat(refusal("history.set", Map.of("replaces", "com.other"), Map.of("uri", "com.other")))
        .hasMessageContaining("the history com.other does not exist");
  }

  @Test
  void aRefusalThatForceOverridesSaysSo() {
    call("consumer.create", Map.of(), CONSUMER);
    publish(3);

    for (WampException refusal :
        List.of(
            refusal("consumer.seek", Map.of(), "billing", "now"),
            refusal("consumer.delete", Map.of(), "billing"),
            refusal("history.clear", Map.of(), TOPIC),
            refusal("history.delete", Map.of(), TOPIC))) {
      Map<?, ?> remedy = (Map<?, ?>) refusal.kwargs().get("remedy");
      assertThat(remedy.get("force")).isEqualTo(true);
      assertThat(remedy.get("reason"))
          .asString()
          .contains("would discard 3 ")
          .doesNotContain("force");
    }
  }

  /** Autobahn returns a result with keywords as another type than a plain list. */
  @Test
  void onlyAPagedListWarnsOfAnOpenRealm() {
    call("realm.security.disable", Map.of());

    for (String list : List.of("starling.grant.list", "starling.source.list")) {
      CallRequest plain = CallRequest.to(list).withArgs(realm);
      assertThat(root.call(plain).join().kwargs()).isEmpty();
      assertThat(root.call(plain.withKwargs(Map.of("paged", true))).join().kwargs().toString())
          .contains("has security disabled");
    }
  }

  private WampException refusal(String procedure, Map<String, ?> keywords, Object... args) {
    Throwable failure = catchThrowable(() -> call(procedure, keywords, args));
    assertThat(failure).as(procedure).hasCauseInstanceOf(WampException.class);
    return (WampException) failure.getCause();
  }

  private void call(String procedure, Map<String, ?> keywords, Object... args) {
    Object[] all = Stream.concat(Stream.of(realm), Stream.of(args)).toArray();
    root.call(CallRequest.to("starling." + procedure).withArgs(all).withKwargs(keywords)).join();
  }
}
