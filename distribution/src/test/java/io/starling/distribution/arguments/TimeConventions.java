package io.starling.distribution.arguments;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.administration.Argument.Kind;
import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.kit.FeatureProvider;
import io.starling.node.config.Configuration;
import io.starling.security.document.RealmDeclaration;
import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The checks of {@link ConventionsTest} for durations and instants. */
final class TimeConventions {

  private static final Predicate<String> NAMES_A_DURATION =
      Pattern.compile(
              "(^|[-_])(age|deadline|delay|duration|interval|lifetime|millis|ms|period|seconds|secs"
                  + "|time|timeout|ttl|wait)$")
          .asPredicate();
  private static final Predicate<String> NAMES_AN_INSTANT =
      Pattern.compile("(^|_)(at|before|expires|since|until)$").asPredicate();
  private static final Set<Kind> TIMES = Set.of(Kind.DURATION, Kind.INSTANT, Kind.UNIX_MILLIS);

  private TimeConventions() {}

  static void checkDeclarations(AdminProcedure procedure) {
    assertThat(Stream.concat(procedure.arguments().stream(), procedure.keywords().stream()))
        .as("times in %s", procedure.name())
        .filteredOn(it -> NAMES_A_DURATION.or(NAMES_AN_INSTANT).test(it.name()))
        .allMatch(it -> TIMES.contains(it.kind()) || it.kind() == Kind.FLAG);
  }

  /** Recognizes the shared readers by their errors, because valid calls would wait or delete. */
  static void checkReading(Shop shop, AdminProcedure procedure) {
    List<Object> args = shop.validArguments(procedure);
    WampClient caller = procedure.scope() == AdminProcedure.Scope.OWN ? shop.ann : shop.root;
    for (Argument keyword : procedure.keywords()) {
      if (TIMES.contains(keyword.kind())) {
        Map<String, Object> kwargs = new HashMap<>(Map.of(keyword.name(), "soon"));
        if (procedure.keywords().contains(Argument.text("user"))) {
          kwargs.put("user", "one");
        }
        CallRequest call =
            CallRequest.to("starling." + procedure.name())
                .withArgs(args)
                .withKwargs(kwargs)
                .withProgress(_ -> {});
        assertThat(caller.call(call).handle((_, failure) -> String.valueOf(failure)).join())
            .as(procedure.name())
            .contains(
                keyword.name()
                    + (keyword.kind() == Kind.DURATION
                        ? ": expected a positive duration"
                        : ": expected a time"));
      }
    }
  }

  static void checkUnits(Shop shop) {
    for (Object lifetime : List.of(120, "2m", "119001ms")) {
      Map<?, ?> ticket = call(shop.ann, "ticket.issue", "expiry_time_secs", lifetime);
      assertThat((Long) ticket.get("expires_at") - (Long) ticket.get("issued_at")).isEqualTo(120);
    }
    assertThat(
            call(shop.root, "node.last_hour", "after", "2999-01-01T00:00:00+01:00").get("time_ms"))
        .isEqualTo(List.of());
  }

  private static Map<?, ?> call(WampClient caller, String procedure, String keyword, Object value) {
    CallRequest call = CallRequest.to("starling." + procedure).withKwargs(Map.of(keyword, value));
    return (Map<?, ?>) caller.call(call).join().value();
  }

  /** Checks the keys of the configuration, of realms, and of every kind of document. */
  static void checkKeys() {
    List<KeySpec> keys = new ArrayList<>(Schema.of(Configuration.class).descendants().toList());
    keys.addAll(Schema.of(RealmDeclaration.class).descendants().toList());
    for (FeatureProvider<?> feature : ServiceLoader.load(FeatureProvider.class)) {
      feature
          .kinds()
          .forEach(kind -> keys.addAll(Schema.of(kind.declaration()).descendants().toList()));
    }
    assertThat(keys)
        .filteredOn(key -> NAMES_A_DURATION.test(key.name()))
        .hasSizeGreaterThan(50)
        .filteredOn(key -> key.leaf() != Duration.class && key.leaf() != boolean.class)
        .extracting(KeySpec::name)
        .isEmpty();
  }
}
