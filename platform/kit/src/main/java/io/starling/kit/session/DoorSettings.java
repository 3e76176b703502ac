package io.starling.kit.session;

import io.starling.router.port.ValueMemory;
import io.starling.settings.Key;
import java.time.Duration;

/** The limits that apply to each {@link Door} of a feature. */
public record DoorSettings(
    @Key(
            fallback = "100000",
            min = "1",
            max = "10000000",
            doc = "Maximum number of users served concurrently. A user counts once per address.")
        int users,
    @Key(
            fallback = "5m",
            min = "1s",
            max = "24h",
            doc = "Time after which a user's credentials are checked again.")
        Duration loginLife) {

  /** The configuration section that contains these keys. Without one, the defaults apply. */
  public interface Owner {
    /** Returns the limits for all features. */
    DoorSettings doors();
  }

  private static final Duration SESSION_IDLE = Duration.ofMinutes(1);

  /** Creates a door with a session pool of its own. */
  public Door newDoor(ActingSession.Connector connector, ValueMemory values) {
    ActingSession.Times times = new ActingSession.Times(SESSION_IDLE, loginLife);
    return new Door(Door.Pages.ADMITTED, new SessionPool(connector, times, users), values);
  }
}
