package io.starling.contract.values;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.contract.Exceptions;
import io.starling.contract.driver.Driver;
import io.starling.contract.driver.Driver.Sender;
import io.starling.contract.driver.Drivers;
import io.starling.contract.driver.Inbox;
import io.starling.contract.driver.PathDriver;
import io.starling.contract.driver.WampDriver;
import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.documents.json.Json;
import io.starling.testing.FullTier;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends each value of the manual's conversion table from every protocol to every protocol. */
@Timeout(600)
@FullTier
class ValuesIT {

  private final Map<Driver, Inbox> receivers = new LinkedHashMap<>();
  private final List<String> differences = new ArrayList<>();

  @Test
  void valuesArriveAsTheManualSays(@TempDir Path directory) throws Exception {
    ConversionTable table = ConversionTable.read();
    assertThat(table.rows()).hasSizeGreaterThan(10);
    try (Drivers drivers = new Drivers();
        Testbed testbed = drivers.testbed(directory)) {
      List<Driver> all = new ArrayList<>(drivers.all());
      all.add(new WampDriver(SerializerFormat.JSON));
      all.add(new WampDriver(SerializerFormat.CBOR));
      all.add(new PathDriver());
      testbed.run(tenant -> sendEverywhere(tenant, all, table));
    }
    assertThat(differences).isEmpty();
    receivers.keySet().forEach(Driver::assumeCanSend);
  }

  private void sendEverywhere(Tenant tenant, List<Driver> drivers, ConversionTable table)
      throws IOException {
    for (Driver driver : drivers) {
      Inbox inbox = new Inbox(driver.name(), Tenant.READER, 1);
      driver.add(tenant, inbox);
      receivers.put(driver, inbox);
    }
    for (Driver source : drivers.stream().filter(Driver::canSend).toList()) {
      Sender sender = source.sender(tenant);
      for (List<String> row : table.rows()) {
        assertThat(sender.send(ConversionTable.sent(row)))
            .as("%s accepts %s", source.name(), row.getFirst())
            .isTrue();
        receivers.forEach(
            (target, inbox) -> {
              String pair = source.name() + " to " + target.name();
              if (!Exceptions.in("values without a route").contains(pair)) {
                String what = row.getFirst() + " from " + pair;
                compare(what, next(tenant, inbox, what), table.cell(row, target.valueFormat()));
              }
            });
      }
    }
  }

  private static String next(Tenant tenant, Inbox inbox, String what) {
    if (!inbox.hasOutcome()) {
      tenant.await().alias(what).pollInterval(Duration.ofMillis(2)).until(inbox::hasOutcome);
    }
    Object outcome = inbox.nextOutcome();
    return Inbox.MISSED.equals(outcome) ? ConversionTable.REFUSED : text(outcome);
  }

  private void compare(String what, String actual, String cell) {
    String expected = cell.equals(ConversionTable.REFUSED) ? cell : text(Json.read(cell));
    if (!actual.equals(expected)) {
      differences.add("%s: %s instead of %s%n".formatted(what, actual, expected));
    }
  }

  /** WAMP's JSON tells integers from floats, and bytes from strings. */
  private static String text(Object value) {
    return Json.write(value);
  }
}
