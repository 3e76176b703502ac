package io.starling.simulator.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import io.starling.simulator.InVirtualTime;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs failing tests in a second JUnit launcher, and checks how they are reported. */
class FailureReportTest {

  @InVirtualTime
  @EnabledIf("isLaunchedAsSample")
  abstract static class Sample {
    static boolean isLaunchedAsSample(ExtensionContext context) {
      return context.getConfigurationParameter("sample").isPresent();
    }
  }

  static class Failing extends Sample {
    @AfterEach
    void tearDown() {
      throw new IllegalStateException("torn down");
    }

    @Test
    void random() {
      throw new IllegalStateException(UUID.randomUUID().toString());
    }

    @Test
    void deadlock() {
      new CompletableFuture<>().join();
    }

    @Test
    void otherThread() throws InterruptedException {
      Thread.startVirtualThread(
              () -> {
                throw new IllegalStateException("in the background");
              })
          .join();
    }
  }

  static class Aborting extends Sample {
    @Test
    void test() {
      abort();
    }
  }

  static class SharingState extends Sample {
    @BeforeAll
    static void setUp() {}

    @Test
    void test() {}
  }

  private static TestExecutionSummary run(
      Class<?> sample, String method, Map<String, String> properties) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectMethod(sample, method))
                .enableImplicitConfigurationParameters(false)
                .configurationParameter("sample", "true")
                .configurationParameters(properties)
                .build(),
            listener);
    return listener.getSummary();
  }

  private static Throwable failure(String method, Map<String, String> properties) {
    return run(Failing.class, method, properties).getFailures().getFirst().getException();
  }

  @Test
  void aFailureNamesTheSeedThatReplaysIt() {
    Throwable usual = failure("random", Map.of());
    Throwable other = failure("random", Map.of("seed", "7"));

    assertThat(usual).hasMessageContaining("replay with -Dseed=1:");
    assertThat(other).hasMessageContaining("replay with -Dseed=7:");
    assertThat(other.getCause().getMessage()).isNotEqualTo(usual.getCause().getMessage());
    assertThat(failure("random", Map.of("seed", "1"))).hasMessage(usual.getMessage());
  }

  @Test
  void afterEachRunsAfterAFailedTest() {
    assertThat(failure("random", Map.of()).getSuppressed())
        .singleElement()
        .asString()
        .contains("torn down");
  }

  @ParameterizedTest
  @CsvSource({"deadlock, all threads wait", "otherThread, in the background"})
  void aBrokenSimulationFailsTheTestOnce(String method, String message) {
    assertThat(failure(method, Map.of()))
        .hasMessageContainingAll(message, "-Dseed=1")
        .hasNoSuppressedExceptions();
  }

  @Test
  void aFailedAssumptionSkipsTheTest() {
    assertThat(run(Aborting.class, "test", Map.of()).getTestsAbortedCount()).isOne();
  }

  @Test
  void beforeAllIsRefused() {
    assertThat(run(SharingState.class, "test", Map.of()).getFailures().getFirst().getException())
        .hasMessageContaining("replace @BeforeAll");
  }
}
