package io.starling.kit.schema;

import dev.harrel.jsonschema.JsonSchemaException;
import dev.harrel.jsonschema.SpecificationVersion;
import dev.harrel.jsonschema.Validator;
import dev.harrel.jsonschema.ValidatorFactory;
import io.starling.kit.schema.BoundedKeywords.Subject;
import java.lang.ref.SoftReference;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A JSON Schema of the version 2020-12, unless it names another. It refers to nothing outside of
 * itself: such a schema is refused. It lists several faults of a JSON value. Routed messages use
 * the faster {@link WampSchema}.
 *
 * <p>Threads: safe for all, while they have an {@link CheckBudget}.
 */
public final class ValueSchema {

  private static final int FAULTS_MAX = 10;

  /** The schemas of schemas, which take long to read. */
  private static final Map<SpecificationVersion, Prepared> DIALECTS = new ConcurrentHashMap<>();

  /** A schema as it is used, which takes many times the memory of its text. */
  private record Prepared(Validator validator, URI uri) {}

  private final Object schema;

  private volatile SoftReference<Prepared> prepared = new SoftReference<>(null);

  private ValueSchema(Object schema) {
    this.schema = schema;
  }

  private static Validator validator(Subject subject) {
    return new ValidatorFactory()
        .withJsonNodeFactory(PlainNode.FACTORY)
        .withEvaluatorFactory(new BoundedKeywords(subject))
        .withDisabledSchemaValidation(true) // Done here.
        .createValidator();
  }

  /**
   * Reads one.
   *
   * @throws IllegalArgumentException when it is none
   */
  public static ValueSchema of(Object schema) {
    try {
      List<String> faults = faults(dialect(schema), schema);
      if (!faults.isEmpty()) {
        throw new IllegalArgumentException("is not a JSON Schema: " + String.join("; ", faults));
      }
      ValueSchema read = new ValueSchema(schema);
      read.prepared();
      return read;
    } catch (JsonSchemaException unsound) {
      throw new IllegalArgumentException("is not a JSON Schema: " + unsound.getMessage(), unsound);
    }
  }

  /**
   * Returns the first keyword of a schema that has an invalid value; null if there is none.
   *
   * @throws IllegalArgumentException if the dialect is unknown, or the budget is used up
   */
  public static @Nullable Violation syntaxError(Object schema) {
    Prepared dialect = dialect(schema);
    return dialect.validator.validate(dialect.uri, new PlainNode(schema, "")).getErrors().stream()
        .max(Comparator.comparingInt(error -> error.getInstanceLocation().length()))
        .map(error -> Violation.at(error.getInstanceLocation(), Violation.brief(error.getError())))
        .orElse(null);
  }

  /** Returns the schema that a schema has to fit. */
  private static Prepared dialect(Object schema) {
    Object named = schema instanceof Map<?, ?> object ? object.get("$schema") : null;
    SpecificationVersion version = SpecificationVersion.DRAFT2020_12;
    if (named != null) {
      version =
          List.of(SpecificationVersion.values()).stream()
              .filter(each -> withoutEnd(each.getId()).equals(withoutEnd(named.toString())))
              .findFirst()
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "is not a JSON Schema: $schema names an unknown dialect"));
    }
    return DIALECTS.computeIfAbsent(version, ValueSchema::dialect);
  }

  /** It is used once, which reads all of it; whoever comes first does not pay for that. */
  private static Prepared dialect(SpecificationVersion version) {
    Prepared dialect = new Prepared(validator(Subject.SCHEMAS), URI.create(version.getId()));
    new CheckBudget(Long.MAX_VALUE, IllegalStateException::new)
        .run(() -> faults(dialect, Map.of()));
    return dialect;
  }

  private static String withoutEnd(String uri) {
    return uri.endsWith("#") ? uri.substring(0, uri.length() - 1) : uri;
  }

  private Prepared prepared() {
    Prepared present = prepared.get();
    if (present == null) {
      Validator validator = validator(Subject.JSON_VALUES);
      present = new Prepared(validator, validator.registerSchema(PlainNode.FACTORY.wrap(schema)));
      CheckBudget.present().take(0); // The validator hides some exceptions.
      prepared = new SoftReference<>(present);
    }
    return present;
  }

  /** Returns what is wrong with a value, each with its place; nothing when it fits. */
  public List<String> faults(@Nullable Object value) {
    try {
      return faults(prepared(), value);
    } catch (JsonSchemaException | IllegalArgumentException unsound) {
      return List.of("the schema " + unsound.getMessage());
    }
  }

  private static List<String> faults(Prepared by, @Nullable Object value) {
    return by.validator.validate(by.uri, new PlainNode(value, "")).getErrors().stream()
        .map(
            fault ->
                Violation.brief(
                    (fault.getInstanceLocation().isEmpty()
                            ? ""
                            : fault.getInstanceLocation() + ": ")
                        + fault.getError()))
        .distinct()
        .limit(FAULTS_MAX)
        .toList();
  }
}
