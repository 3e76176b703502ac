package io.starling.contracts.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.contracts.model.Contract;
import io.starling.contracts.model.ContractReader;
import io.starling.contracts.schema.RandomSchemas;
import io.starling.contracts.validation.PayloadCheck.Resources;
import io.starling.contracts.validation.PayloadCheck.Subject;
import io.starling.contracts.validation.ValidationRule.Mode;
import io.starling.documents.Findings;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Validator.Input;
import io.starling.router.port.Validator.Part;
import io.starling.router.port.Validator.Verdict;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.uri.Uri;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A check gives the same verdict with its shortcut as without it, on a loop and on a worker. */
@Sweep
@FullTier
class PayloadShortcutTest {

  private static final int SEEDS = 80;
  private static final Uri REALM = Uri.of("shop");
  private static final Party SENDER = new Party("node", 1, "ada", null, null);
  private static final Map<String, Object> VALUE = Map.of("$ref", "#/types/Value");
  private static final List<String> NAMES = List.of("one", "many", "other");

  private final MemoryBudget memory = new MemoryBudget(1 << 30, 1 << 30);
  private long checkSize = 8 << 20;
  private int handedOver;
  private int confirmedLarge;
  private int refusedLarge;

  @Test
  void theShortcutChangesNoVerdict() {
    Seeds.sweep(
        SEEDS,
        seed -> {
          RandomGenerator random = new SplittableRandom(seed);
          Object list = Map.of("items", VALUE);
          Object arguments =
              Map.of("properties", Map.of("one", VALUE, "many", list), "required", List.of("one"));
          Contract contract = contract(new RandomSchemas(random, true).types(), arguments);
          List<Object> values =
              RandomSchemas.candidates(contract.shared().standalone(VALUE), random);
          for (PayloadSchema schema :
              List.of(
                  PayloadSchema.ofArguments(contract, contract.procedures().getFirst(), arguments),
                  PayloadSchema.ofValue(contract, random.nextBoolean() ? arguments : VALUE),
                  PayloadSchema.ofDetails(contract, arguments))) {
            for (int i = 0; i < 4 && !values.isEmpty(); i++) {
              EncodedPayload payload = payload(values, random);
              assertSameVerdict(schema, random.nextBoolean() ? payload : damaged(payload, random));
            }
          }
        });
    assertThat(List.of(confirmedLarge, refusedLarge, handedOver))
        .allMatch(count -> count >= Seeds.count(SEEDS) / 10);
  }

  @Test
  void theMemoryLimitRefusesTheSameMessages() {
    checkSize = 100_000;
    Object arguments = Map.of("additionalProperties", VALUE);
    Object integer = Map.of("type", "integer");
    Contract contract =
        contract(
            Map.of("Value", Map.of("items", integer, "additionalProperties", integer)), arguments);
    PayloadSchema schema = PayloadSchema.ofDetails(contract, arguments);
    Seeds.run(
        40,
        random -> {
          Map<String, Integer> fields = new LinkedHashMap<>();
          random.ints(random.nextInt(1_500)).forEach(key -> fields.put("k" + key, 1));
          Object items = Collections.nCopies(random.nextInt(9_000, 30_000), 1);
          ValueCodec codec = new ValueCodec(SerializerFormat.values()[random.nextInt(3)]);

          assertSameVerdict(schema, codec.payload(List.of(), Map.of("a", items, "b", fields)));
        });
    assertThat(List.of(confirmedLarge, refusedLarge)).allMatch(count -> count >= 5);
  }

  @Test
  void aMessageOf19KbStaysOnTheLoopAndOneOf60KbDoesNot() {
    Object arguments = Map.of("properties", Map.of("one", Map.of("items", VALUE)));
    Contract contract = contract(Map.of("Value", Map.of("type", "integer")), arguments);
    PayloadSchema schema =
        PayloadSchema.ofArguments(contract, contract.procedures().getFirst(), arguments);
    ValueCodec codec = new ValueCodec(SerializerFormat.JSON);
    verdict(schema, codec.payload(List.of(), Map.of())); // A worker compiles the schema.

    for (int kilobytes : new int[] {19, 60}) {
      handedOver = 0;
      Object numbers = Collections.nCopies(100 * kilobytes, 123_456_789L);

      assertThat(verdict(schema, codec.payload(List.of(numbers), Map.of())))
          .isEqualTo(Verdict.ACCEPTED);
      assertThat(handedOver).isEqualTo(kilobytes == 19 ? 0 : 1);
    }
  }

  private void assertSameVerdict(PayloadSchema schema, Payload payload) {
    boolean[] isDecoded = {false};
    PayloadSchema.Rule watched =
        (uri, args, kwargs) -> {
          isDecoded[0] = true;
          return schema.rule().violation(uri, args, kwargs);
        };
    Verdict fast =
        verdict(new PayloadSchema(schema.schemas(), watched, schema.shortcut()), payload);
    Verdict general =
        verdict(new PayloadSchema(schema.schemas(), schema.rule(), (_, _) -> false), payload);

    assertThat(fast).isEqualTo(general);
    assertThat(memory.used()).isZero();
    if (payload.size() > 8 << 10) {
      confirmedLarge += fast.error() == null && !isDecoded[0] ? 1 : 0;
      refusedLarge += fast.error() == null ? 0 : 1;
    }
  }

  private Verdict verdict(PayloadSchema schema, Payload payload) {
    Resources resources =
        new Resources(
            (work, _) -> {
              handedOver++;
              work.run();
            },
            checkSize,
            memory.account(REALM, MemoryHolder.VALIDATION),
            new Violations(InstantSource.system()));
    AtomicReference<Verdict> later = new AtomicReference<>();
    Verdict now =
        new PayloadCheck(new Subject("a", "a.b", Part.ARGUMENTS), Mode.ENFORCE, schema, resources)
            .validate(new Input(Uri.of("a.b"), payload, false, SENDER), later::set);
    return now == null ? later.get() : now;
  }

  private static Contract contract(Map<String, Object> types, Object arguments) {
    Object procedure = Map.of("arguments", arguments, "positional", NAMES.subList(0, 2));
    return ContractReader.stored(
        Map.of("name", "a", "types", types, "procedures", Map.of("a.b", procedure)),
        new Findings());
  }

  /** Returns the fields of up to about 100 kB, as one argument or spread over both kinds. */
  private static EncodedPayload payload(List<Object> values, RandomGenerator random) {
    ValueCodec codec = new ValueCodec(SerializerFormat.values()[random.nextInt(3)]);
    int count =
        random.nextInt(1 << random.nextInt(10, 18)) * values.size() / codec.write(values).length;
    List<Object> many =
        Stream.generate(() -> values.get(random.nextInt(values.size()))).limit(count).toList();
    List<Object> few = many.subList(0, random.nextInt(many.size() + 1));
    List<Object> all = Arrays.asList(values.getFirst(), many, Map.of("a", few, "b", 1.5));
    int positional = random.nextBoolean() ? 0 : random.nextInt(NAMES.size() + 1);
    Map<String, Object> kwargs = new LinkedHashMap<>();
    for (int i = random.nextInt(8) == 0 ? 0 : positional; i < NAMES.size(); i++) {
      if (random.nextInt(6) > 0) {
        kwargs.put(NAMES.get(i), all.get(i));
      }
    }
    return random.nextInt(4) == 0
        ? codec.payload(List.of(kwargs), Map.of())
        : codec.payload(all.subList(0, positional), kwargs);
  }

  /** Repeats a key, or changes any byte but the first of a part, which a transport has checked. */
  private static Payload damaged(EncodedPayload payload, RandomGenerator random) {
    byte[] bytes = ByteBufUtil.getBytes(payload.buffer());
    int at = random.nextInt(bytes.length + 1);
    boolean repeatsKey = random.nextBoolean();
    while (repeatsKey && at < bytes.length && bytes[at] != 'b') {
      at++;
    }
    if (at < bytes.length && at != 0 && at != payload.kwargsIndex()) {
      bytes[at] = (byte) (repeatsKey ? 'a' : random.nextInt(256));
    }
    return new EncodedPayload(
        payload.format(),
        Unpooled.wrappedBuffer(bytes),
        payload.argsIndex(),
        payload.argsLength(),
        payload.kwargsIndex(),
        payload.kwargsLength());
  }
}
