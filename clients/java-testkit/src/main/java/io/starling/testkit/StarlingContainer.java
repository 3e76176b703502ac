package io.starling.testkit;

import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/**
 * A Starling node in a container, for tests with Testcontainers. Unlike {@link StarlingTest} it is
 * the whole product, with logins, permissions, administration and gateways. Add {@code
 * org.testcontainers:testcontainers-junit-jupiter} to your project, because the testkit does not
 * include it.
 *
 * {@snippet :
 * @Container
 * static final StarlingContainer STARLING = new StarlingContainer("starling");
 *
 * WampClient client = WampClient.connect(STARLING.getUrl(), "realm1").join();
 * }
 *
 * <p>The realm {@code realm1} has security disabled, and is the only realm unless {@link
 * #withRealms} or {@link #withConfiguration} defines others.
 */
@SuppressWarnings("exports") // Its users have Testcontainers on their class path.
public final class StarlingContainer extends GenericContainer<StarlingContainer> {
  private static final int HTTP = 18080;
  private static final int ADMIN_HTTP = 18081;
  private static final int RAW_TCP = 18082;
  private static final String REALMS = "STARLING__REALMS";

  /** Testcontainers' default of a minute is too short for a JVM on a busy build machine. */
  private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(3);

  /** Creates a container from an image built by {@code docker/build} or {@code docker build}. */
  public StarlingContainer(String image) {
    this(DockerImageName.parse(image));
  }

  /** Creates a container from an image. */
  public StarlingContainer(DockerImageName image) {
    super(image);
    withExposedPorts(HTTP, ADMIN_HTTP, RAW_TCP);
    withRealms("realm1");
    waitingFor(new UntilReady().withStartupTimeout(STARTUP_TIMEOUT));
  }

  /** Replaces {@code realm1} with these realms, which have security disabled. */
  public StarlingContainer withRealms(String... uris) {
    return withEnv(
        REALMS,
        Arrays.stream(uris)
            .map(uri -> "{uri: '" + uri + "', security_enabled: false}")
            .collect(Collectors.joining(", ", "[", "]")));
  }

  /** Sets the node's configuration file, which must define all realms. */
  public StarlingContainer withConfiguration(Transferable file) {
    getEnvMap().remove(REALMS);
    return withCopyToContainer(file, "/etc/starling/starling.yaml");
  }

  /** Returns the WebSocket URL, such as {@code ws://localhost:32768/ws}. */
  public String getUrl() {
    return "ws://" + address(HTTP) + "/ws";
  }

  /** Returns the raw TCP URL, such as {@code rs://localhost:32769}. */
  public String getRawTcpUrl() {
    return "rs://" + address(RAW_TCP);
  }

  /** Returns the HTTP URL for administration and metrics. */
  public String getAdminUrl() {
    return "http://" + address(ADMIN_HTTP);
  }

  private String address(int port) {
    return getHost() + ":" + getMappedPort(port);
  }

  /** Waits for the node's last startup line. If the node exits, it fails at once with the log. */
  private static final class UntilReady extends AbstractWaitStrategy {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Override
    protected void waitUntilReady() {
      long started = System.nanoTime();
      while (!waitStrategyTarget.getLogs().contains("Ready. ")) {
        if (!waitStrategyTarget.isRunning()) {
          throw failure("the node has exited");
        }
        if (System.nanoTime() - started > startupTimeout.toNanos()) {
          throw failure("the node is not ready after " + startupTimeout.toSeconds() + " s");
        }
        try {
          Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new ContainerLaunchException("interrupted while the node was starting", e);
        }
      }
    }

    private ContainerLaunchException failure(String reason) {
      return new ContainerLaunchException(reason + ". Its log:\n" + waitStrategyTarget.getLogs());
    }
  }
}
