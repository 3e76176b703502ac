package io.starling.graphql.execution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.starling.graphql.execution.SharedResponses.Audience;
import io.starling.graphql.execution.SharedResponses.Response;
import io.starling.graphql.execution.SharedResponses.Slot;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SharedResponsesTest {

  private static final int KEPT_MAX = 100_000;
  private static final Uri TOPIC = Uri.of("news");
  private static final Request REQUEST = new Request("query", null, Map.of(), Map.of());

  private final MemoryBudget budget = new MemoryBudget(10_000_000, 1_000_000);
  private final SharedResponses responses =
      new SharedResponses(budget.account(Uri.of("shop"), MemoryHolder.REQUESTS), KEPT_MAX);
  private final Audience fast = responses.join(REQUEST, TOPIC);
  private final Audience slow = responses.join(REQUEST, TOPIC);

  private static Payload payload(String json) {
    return new EncodedPayload(
            SerializerFormat.JSON,
            Unpooled.wrappedBuffer(json.getBytes(UTF_8)),
            0,
            json.length(),
            0,
            0)
        .onHeap();
  }

  private static Slot hold(Audience audience, long publication) {
    return audience.hold(publication, EventDetails.DEFAULT, payload("[1]"));
  }

  private static CompletableFuture<Optional<Response>> response(int bytes) {
    return CompletableFuture.completedFuture(Optional.of(new Response(new byte[bytes], Map.of())));
  }

  @Test
  void aResponseIsChargedOnceUntilTheLastSubscriberHasIt() {
    Slot first = hold(fast, 1);
    Slot second = hold(slow, 1);
    var response = response(10_000);

    assertThat(first.offer(response)).isNull();
    first.release();
    assertThat(second.offer(response(10_000))).isSameAs(response);

    assertThat(budget.used()).isBetween(10_000L, 11_000L);
    second.release();
    assertThat(budget.used()).isZero();
  }

  @Test
  void onlyEqualEventsAreShared() {
    EventDetails retained = new EventDetails(null, null, true, null, Map.of());

    assertThat(hold(fast, 1))
        .isSameAs(hold(slow, 1))
        .isNotSameAs(hold(slow, 2))
        .isNotSameAs(slow.hold(1, retained, payload("[1]")))
        .isNotSameAs(slow.hold(1, EventDetails.DEFAULT, payload("[2]")));
  }

  @Test
  void aSubscriberWithAUniqueRequestHoldsNothing() {
    assertThat(hold(responses.join(REQUEST, Uri.of("other")), 1)).isNull();
    for (Request other :
        List.of(
            new Request("other", null, Map.of(), Map.of()),
            new Request("query", "Other", Map.of(), Map.of()),
            new Request("query", null, Map.of("other", 1), Map.of()))) {
      assertThat(hold(responses.join(other, TOPIC), 1)).isNull();
    }
    slow.leave();
    assertThat(hold(fast, 1)).isNull();
  }

  @Test
  void aSlowSubscriberKeepsOnlyTheLatestResponses() {
    List<Slot> waiting = new ArrayList<>();
    for (int publication = 0; publication < 100; publication++) {
      waiting.add(hold(slow, publication));
      Slot slot = hold(fast, publication);
      assertThat(slot.offer(response(10_000))).isNull();
      slot.release();
      assertThat(budget.used()).isLessThanOrEqualTo(KEPT_MAX);
    }

    assertThat(waiting.getLast().offer(response(1))).isNotNull();
    assertThat(waiting.getFirst().offer(response(1))).isNull();
    waiting.forEach(Slot::release);
    assertThat(budget.used()).isZero();
  }

  @Test
  void aResponseAboveTheLimitReachesOnlyThoseThatAlreadyWait() {
    Slot slot = hold(fast, 1);
    CompletableFuture<Optional<Response>> offer = new CompletableFuture<>();
    assertThat(slot.offer(offer)).isNull();
    assertThat(hold(slow, 1).offer(response(1))).isSameAs(offer);

    offer.complete(response(KEPT_MAX + 1).join());

    assertThat(budget.used()).isZero();
    assertThat(slot.offer(new CompletableFuture<>())).isNull();
  }

  @Test
  void aResponseThatComesAfterAllHaveLeftIsNotKept() {
    Slot slot = hold(fast, 1);
    CompletableFuture<Optional<Response>> offer = new CompletableFuture<>();
    assertThat(slot.offer(offer)).isNull();
    slot.release();

    offer.complete(response(10_000).join());

    assertThat(budget.used()).isZero();
  }
}
