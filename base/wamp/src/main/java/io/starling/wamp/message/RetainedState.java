package io.starling.wamp.message;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names of Starling's extension for live state; see {@code docs/live-state.md}. */
public final class RetainedState {

  /** The entry of {@code WELCOME.x_extensions}. */
  public static final String EXTENSION = "retained_state";

  /** The SUBSCRIBE option that follows retained events instead of publications. */
  public static final String WATCH = "x_retained_state";

  /** The PUBLISH option that makes PUBLISHED wait for up to two disks, or for none if false. */
  public static final String STORED = "x_retained_stored";

  /** The PUBLISH option that removes the topic's value. */
  public static final String REMOVE = "x_retained_remove";

  /** The PUBLISH option, and the EVENT detail, with the writer's revision. */
  public static final String REVISION = "x_retained_revision";

  /** The keyword argument that says what a watcher's event without a value means. */
  public static final String NOTICE = "state";

  /** The keyword argument of the notice {@code loaded} while the node may lack changes. */
  public static final String INCOMPLETE = "incomplete";

  /** wampy sends only custom options that start with an underscore. */
  private static final Map<String, String> ALIASES =
      Stream.of(WATCH, STORED, REMOVE, REVISION)
          .collect(Collectors.toMap(name -> name, name -> name.substring(1)));

  private RetainedState() {}

  /** Returns the value of one of these options, or null. */
  public static @Nullable Object option(Map<String, Object> attributes, String name) {
    Object value = attributes.get(name);
    return value != null ? value : attributes.get(ALIASES.get(name));
  }
}
