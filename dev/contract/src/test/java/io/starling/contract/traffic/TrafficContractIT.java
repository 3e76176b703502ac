package io.starling.contract.traffic;

import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.starling.contract.driver.Driver;
import io.starling.contract.driver.WithDrivers;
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
class TrafficContractIT extends WithDrivers {

  /** A regular expression that selects trials by their names, such as {@code mqtt backlog.*}. */
  private static final String ONLY = System.getProperty("only");

  /** All heavy trials take several minutes, so the build runs a selection. */
  private static final Set<String> HEAVY_IN_THE_BUILD =
      Set.of(
          "mqtt backlog_of_many_clients",
          "mqtt_groups backlog_of_one_client",
          "graphql fan_out_to_one_client",
          "gateway fan_out_to_many_clients",
          "wamp_msgpack stalled_receiver",
          "consumers stalled_receiver",
          "mqtt stalled_receiver");

  List<Arguments> trials() {
    List<Arguments> trials = new ArrayList<>();
    for (TrafficRule rule : TrafficRule.values()) {
      for (Driver driver : drivers.all()) {
        if (rule.exemption(driver).isEmpty() && isSelected(driver, rule)) {
          trials.add(arguments(named(driver.name(), driver), rule));
        }
      }
    }
    return trials;
  }

  private static boolean isSelected(Driver driver, TrafficRule rule) {
    String name = name(driver, rule);
    return ONLY == null ? !rule.isHeavy() || HEAVY_IN_THE_BUILD.contains(name) : name.matches(ONLY);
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
