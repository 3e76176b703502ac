package io.starling.contracts.schema;

import static io.starling.contracts.schema.RandomSchemas.candidates;
import static org.assertj.core.api.Assertions.assertThat;

import dev.harrel.jsonschema.Validator;
import dev.harrel.jsonschema.ValidatorFactory;
import io.starling.contracts.model.Contract;
import io.starling.contracts.model.ContractReader;
import io.starling.documents.Findings;
import io.starling.documents.json.Json;
import io.starling.kit.schema.CheckBudget;
import io.starling.kit.schema.Violation;
import io.starling.kit.schema.WampSchema;
import io.starling.testing.FullTier;
import io.starling.testing.Seeds;
import io.starling.testing.Sweep;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.PayloadCursor;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.ValueCodec;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Properties of random schemas. */
@Sweep
@FullTier
class SchemaPropertiesTest {

  private static final int SEEDS = 200;
  private static final Map<String, Object> VALUE = Map.of("$ref", "#/types/Value");

  @Test
  void generatedValuesPassValidation() {
    var values = new AtomicInteger();
    Seeds.sweep(
        SEEDS,
        seed -> {
          RandomGenerator random = new SplittableRandom(seed);
          Object schema = schemaOf(new RandomSchemas(random, false).types());
          WampSchema validator = WampSchema.of(schema);
          for (Object value : candidates(schema, random)) {
            values.incrementAndGet();
            assertThat(violation(validator, value))
                .as("%s for %s", Json.write(value), schema)
                .isNull();
          }
        });
    assertThat(values).hasValueGreaterThan(10 * Seeds.count(SEEDS));
  }

  @Test
  void diffNeverCallsAChangeSafeThatRejectsAGeneratedValue() {
    var safe = new AtomicInteger();
    Seeds.sweep(
        SEEDS,
        seed -> {
          RandomGenerator random = new SplittableRandom(seed);
          RandomSchemas schemas = new RandomSchemas(random, true);
          Map<String, Object> before = schemas.types();
          Map<String, Object> after = new HashMap<>(before);
          after.computeIfPresent(seed % 5 == 0 ? "Tree" : "Value", (_, it) -> schemas.changed(it));
          boolean isEventSafe = isSafe(before, after, "topics", "payload", VALUE);
          Object arguments = Map.of("properties", Map.of("x", VALUE));
          if (isSafe(before, after, "procedures", "arguments", arguments) || isEventSafe) {
            safe.addAndGet(assertAccepts(schemaOf(after), schemaOf(before), seed));
          }
          if (isSafe(before, after, "procedures", "result", VALUE) || isEventSafe) {
            safe.addAndGet(assertAccepts(schemaOf(before), schemaOf(after), seed));
          }
        });
    assertThat(safe)
        .as("safe changes that were tried with values")
        .hasValueGreaterThan(Seeds.count(SEEDS) / 2);
  }

  /** Returns 1 if the schemas differ and there was a value to try. */
  private static int assertAccepts(Object receiver, Object sender, long seed) {
    WampSchema sends = WampSchema.of(sender);
    WampSchema receives = WampSchema.of(receiver);
    List<Object> values = candidates(sender, new SplittableRandom(seed));
    values.removeIf(value -> violation(sends, value) != null);
    for (Object value : values) {
      assertThat(violation(receives, value))
          .as("%s from%n%s%nto%n%s", Json.write(value), sender, receiver)
          .isNull();
    }
    return values.isEmpty() || sender.equals(receiver) ? 0 : 1;
  }

  private static boolean isSafe(
      Map<String, Object> before,
      Map<String, Object> after,
      String section,
      String key,
      Object schema) {
    Object entries = Map.of("a.b", Map.of(key, schema));
    return ContractDiff.of(contract(before, section, entries), contract(after, section, entries))
        .stream()
        .allMatch(Difference::isSafe);
  }

  private static Contract contract(Map<String, Object> types, String section, Object entries) {
    return ContractReader.stored(
        Map.of("name", "a", "types", types, section, entries), new Findings());
  }

  private static Object schemaOf(Map<String, Object> types) {
    return contract(types, "topics", Map.of()).shared().standalone(VALUE);
  }

  private static Violation violation(WampSchema schema, Object value) {
    return CheckBudget.forSchemas().run(() -> schema.violation(value));
  }

  @Test
  void anEncodedValueIsConfirmedIfAndOnlyIfItIsValid() {
    int[] verdicts = new int[2];
    PayloadReader readers = new PayloadReader(64);
    Seeds.sweep(
        SEEDS,
        seed -> {
          RandomGenerator random = new SplittableRandom(seed);
          RandomSchemas schemas = new RandomSchemas(random, true);
          Map<String, Object> types = new HashMap<>(schemas.types());
          List<Object> values = candidates(schemaOf(types), random);
          types.computeIfPresent("Value", (_, it) -> schemas.changed(it));
          WampSchema schema = WampSchema.of(schemaOf(types));
          ValueCodec codec = new ValueCodec(SerializerFormat.values()[random.nextInt(3)]);
          for (Object value : values) {
            byte[] encoded = codec.write(value);
            Payload payload = codec.argument(encoded);
            boolean isValid = violation(schema, codec.read(encoded, _ -> {})) == null;
            verdicts[isValid ? 1 : 0]++;
            assertThat(
                    CheckBudget.forSchemas()
                        .<Boolean>run(
                            () ->
                                PayloadCursor.test(
                                    readers,
                                    payload,
                                    cursor -> cursor.toArguments() && schema.confirms(cursor))))
                .as("%s for %s", value, types)
                .isEqualTo(isValid);
          }
        });
    assertThat(Math.min(verdicts[0], verdicts[1])).isGreaterThan(Seeds.count(SEEDS));
  }

  @Test
  void theValidatorAgreesWithAnIndependentLibrary() {
    int[] verdicts = new int[2];
    Seeds.sweep(
        SEEDS,
        seed -> {
          RandomGenerator random = new SplittableRandom(seed);
          RandomSchemas schemas = new RandomSchemas(random, true);
          Map<String, Object> types = new HashMap<>(schemas.types());
          List<Object> values = candidates(schemaOf(types), random);
          types.computeIfPresent("Value", (_, it) -> schemas.changed(it));
          Object schema = schemaOf(types);
          values.removeIf(value -> Json.write(value).contains("u0000"));
          if (Json.write(schema).contains("base64")) {
            return; // The library knows no binary values.
          }
          WampSchema ours = WampSchema.of(schema);
          Validator theirs =
              new ValidatorFactory().withDisabledSchemaValidation(true).createValidator();
          URI uri = theirs.registerSchema(Json.write(schema));
          for (Object value : values) {
            boolean isValid = theirs.validate(uri, Json.write(value)).isValid();
            verdicts[isValid ? 1 : 0]++;
            assertThat(violation(ours, value) == null)
                .as("%s for %s", value, schema)
                .isEqualTo(isValid)
                .isEqualTo(CheckBudget.forSchemas().run(() -> ours.faults(value)).isEmpty());
          }
        });
    assertThat(Math.min(verdicts[0], verdicts[1])).isGreaterThan(Seeds.count(SEEDS));
  }
}
