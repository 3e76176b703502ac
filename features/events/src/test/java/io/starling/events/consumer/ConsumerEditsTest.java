package io.starling.events.consumer;

import static io.starling.events.consumer.ConsumerNode.DEAD_LETTERS;
import static io.starling.events.consumer.ConsumerNode.billing;
import static io.starling.events.consumer.ConsumerNode.call;
import static io.starling.events.consumer.ConsumerNode.fields;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.documents.json.Json;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Missed;
import io.starling.security.token.SecretStore.Entry;
import io.starling.testing.FullTier;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Creating, editing and moving consumers. */
@Timeout(90)
@FullTier
class ConsumerEditsTest {

  private static final String KEY = "{{event.kwargs.customer}}";

  private final ConsumerNode shop = new ConsumerNode();

  @AfterEach
  void stop() {
    shop.close();
  }

  private Map<String, Object> edit(Object... keysAndValues) {
    Map<String, Object> changes = fields(keysAndValues);
    changes.put("name", "billing");
    call(shop.root(), "create", changes);
    return shop.get("billing");
  }

  /** This node does not report the removal, which equals a count that arrives after it. */
  @Test
  void aDeletedRealmLeavesNoMetrics() {
    Map<String, Object> realm =
        Map.of(
            "uri",
            "trial",
            "event_history",
            List.of(Map.of("uri", "com.shop.sold", "durable", true)));
    shop.root().call("starling.realm.create", realm).join();
    shop.root().call("starling.consumer.create", "trial", billing()).join();
    await().until(() -> shop.measuredRealms().contains("trial"));

    shop.root()
        .call(
            CallRequest.to("starling.realm.delete")
                .withArgs("trial")
                .withKwargs(Map.of("force", true)))
        .join();

    await().until(() -> shop.measuredRealms().isEmpty());
  }

  @Test
  void theConsumersOfOneListStartNowWithOneLookup() {
    shop.history.publish(0L, Map.of());

    call(
        shop.root(),
        "load",
        Stream.of("a", "b", "c").map(name -> ConsumerNode.billing("name", name)).toList());
    shop.history.publish(1L, Map.of());
    List<Object> processed = shop.work();

    await().until(() -> processed.size() >= 3);
    assertThat(processed).containsExactly(1L, 1L, 1L);
    assertThat(shop.history.lookups).hasValue(1);
  }

  @Test
  void aFailedLookupOfTheStartIsRetried() {
    shop.history.failingLookups = 1;

    call(shop.root(), "load", List.of(ConsumerNode.billing("name", "a")));

    assertThat(shop.history.lookups).hasValue(2);
  }

  @Test
  void aSeekIsResolvedWhenItIsRequested() {
    shop.create();
    call(shop.root(), "pause", "billing");
    await().until(() -> shop.history.readers() == 0);
    shop.history.publish(0L, Map.of());

    assertThatThrownBy(() -> call(shop.root(), "seek", "billing", "now"))
        .hasMessageContaining("would discard 1 unprocessed events");
    shop.force("seek", "billing", "now");
    assertThat(shop.get("billing")).containsEntry("missed_by_cause", Map.of("discarded", 1L));
    List.of(1L, 2L, 3L).forEach(number -> shop.history.publish(number, Map.of()));
    shop.restart();
    List<Object> processed = shop.work();
    call(shop.root(), "resume", "billing");
    shop.history.publish(4L, Map.of());

    await().until(() -> processed.contains(4L));
    assertThat(processed).containsExactly(1L, 2L, 3L, 4L);
    assertThat(shop.get("billing")).containsEntry("start", "now");
  }

  @Test
  void aForcedChangeOfTopicCountsTheBacklogAsLost() {
    shop.create("paused", true);
    List.of(1L, 2L).forEach(number -> shop.history.publish(number, Map.of()));
    assertThatThrownBy(() -> edit("topic", "com.shop.returned"))
        .hasMessageContaining("2 unprocessed");

    shop.force("create", fields("name", "billing", "topic", "com.shop.returned"));

    assertThat(shop.get("billing")).containsEntry("missed_by_cause", Map.of("discarded", 2L));
  }

  @Test
  void aForcedDeletionCountsTheBacklogAsLostAndASuccessorInheritsNothing() {
    shop.create("paused", true);
    shop.history.publish(1L, Map.of());
    assertThatThrownBy(() -> call(shop.root(), "delete", "billing"))
        .hasMessageContaining("1 unprocessed");

    shop.force("delete", "billing");

    assertThat(shop.node().losses().all())
        .singleElement()
        .satisfies(count -> assertThat(count.cause()).isEqualTo(Missed.DISCARDED));
    shop.create();
    assertThat(shop.get("billing")).containsEntry("missed", 0L);
  }

  @Test
  void theDeclarationOfAnEmptyNodeKeepsTheProgressAndTheBacklog() {
    shop.declare();
    List<Object> before = shop.work();
    shop.history.publish(1L, Map.of());
    await().until(() -> before.size() == 1 && shop.get("billing").get("pending").equals(0L));
    shop.restart();
    shop.history.publish(2L, Map.of());

    try (ConsumerNode empty = new ConsumerNode()) {
      Entry later = empty.declare().entry();
      shop.node()
          .secrets()
          .change(
              writing -> {
                writing.put(later);
                return true;
              });
    }

    List<Object> after = shop.work();
    await().until(() -> after.contains(2L));
    assertThat(after).containsExactly(2L);
  }

  @Test
  void anExportedConsumerKeepsItsUsersPermissions() {
    shop.create();
    Map<String, Object> exported = shop.get("billing");
    call(shop.root(), "delete", "billing");

    call(shop.root(), "load", exported);

    assertThat(shop.get("billing"))
        .containsEntry("run_as", "ann")
        .containsEntry("created_by", "ann");
  }

  @Test
  void repeatingCreateChangesOnlyTheNamedFields() {
    shop.create("dead_letter", DEAD_LETTERS, "attempts", 3, "details_arg", "event");

    Map<String, Object> after = edit("timeout", "5m");

    assertThat(after)
        .containsEntry("dead_letter", DEAD_LETTERS)
        .containsEntry("details_arg", "event");
    call(shop.root(), "create", after);
    assertThat(shop.get("billing")).containsEntry("attempts", 3L).containsEntry("timeout", "5m");
  }

  @Test
  void aRemovedFieldTakesTheDefaultsThatDependOnItAlong() {
    shop.create("dead_letter", DEAD_LETTERS, "attempts", 3);

    assertThat(edit("key", KEY)).containsEntry("window", 100L);
    assertThat(edit("key", "")).containsEntry("window", 1L).containsEntry("key", null);
    assertThat(edit("dead_letter", null)).containsEntry("attempts", 0L);
  }

  @Test
  void settingsThatCannotBeMeantAreRefusedWithACorrection() {
    assertThatThrownBy(() -> shop.create("key", "event.kwargs.customer")).hasMessageContaining(KEY);
    assertThatThrownBy(() -> shop.create("topic", "com.shop.*"))
        .hasMessageContaining("match: prefix");
    assertThatThrownBy(() -> shop.create("topic", "com.shop."))
        .hasMessageContaining("match: prefix");
    assertThatThrownBy(() -> shop.create("procedure", "com.billing.*"))
        .hasMessageContaining("without '*'");
  }

  @Test
  void aStartTimeMayHaveASpace() {
    shop.create("start", "2026-11-20 10:30:00Z");

    assertThat(shop.get("billing")).containsEntry("start", "2026-11-20T10:30:00Z");
  }

  @Test
  void aStoredDefinitionThatIsRefusedNowStillRunsAndRaisesAnAlarm() {
    Map<String, ?> stored =
        Map.of(
            "document",
            billing("key", "event.kwargs.customer", "start", "earliest"),
            "creator",
            "ann",
            "creator_kind",
            "USER",
            "made",
            1L,
            "paused",
            false);
    shop.node()
        .secrets()
        .change(
            writing -> {
              writing.put(
                  new Entry(Uri.of("shop"), Definition.KIND, "billing", Json.write(stored), null));
              return true;
            });
    shop.restart();
    List<Object> processed = shop.work();
    shop.history.publish(1L, Map.of());

    await().until(() -> processed.size() == 1);
    assertThat(shop.get("billing")).containsEntry("protected", true);
    assertThat(shop.alarm("consumer_misconfigured").get("billing in shop")).contains(KEY);
    edit("key", KEY);
    assertThat(shop.alarm("consumer_misconfigured")).isEmpty();
  }
}
