package io.starling.agents;

import io.starling.agents.rpc.RpcException;
import io.starling.documents.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Refuses what agents want more of than the settings allow, and counts how often.
 *
 * <p>Threads: safe for all.
 */
record AgentLimits(AgentSettings settings, AgentTraffic traffic, FairMemory watched) {

  AgentLimits(AgentSettings settings, AgentTraffic traffic) {
    this(settings, traffic, new FairMemory(settings.watchedMax()));
  }

  /** A session has ended because there were more. */
  void tooManySessions() {
    traffic.reached("sessions");
  }

  /**
   * Lets a client watch another resource.
   *
   * @param number how many it watches with this one
   * @param size what it takes, in bytes
   * @throws RpcException when that is too much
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
   * Judges what a client says that it can do, which its session keeps.
   *
   * @throws RpcException when that is too long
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
