package io.starling.kit;

import io.starling.kit.session.Door;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** What a feature needs to serve clients on the node's listeners. */
public interface NodeEndpoints {

  /** Returns whether a listener serves a protocol, such as {@code mqtt} or {@code cluster}. */
  boolean serves(String listenerType);

  /** Creates a session pool for HTTP requests that act for users. Each endpoint needs its own. */
  Door newDoor();

  /** Returns the HTTP paths that listeners and features reserve, with all below them. */
  List<String> reservedPaths();

  /** Returns the files and folders that hold the node's secrets, and must never be served. */
  List<Path> privateFiles();

  /** Returns a procedure's description; empty if it has none. May block. */
  Map<?, ?> description(Uri realm, Uri procedure);
}
