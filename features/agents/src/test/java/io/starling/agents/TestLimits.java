package io.starling.agents;

import io.starling.settings.ByteSize;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Limits as tests need them. */
final class TestLimits {

  private TestLimits() {}

  /**
   * Makes them.
   *
   * @param watched resources of a client
   * @param watchedSize memory for those of all clients
   */
  static AgentLimits of(int watched, long watchedSize) {
    ByteSize mebibyte = new ByteSize(1 << 20);
    return new AgentLimits(
        new AgentSettings(
            "/mcp",
            List.of(),
            Duration.ofMinutes(1),
            10,
            10,
            Duration.ofMinutes(1),
            mebibyte,
            watched,
            new ByteSize(watchedSize),
            mebibyte,
            mebibyte,
            Map.of()),
        new AgentTraffic());
  }
}
