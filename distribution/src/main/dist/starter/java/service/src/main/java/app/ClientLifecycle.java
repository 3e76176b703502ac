package app;

import io.starling.client.WampClient;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/** Lets running calls finish before Spring closes the beans that they use, such as a database. */
@Component
record ClientLifecycle(WampClient client) implements SmartLifecycle {
  @Override
  public void start() {}

  @Override
  public void stop() {
    client.close();
  }

  @Override
  public boolean isRunning() {
    return !client.closed().isDone();
  }

  @Override
  public int getPhase() {
    return DEFAULT_PHASE - 4096; // Stops after the web server, whose requests can use the client.
  }

  @Override
  public boolean isPauseable() {
    return false; // A closed client cannot start again.
  }
}
