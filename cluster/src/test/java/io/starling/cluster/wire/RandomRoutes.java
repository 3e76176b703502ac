package io.starling.cluster.wire;

import io.starling.router.port.Route;
import io.starling.wamp.message.Feature;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Makes routes of all forms. */
public final class RandomRoutes {

  private final RandomGenerator random;

  public RandomRoutes(RandomGenerator random) {
    this.random = random;
  }

  public List<Route> list(int max) {
    return Stream.generate(this::next).limit(random.nextInt(max + 1)).toList();
  }

  public Route next() {
    return random.nextBoolean() ? interest() : offering();
  }

  private Route interest() {
    return new Route.Interest(one(MatchPolicy.values()), uri(), random.nextLong(1L << 45));
  }

  private Route offering() {
    RegisterOptions options =
        RegisterOptions.DEFAULT
            .withMatch(one(MatchPolicy.choices()))
            .withInvoke(one(InvocationPolicy.values()))
            .withDiscloseCaller(random.nextBoolean())
            .withForwardTimeout(random.nextBoolean());
    return new Route.Offering(
        uri(),
        options,
        random.nextLong(),
        random.nextLong(1L << 45),
        random.nextLong(1, 1L << 53),
        random.nextLong(1, 1L << 53),
        features());
  }

  private Set<Feature> features() {
    Set<Feature> features = EnumSet.noneOf(Feature.class);
    for (Feature feature : Feature.values()) {
      if (random.nextInt(4) == 0) {
        features.add(feature);
      }
    }
    return features;
  }

  private Uri uri() {
    return Uri.of(random.nextInt(20) == 0 ? "münchen.straße" : "a.b" + random.nextInt(1000));
  }

  private <E> E one(E[] values) {
    return values[random.nextInt(values.length)];
  }
}
