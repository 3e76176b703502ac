package io.starling.kit.admin;

import io.starling.administration.Argument;
import io.starling.kit.endpoint.ApiError;
import io.starling.router.port.ValueMemory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The query parameters and body members of one request. Reading takes a value out, so whatever is
 * left at the end has no effect on the call.
 *
 * <p>Threads: belongs to one thread at a time.
 */
final class RequestInput {

  /** An empty flag means true, but a script's unset variable must not delete anything. */
  private static final Set<String> DESTRUCTIVE_FLAGS = Set.of("force", "prune");

  /** What HTTP libraries send, with any content type, when they have nothing to send. */
  private static final Set<String> EMPTY_BODIES = Set.of("", "{}", "[]", "null", "\"\"");

  private static final int REPORTED_MAX = 5;

  private final Request request;
  private final ValueMemory.Share memory;
  private final Map<String, List<String>> query;
  private final List<String> known = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private Map<String, @Nullable Object> members = new LinkedHashMap<>();

  RequestInput(Request request, ValueMemory.Share memory) {
    this.request = request;
    this.memory = memory;
    this.query = new LinkedHashMap<>(request.query());
  }

  /** Adds the members of the body, which has to be a JSON object. */
  void addBody() {
    members = request.document(memory);
  }

  /** Adds the members of a body that the request does not need. Any other body is unread. */
  void addOptionalBody() {
    byte[] octets = request.body().octets();
    if (request.body().isLarge()
        || !EMPTY_BODIES.contains(new String(octets, StandardCharsets.UTF_8).strip())) {
      try {
        addBody();
      } catch (ApiError unreadable) {
        problems.add(String.valueOf(unreadable.getMessage()));
      }
    }
  }

  /** Takes a member of the body; null if it is missing. */
  @Nullable Object takeMember(String name) {
    known.add(name + " (in the body)");
    return members.remove(name);
  }

  /** Takes a value from the query or the body; null if neither has it. */
  @Nullable Object take(Argument argument) {
    known.add(argument.name());
    List<Object> values = takeAll(argument);
    return values.isEmpty() ? null : agreed(argument, values.getFirst(), values);
  }

  /** Returns the value of a path segment, which the query and the body may repeat. */
  Object takeSegment(Argument argument, String segment) {
    return agreed(argument, QueryValues.read(argument, segment), takeAll(argument));
  }

  /** Takes a member if it has the given no-op value. */
  void takeIfEqual(String name, Object value) {
    members.remove(name, value);
  }

  /** Takes a value that chooses what a request acts on. Null counts as unread input. */
  @Nullable Object takeSelector(Argument argument) {
    if (members.remove(argument.name(), null)) {
      problems.add("'" + argument.name() + "' is null");
    }
    return take(argument);
  }

  private List<Object> takeAll(Argument argument) {
    List<Object> values = new ArrayList<>();
    List<String> texts = query.remove(argument.name());
    if (DESTRUCTIVE_FLAGS.contains(argument.name())
        && request.emptyParameters().contains(argument.name())) {
      problems.add("'" + argument.name() + "' is empty, but must be true or false");
    } else if (texts != null && argument.kind() == Argument.Kind.ARRAY) {
      values.add(texts);
    } else if (texts != null) {
      texts.forEach(text -> values.add(QueryValues.read(argument, text)));
    }
    Object member = members.remove(argument.name());
    if (member != null) {
      values.add(member);
    }
    return values;
  }

  private Object agreed(Argument argument, Object first, List<Object> all) {
    if (!all.stream().allMatch(first::equals)) {
      problems.add("a second value for '" + argument.name() + "'");
    }
    return first;
  }

  /**
   * Returns a warning about the input that was not taken, if there is any. It has no values, which
   * can be secrets.
   *
   * @throws ApiError instead, if such input is refused
   */
  List<String> finish(boolean refusesUnread) {
    Stream<String> unknown =
        Stream.concat(
            query.keySet().stream().map(name -> "unknown query parameter " + quoted(name)),
            members.keySet().stream().map(name -> "unknown key " + quoted(name) + " in the body"));
    List<String> unread = Stream.concat(problems.stream(), unknown).limit(REPORTED_MAX).toList();
    if (unread.isEmpty()) {
      return List.of();
    }
    String text =
        String.join("; ", unread)
            + (known.isEmpty() ? "" : "; known here: " + String.join(", ", known));
    if (refusesUnread) {
      throw ApiError.invalid("nothing was changed: " + text);
    }
    return List.of("some input was ignored: " + text);
  }

  private static String quoted(String name) {
    return String.format(Locale.ROOT, "'%.60s'", name);
  }
}
