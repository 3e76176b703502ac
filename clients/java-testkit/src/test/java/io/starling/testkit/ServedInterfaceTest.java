package io.starling.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.starling.client.CallRequest;
import io.starling.client.ConnectionException;
import io.starling.client.Keyword;
import io.starling.client.Procedure;
import io.starling.client.Service;
import io.starling.client.Topic;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.wamp.message.InvocationPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An annotated interface as a service, with the descriptions that the client derives from it. */
@Timeout(120)
class ServedInterfaceTest {

  enum State {
    @JsonProperty("open")
    OPEN
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  record Payment(String card) {}

  @SuppressWarnings("ArrayRecordComponent")
  record Order(
      @JsonProperty("order_id") @JsonPropertyDescription("Unique.") long id,
      State state,
      Instant placed,
      byte[] label,
      Map<String, List<@Nullable Double>> prices,
      Payment payment,
      @Nullable Order replaces) {}

  record Line(String sku, int quantity) {}

  interface Shop {
    @Procedure(value = "shop.price", description = "Prices a line.")
    long price(Line line);

    @Procedure("shop.find")
    CompletableFuture<@Nullable Order> find(
        @Keyword("id") long id, @Keyword("note") Optional<String> note);

    @Topic("shop.sold")
    void sold(Line line);
  }

  interface Instance {
    @Procedure("shop.instance")
    CompletableFuture<String> name();
  }

  interface Ambiguous extends Shop {
    @Procedure("shop.price")
    long free();
  }

  private static final class Prices implements Shop {
    final CompletableFuture<Line> sold = new CompletableFuture<>();

    @Override
    public long price(Line line) {
      return 3L * line.quantity();
    }

    @Override
    public CompletableFuture<@Nullable Order> find(long id, Optional<String> note) {
      throw new WampException("shop.error.unknown", id + " " + note);
    }

    @Override
    public void sold(Line line) {
      sold.complete(line);
    }
  }

  private static EmbeddedRouter router;
  private static WampClient callee;
  private static WampClient caller;
  private final Prices prices = new Prices();
  private Service service;

  @BeforeAll
  static void start() {
    router = EmbeddedRouter.start("realm1");
    callee = router.connect("realm1");
    caller = router.connect("realm1");
  }

  @AfterAll
  static void stop() {
    caller.close();
    callee.close();
    router.close();
  }

  @BeforeEach
  void serve() {
    // Custom attributes must not displace the description.
    service =
        callee.serve(Shop.class, prices, it -> it.withAttributes(Map.of("x_team", "shop"))).join();
  }

  @AfterEach
  void stopService() {
    service.stop().join();
  }

  @Test
  void proxyReachesTheImplementation() {
    Shop shop = caller.proxy(Shop.class);

    assertThat(shop.price(new Line("tea", 2))).isEqualTo(6);
    assertThatThrownBy(() -> shop.find(7, Optional.of("a")).join())
        .hasMessageContaining("shop.error.unknown: 7 Optional[a]");
    shop.sold(new Line("tea", 1));
    assertThat(prices.sold.join()).isEqualTo(new Line("tea", 1));
  }

  @Test
  void severalInstancesShareTheCalls() {
    try (WampClient first = router.connect("realm1");
        WampClient second = router.connect("realm1")) {
      serveShared(first, CompletableFuture.completedFuture("first"));
      serveShared(second, CompletableFuture.completedFuture("second"));
      Instance any = caller.proxy(Instance.class);

      assertThat(List.of(any.name().join(), any.name().join())).containsOnly("first", "second");
    }
  }

  private static void serveShared(WampClient client, CompletableFuture<String> name) {
    client
        .serve(Instance.class, () -> name, it -> it.withInvoke(InvocationPolicy.ROUNDROBIN))
        .join();
  }

  @Test
  void proxyCanSetATimeout() {
    try (WampClient stuck = router.connect("realm1")) {
      serveShared(stuck, new CompletableFuture<>());
      Instance impatient = caller.proxy(Instance.class, call -> call.withTimeout("10ms"));

      assertThatThrownBy(impatient.name()::join).hasMessageContaining("wamp.error.timeout");
    }
  }

  @Test
  void failuresShowWhoCalledTheProxy() {
    String here = "failuresShowWhoCalledTheProxy";
    WampClient client = router.connect("realm1");
    Shop shop = client.proxy(Shop.class);

    assertThatThrownBy(shop.find(7, Optional.empty())::join)
        .cause()
        .isInstanceOfSatisfying(
            WampException.class, it -> assertThat(it.uri()).isEqualTo("shop.error.unknown"))
        .hasStackTraceContaining(here);
    client.close();
    assertThatThrownBy(() -> shop.price(new Line("tea", 1)))
        .isInstanceOfSatisfying(ConnectionException.class, it -> assertThat(it.isUnsent()).isTrue())
        .hasStackTraceContaining(here);
  }

  @Test
  void argumentsAreCheckedAndCanComeByKeyword() {
    assertThat(byKeyword("shop.price", Map.of("sku", "tea", "quantity", 1))).isEqualTo(3L);
    assertThatThrownBy(() -> byKeyword("shop.find", Map.of("id", 7)))
        .hasMessageContaining("7 Optional.empty");
    assertThatThrownBy(() -> byKeyword("shop.find", Map.of()))
        .hasMessageContaining("invalid_argument: the argument id is missing");
    assertThatThrownBy(() -> byKeyword("shop.find", Map.of("id", 1.5)))
        .hasMessageContaining("invalid_argument: id: not a valid long");
    assertThatThrownBy(() -> caller.call("shop.price", (Object) null).join())
        .hasMessageContaining("is null");
    assertThatThrownBy(() -> caller.call("shop.find", 7).join())
        .hasMessageContaining("at most 0 positional");
  }

  @Test
  void descriptionFollowsTheTypesAndTheirAnnotations() throws Exception {
    String expected =
        """
        {"arguments": {"type": "object", "required": ["id"], "properties": {
           "id": {"type": "integer"}, "note": {"anyOf": [{"type": "string"}, {"type": "null"}]}}},
         "positional": [],
         "result": {"anyOf": [{"$ref": "#/$defs/Order"}, {"type": "null"}], "$defs": {"Order": {
           "type": "object",
           "required": ["order_id", "state", "placed", "label", "prices", "payment"],
           "properties": {
             "order_id": {"type": "integer", "description": "Unique."},
             "state": {"enum": ["open"]},
             "placed": {"type": "string", "format": "date-time"},
             "label": {"type": "string", "contentEncoding": "base64"},
             "prices": {"type": "object", "additionalProperties": {"type": "array",
               "items": {"anyOf": [{"type": "number"}, {"type": "null"}]}}},
             "payment": {},
             "replaces": {"anyOf": [{"$ref": "#/$defs/Order"}, {"type": "null"}]}}}}}}
        """;

    assertThat(describe("shop.find")).isEqualTo(new ObjectMapper().readTree(expected));
    assertThat(describe("shop.price").get("description").asText()).isEqualTo("Prices a line.");
    assertThat(describe("shop.price").get("positional")).hasSize(1);
  }

  @Test
  void oneRefusedProcedureUndoesTheOthers() {
    service.stop().join();
    var taken = caller.register("shop.find", invocation -> null).join();

    assertThatThrownBy(() -> callee.serve(Shop.class, prices).join())
        .hasMessageContaining("procedure_already_exists");

    assertThatThrownBy(() -> caller.call("shop.price").join())
        .hasMessageContaining("no_such_procedure");
    taken.unregister().join();
  }

  @Test
  void twoMethodsForOneProcedureAreRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> callee.serve(Ambiguous.class, caller.proxy(Ambiguous.class)))
        .withMessage("Ambiguous has two methods for the procedure shop.price");
  }

  private static @Nullable Object byKeyword(String procedure, Map<String, ?> kwargs) {
    return caller.call(CallRequest.to(procedure).withKwargs(kwargs)).join().value();
  }

  private static JsonNode describe(String procedure) {
    return caller
        .call("starling.procedure.describe", procedure)
        .join()
        .as(JsonNode.class)
        .get("description");
  }
}
