package io.starling.agents.rpc;

import java.util.List;
import java.util.Map;

/** The versions of the protocol, and how a node names itself in them. */
public final class Versions {

  /** The one in which each request stands alone. */
  public static final String STATELESS = "2026-07-28";

  /** Those that have sessions, the latest first. */
  public static final List<String> WITH_SESSIONS =
      List.of("2025-11-25", "2025-06-18", "2025-03-26");

  /** All of them. */
  public static final List<String> ALL =
      List.of(STATELESS, "2025-11-25", "2025-06-18", "2025-03-26");

  /** The header that names the version of a request. */
  public static final String HEADER = "MCP-Protocol-Version";

  private Versions() {}

  /** Returns how a node names itself. */
  public static Map<String, ?> server(String version) {
    return Map.of("name", "starling", "title", "Starling", "version", version);
  }
}
