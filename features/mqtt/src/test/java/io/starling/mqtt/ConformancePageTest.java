package io.starling.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The conformance page lists exactly the statements that the tests name. */
class ConformancePageTest {

  private static final Path PAGE = Path.of("../../dev/inventories/mqtt-conformance.md");
  private static final String TABLE = "| test | MQTT 3.1.1 | MQTT 5 |\n|---|---|---|\n";

  @Test
  void pageListsTheTestedStatements() throws IOException {
    String rows =
        Stream.of(
                ConnectionTest.class,
                MalformedPacketTest.class,
                PersistentSessionTest.class,
                PublishTest.class,
                SharedSubscriptionTest.class,
                RetainedTest.class,
                SubscribeTest.class)
            .flatMap(tests -> Arrays.stream(tests.getDeclaredMethods()))
            .filter(test -> test.isAnnotationPresent(Must.class))
            .map(ConformancePageTest::row)
            .sorted()
            .collect(Collectors.joining());
    String page = Files.readString(PAGE);
    String wanted = page.substring(0, page.indexOf(TABLE)) + TABLE + rows;
    if ("write".equals(System.getProperty("page"))) {
      Files.writeString(PAGE, wanted);
    }

    assertThat(Files.readString(PAGE)).isEqualTo(wanted);
  }

  private static String row(Method test) {
    Must must = test.getAnnotation(Must.class);
    String name = test.getDeclaringClass().getSimpleName() + "." + test.getName();
    return "| `"
        + name
        + "` | "
        + must.v3().replace(" ", ", ")
        + " | "
        + must.v5().replace(" ", ", ")
        + " |\n";
  }
}
