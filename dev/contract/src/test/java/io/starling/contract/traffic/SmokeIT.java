package io.starling.contract.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.starling.contract.driver.Driver;
import io.starling.contract.driver.Inbox;
import io.starling.contract.driver.WithDrivers;
import io.starling.contract.node.Tenant;
import io.starling.testing.QuickTier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Delivers one message through each feature of the packaged node. */
@QuickTier
class SmokeIT extends WithDrivers {

  Stream<Named<Driver>> receivers() {
    return drivers.all().stream().map(driver -> named(driver.name(), driver));
  }

  @ParameterizedTest(name = "{0}", autoCloseArguments = false)
  @MethodSource("receivers")
  void aMessageArrives(Driver driver) throws Exception {
    testbed.run(
        tenant -> {
          Inbox inbox = new Inbox("smoke", Tenant.READER, 1);
          driver.add(tenant, inbox);

          tenant.publish(Inbox.message(0, 0));

          tenant.await().untilAsserted(() -> assertThat(inbox.numbers()).containsExactly(0));
        });
  }
}
