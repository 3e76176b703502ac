package io.starling.contract.traffic;

import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.starling.contract.driver.Driver;
import io.starling.contract.driver.WithDrivers;
import io.starling.testing.FullTier;
import io.starling.testing.Sweep;
import io.starling.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the traffic rules with every driver, on a packaged node with little memory. */
@Timeout(600)
@FullTier
@Sweep
class TrafficContractIT extends WithDrivers {

  /** A regular expression that selects trials by their names, such as {@code mqtt backlog.*}. */
  private static final String ONLY = System.getProperty("only");

  /** The heavy trials move gigabytes. {@code dev/run traffic-contract} runs all of them. */
  private static final Set<String> HEAVY_IN_FULL_TIER = Set.of("wamp_msgpack stalled_receiver");

  private static final Set<String> HEAVY_IN_LONG_TIER =
      Set.of(
          "mqtt backlog_of_many_clients",
          "mqtt_groups backlog_of_one_client",
          "graphql fan_out_to_one_client",
          "gateway fan_out_to_many_clients",
          "consumers stalled_receiver",
          "mqtt stalled_receiver");

  List<Arguments> trials() {
    List<Arguments> trials = new ArrayList<>();
    for (TrafficRule rule : TrafficRule.values()) {
      for (Driver driver : drivers.all()) {
        if (rule.appliesTo(driver) && isSelected(driver, rule)) {
          trials.add(arguments(named(driver.name(), driver), rule));
        }
      }
    }
    return trials;
  }

  private static boolean isSelected(Driver driver, TrafficRule rule) {
    String name = name(driver, rule);
    if (ONLY != null) {
      return name.matches(ONLY);
    }
    return Tier.current() == Tier.LONG
        ? HEAVY_IN_LONG_TIER.contains(name)
        : !rule.isHeavy() || HEAVY_IN_FULL_TIER.contains(name);
  }

  private static String name(Driver driver, TrafficRule rule) {
    return driver.name() + " " + rule.name().toLowerCase(Locale.ROOT);
  }

  @ParameterizedTest(name = "{0} {1}", autoCloseArguments = false)
  @MethodSource("trials")
  void traffic(Driver driver, TrafficRule rule) throws Exception {
    testbed.run(tenant -> rule.check(driver, tenant));
  }
}
