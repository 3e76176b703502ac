package io.starling.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.ClientConfig;
import io.starling.client.Procedure;
import io.starling.client.Topic;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.testing.FullTier;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.SerializerFormat;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Objects as arguments, results and events, through a router. */
@Timeout(120)
class TypedClientTest {

  enum Size {
    LARGE
  }

  record Line(String articleName, int quantity) {}

  record Order(
      UUID id,
      List<Line> lines,
      Map<Integer, Size> sizes,
      BigDecimal price,
      ByteBuffer signature,
      long serial,
      String note) {}

  interface Api {
    @Procedure("com.echo")
    Map<String, List<Line>> echo(Map<String, List<Line>> lines);

    @Procedure("com.missing")
    int missing();

    @Procedure("com.slow")
    CompletableFuture<Line> slow();

    default Line first(Line... lines) {
      return echo(Map.of("all", List.of(lines))).get("all").getFirst();
    }
  }

  interface Unannotated {
    void order();
  }

  interface TopicWithResult {
    @Topic("com.sold")
    int sold();
  }

  private static final Line LINE = new Line("böök 🐦", 2);
  private static final Order ORDER =
      new Order(
          new UUID(1, 2),
          List.of(LINE),
          Map.of(7, Size.LARGE),
          new BigDecimal("19.99"),
          ByteBuffer.wrap(new byte[] {0, -1, 2}),
          Long.MAX_VALUE,
          null);

  private static EmbeddedRouter router;
  private final List<WampClient> clients = new ArrayList<>();

  @BeforeAll
  static void start() {
    router = EmbeddedRouter.start("realm1");
  }

  @AfterAll
  static void stop() {
    router.close();
  }

  @AfterEach
  void leave() {
    clients.forEach(WampClient::close);
  }

  private WampClient connect(UnaryOperator<ClientConfig.Builder> settings) {
    ClientConfig.Builder config = ClientConfig.builder(router.url().toString(), "realm1");
    clients.add(WampClient.connect(settings.apply(config).build()).join());
    return clients.getLast();
  }

  private WampClient withEcho() {
    WampClient client = connect(config -> config);
    client.register("com.echo", call -> call.args().getFirst()).join();
    return client;
  }

  @ParameterizedTest
  @EnumSource(SerializerFormat.class)
  @FullTier
  void aRecordCrossesBetweenAllSerializers(SerializerFormat ofCallee) {
    connect(config -> config.serializers(ofCallee))
        .register("com.order", Order.class, order -> List.of(order))
        .join();

    for (SerializerFormat ofCaller : SerializerFormat.values()) {
      CallResult result =
          connect(config -> config.serializers(ofCaller)).call("com.order", ORDER).join();

      assertThat(result.asListOf(Order.class)).containsExactly(ORDER);
      Map<Object, Object> untyped = new HashMap<>((Map<?, ?>) ((List<?>) result.value()).get(0));
      assertThat(untyped)
          .containsEntry("id", ORDER.id().toString())
          .containsEntry("price", 19.99)
          .containsEntry("sizes", Map.of("7", "LARGE"))
          .containsEntry("signature", new byte[] {0, -1, 2});
    }
  }

  @Test
  void anArgumentThatDoesNotFitIsRefusedWithItsField() {
    WampClient client = connect(config -> config);
    client.register("com.line", call -> call.arg(1, Line.class)).join();

    assertThat(client.call("com.line", Map.of("a", List.of(1)), LINE).join().as(Line.class))
        .isEqualTo(LINE);
    assertThatThrownBy(client.call("com.line", 0, Map.of("quantity", 1.5))::join)
        .hasMessageContaining("invalid_argument: argument 1 is not a valid Line: at quantity");
    assertThatThrownBy(client.call("com.line", LINE)::join)
        .hasMessageContaining("invalid_argument: argument 1 is missing");
  }

  @Test
  void anEventThatDoesNotFitIsSkipped() {
    CompletableFuture<Line> received = new CompletableFuture<>();
    connect(config -> config).subscribe("com.sold", Line.class, received::complete).join();
    WampClient publisher = connect(config -> config);

    publisher.publish("com.sold", List.of(1)).join();
    publisher.publish("com.sold", LINE).join();

    assertThat(received.join()).isEqualTo(LINE);
  }

  @Test
  void anObjectThatCannotBeMappedFailsOnlyItsOwnCall() {
    WampClient client = withEcho();
    client.register("com.broken", call -> new Object()).join();

    assertThatThrownBy(client.call("com.echo", new BigDecimal("0.12345678901234567890123"))::join)
        .hasCauseInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("too many digits");
    assertThatThrownBy(client.call("com.broken")::join).hasMessageContaining("runtime_error");
    assertThat(client.call("com.echo", 7).join().as(int.class)).isEqualTo(7);
  }

  @Test
  void aCustomMapperIsUsedInBothDirections() {
    withEcho();
    ObjectMapper snakes =
        new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

    CallResult result = connect(config -> config.mapper(snakes)).call("com.echo", LINE).join();

    assertThat(result.value()).isEqualTo(Map.of("article_name", "böök 🐦", "quantity", 2L));
    assertThat(result.as(Line.class)).isEqualTo(LINE);
  }

  @Test
  void keywordArgumentsAndResultsMadeByHandAreMapped() {
    Map<String, Object> fields = Map.of("articleName", LINE.articleName(), "quantity", 2, "x", 1);
    WampClient client = connect(config -> config);
    client.register("com.line", Line.class, line -> line).join();

    assertThat(client.call(CallRequest.to("com.line").withKwargs(fields)).join().as(Line.class))
        .isEqualTo(LINE);
    assertThat(new CallResult(List.of(fields), Map.of(), ResultDetails.DEFAULT).as(Line.class))
        .isEqualTo(LINE);
  }

  @Test
  void aProxyMapsGenericTypesAndThrowsErrorsDirectly() {
    Api api = withEcho().proxy(Api.class);

    assertThat(api.first(LINE)).isEqualTo(LINE);
    assertThatThrownBy(api::missing).isInstanceOf(WampException.class);
    assertThat(api.toString()).contains("Api");
  }

  @Test
  void cancellingTheFutureOfAProxyInterruptsTheCallee() {
    WampClient client = connect(config -> config);
    CompletableFuture<Object> invoked = new CompletableFuture<>();
    CompletableFuture<Object> interrupted = new CompletableFuture<>();
    client
        .register(
            "com.slow",
            call -> {
              invoked.complete(true);
              return call.interrupted().thenApply(interrupted::complete);
            })
        .join();
    CompletableFuture<Line> slow = client.proxy(Api.class).slow();
    invoked.join();

    slow.cancel(true);

    assertThat(interrupted.join()).isNotNull();
  }

  @Test
  void aMistakeInAnInterfaceIsFoundWhenTheProxyIsCreated() {
    WampClient client = connect(config -> config);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> client.proxy(Unannotated.class))
        .withMessage("Unannotated.order needs either @Procedure or @Topic");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> client.proxy(TopicWithResult.class))
        .withMessageContaining("must return void");
  }
}
