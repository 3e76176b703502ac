package io.starling.agents;

import io.starling.agents.rpc.RpcException;
import io.starling.documents.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Enforces the configured limits on agents, and counts how often each is reached.
 *
 * <p>Threads: safe for all.
 */
record AgentLimits(AgentSettings settings, AgentTraffic traffic, FairMemory watched) {

  AgentLimits(AgentSettings settings, AgentTraffic traffic) {
    this(settings, traffic, new FairMemory(settings.watchedMax()));
  }

  /** Counts a session that was evicted at the session limit. */
  void tooManySessions() {
    traffic.reached("sessions");
  }

  /**
   * Reserves memory for a client to watch another resource.
   *
   * @param number the client's watched resources, including this one
   * @param size the memory to reserve, in bytes
   * @throws RpcException if the count or memory limit would be exceeded
   */
  void takeWatched(AgentSession.Owner client, int number, long size) {
    if (number > settings.watched()) {
      traffic.reached("watched");
      throw RpcException.invalid(
          "a client can watch at most " + settings.watched() + " resources (agents.watched)");
    }
    if (!watched.take(client, size)) {
      traffic.reached("watched_size");
      throw RpcException.invalid(
          "there is no memory to watch another resource (agents.watched-size)");
    }
  }

  /**
   * Checks the size of a client's capabilities, which its session stores.
   *
   * @throws RpcException if they are too large
   */
  void checkCapabilities(Map<String, ?> capabilities) {
    int most = settings.capabilitiesSize().toIntBytes();
    if (Json.write(capabilities).getBytes(StandardCharsets.UTF_8).length > most) {
      traffic.reached("capabilities_size");
      throw RpcException.invalid(
          "the client's capabilities are larger than "
              + most
              + " bytes (agents.capabilities-size)");
    }
  }
}
