package io.starling.events.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.events.testing.EventNode;
import io.starling.node.testing.Commands;
import io.starling.testing.FullTier;
import io.starling.wamp.message.Receivers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code history read} and {@code subscribe --after}. Each test has its own topics. */
@Timeout(120)
@FullTier
class HistoryReadTest {

  private static EventNode node;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    node = new EventNode(folder, "a", "").start();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void itReadsATopicFromAnyStartIncludingAddressedEvents() throws IOException {
    Receivers bob = new Receivers(null, null, null, null, Set.of("bob"), null);
    long first = node.publish("com.shop.a.orders", "one");
    node.publish("com.shop.a.returns", "other");
    node.publish(PublishRequest.to("com.shop.a.orders").withArgs("two").withReceivers(bob));
    node.publish("com.shop.a.orders", "three");

    assertThat(node.read("com.shop.a.orders")).containsExactly("one", "two", "three");
    assertThat(node.read("com.shop.a.orders --after " + first)).containsExactly("two", "three");
    assertThat(node.read("com.shop.a.orders --last 2")).containsExactly("two", "three");
    assertThat(node.read("com.shop.a. --match prefix --last 9")).hasSize(4);
    assertThat(node.read("com.shop.a.orders --after now")).isEmpty();
    assertThat(node.done("history read shop com.shop.a.orders --json").lines().findFirst())
        .get()
        .asString()
        .contains("\"publication\":" + first, "\"args\":[\"one\"]");
    assertThat(node.files("audit")).contains("history.read", "com.shop.a.orders");
  }

  @Test
  void pagesContinueWithoutAGapOrARepetition() {
    List<String> events = IntStream.range(0, 7).mapToObj(i -> i + "x".repeat(200_000)).toList();
    events.forEach(event -> node.publish("com.shop.large", event));

    assertThat(node.read("com.shop.large").equals(events)).isTrue();
    assertThat(node.read("com.shop.large --last 5").equals(events.subList(2, 7))).isTrue();
  }

  @Test
  void aReaderThatFollowsMoreGetsAllOfTheLastEvents() {
    IntStream.range(0, 7).forEach(i -> node.publish("com.shop.more", i + "x".repeat(200_000)));

    try (WampClient client = connectRoot()) {
      CallRequest read = CallRequest.to("starling.history.read").withArgs("shop", "com.shop.more");
      CallResult result = client.call(read.withKwargs(Map.of("last", 5))).join();

      assertThat(result.value().toString().replace("x", ""))
          .containsSubsequence("args=[2]", "args=[3]")
          .contains("more=true");
    }
  }

  @Test
  void aSinglePageOfTheLastEventsThatIsTooLargeKeepsTheNewest() {
    IntStream.range(0, 7).forEach(i -> node.publish("com.shop.cut", i + "x".repeat(200_000)));

    try (WampClient client = connectRoot()) {
      CallRequest read = CallRequest.to("starling.history.read").withArgs("shop", "com.shop.cut");
      CallResult result = client.call(read.withKwargs(Map.of("last", 5, "one_page", true))).join();

      assertThat(result.value().toString().replace("x", ""))
          .containsSubsequence("args=[5]", "args=[6]")
          .contains("more=false");
      assertThat(result.kwargs().toString()).contains("only the newest 2 of 5 events");
    }
  }

  @Test
  void singlePagesLeadBackToTheFirstEventWhileNewOnesArrive() {
    IntStream.range(0, 6).forEach(i -> node.publish("com.shop.back", "event " + i));

    try (WampClient client = connectRoot()) {
      Map<?, ?> newest = pageBefore(client, null);
      node.publish("com.shop.back", "event 6");
      Map<?, ?> oldest = pageBefore(client, newest.get("earlier"));

      assertThat(argsOf(newest)).containsExactly("[event 3]", "[event 4]", "[event 5]");
      assertThat(argsOf(oldest)).containsExactly("[event 0]", "[event 1]", "[event 2]");
      assertThat(oldest.get("earlier")).isNull();
      assertThatThrownBy(() -> pageBefore(client, "yesterday"))
          .hasMessageContaining("earlier_than: expected the previous page's 'earlier'");
    }
  }

  private static Map<?, ?> pageBefore(WampClient client, Object before) {
    Map<String, Object> keywords = new HashMap<>(Map.of("last", 3, "one_page", true));
    keywords.put("earlier_than", before);
    CallRequest read = CallRequest.to("starling.history.read").withArgs("shop", "com.shop.back");
    return (Map<?, ?>) client.call(read.withKwargs(keywords)).join().value();
  }

  private static List<String> argsOf(Map<?, ?> page) {
    return ((List<?>) page.get("events"))
        .stream().map(event -> ((Map<?, ?>) event).get("args").toString()).toList();
  }

  private static WampClient connectRoot() {
    return WampClient.connect(
            ClientConfig.builder(node.url(), "starling.master")
                .authentication(Authentication.wampCra("root", "secret"))
                .build())
        .join();
  }

  @Test
  void aWaitingCallReturnsTheNextEvent() {
    try (WampClient client = connectRoot()) {
      CallRequest read = CallRequest.to("starling.history.read").withArgs("shop", "com.shop.live");
      Object position = ((Map<?, ?>) client.call(read).join().value()).get("position");
      var waiting = client.call(read.withKwargs(Map.of("after", position, "wait", true)));

      node.publish("com.shop.live", "news");

      assertThat(waiting.join().value().toString()).contains("args=[news]");
    }
  }

  @Test
  void anIntegerBeyond64BitsKeepsItsDigits() {
    String digits = "123456789012345678901234567890";
    String publish = "publish com.shop.wide " + digits + " --serializer json --realm shop --url ";
    Commands.run((publish + node.url()).split(" ", -1));

    await()
        .untilAsserted(
            () ->
                assertThat(node.done("history read shop com.shop.wide")).contains("com.shop.wide"));
    assertThat(node.done("history read shop com.shop.wide")).contains("[" + digits + "]");
  }

  @Test
  void itNeedsThePayloadGrantAndExplainsBadInput() {
    assertThat(node.runAs("reader", "history read shop com.single").err())
        .contains("starling.trace.payload", "not_authorized");
    assertThat(node.run("history read shop com.memory").err()).contains("no durable history");
    assertThat(node.run("history read shop com.shop.*").err()).contains("match: prefix");
    assertThat(node.run("history read shop com.single --after soon").err()).contains("after: ");
    assertThat(node.run("history read shop com.single --after 12345").err())
        .contains("publication 12345 is not");
  }

  @Test
  void subscribeResumesFromThePositionThatItHasPrinted() {
    node.publish("com.shop.resumed", "one");
    node.publish("com.shop.resumed", "two");

    String first = subscribeAfter("earliest");
    String position = first.replaceAll("(?s).*\"position\":\"([^\"]+)\".*", "$1");

    assertThat(first).contains("[\"one\"]");
    assertThat(subscribeAfter(position)).contains("[\"two\"]");
  }

  private static String subscribeAfter(String start) {
    String command = "subscribe com.shop.resumed --count 1 --realm shop --url " + node.url();
    return Commands.run((command + " --after " + start).split(" ", -1)).out();
  }
}
