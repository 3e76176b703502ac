package io.starling.agents.rpc;

import java.util.List;
import java.util.Map;

/** The supported MCP versions, and the node's name in MCP. */
public final class Versions {

  public static final String STATELESS = "2026-07-28";

  /** The versions with sessions, newest first. */
  public static final List<String> WITH_SESSIONS =
      List.of("2025-11-25", "2025-06-18", "2025-03-26");

  public static final List<String> ALL =
      List.of(STATELESS, "2025-11-25", "2025-06-18", "2025-03-26");

  public static final String HEADER = "MCP-Protocol-Version";

  private Versions() {}

  /** Returns the node's {@code serverInfo}, which is also its {@code clientInfo}. */
  public static Map<String, ?> server(String version) {
    return Map.of("name", "starling", "title", "Starling", "version", version);
  }
}
