package io.starling.administration;

import io.starling.router.port.ServiceCall;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.DocumentProblem;
import io.starling.settings.Durations;
import io.starling.settings.Instants;
import io.starling.wamp.message.Untyped;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A call of an administrative procedure, with its target realm and its arguments.
 *
 * <p>Threads: confined to the thread that runs the call.
 */
public final class AdminCall {

  /** The maximum number of warnings in a response. A caller fixes these, and calls again. */
  private static final int REMARKS_MAX = 50;

  private static final String ERROR = "error";

  private final ServiceCall call;
  private final Realm realm;
  private final List<@Nullable Object> args;
  private final Set<String> remarks = new LinkedHashSet<>();
  private final Map<String, Object> recorded = new LinkedHashMap<>();
  private List<Argument> declared = List.of();
  private boolean isPreview;
  private boolean hasRefusal;
  private Runnable audit = () -> {};
  private @Nullable String object;
  private @Nullable Object next;
  private @Nullable AdminProcedures procedures;

  /**
   * Creates a call.
   *
   * @param realm the target realm
   * @param args the arguments, without a leading realm name
   */
  AdminCall(ServiceCall call, Realm realm, List<@Nullable Object> args) {
    this.call = call;
    this.realm = realm;
    this.args = args;
  }

  /** Returns the router's underlying call. */
  public ServiceCall call() {
    return call;
  }

  /** Returns the target realm. */
  public Realm realm() {
    return realm;
  }

  /** Returns the target realm in a change's draft; throws if it was deleted. */
  Realm realm(SecurityDirectory draft) {
    Realm present = draft.realm(realm.uri());
    if (present == null) {
      throw new AdminException("no_such_realm", "there is no realm " + realm + " any more");
    }
    return present;
  }

  /** Names the call's target object, if the arguments lack its name or are secret. */
  public void about(String name) {
    object = name;
  }

  /** Returns the object that was named by {@link #about}, or null. */
  @Nullable String about() {
    return object;
  }

  /** Adds a value to {@code after} in the call's audit entry. It must not be a secret. */
  public void record(String key, Object value) {
    recorded.put(key, value);
  }

  /** Marks the audit entry as failed, for a call whose result reports the failure of its action. */
  public void recordError(String error) {
    record(ERROR, error);
  }

  @Nullable String recordedError() {
    return (String) recorded.get(ERROR);
  }

  Map<String, Object> recorded() {
    return recorded;
  }

  /**
   * Writes the audit entry now instead of when the call ends, for a call that runs for long.
   *
   * @throws AdminException if the entry is required and cannot be written
   */
  public void auditNow() {
    audit.run();
  }

  /** Says that this call changes nothing, so it is neither audited nor announced as a change. */
  void markAsPreview() {
    isPreview = true;
  }

  boolean isPreview() {
    return isPreview;
  }

  void auditWith(Runnable writer) {
    audit = writer;
  }

  /**
   * Calls another administrative procedure for the same caller, who needs the grant for it. That
   * call is audited like any other, and its warnings become warnings of this one.
   *
   * @param procedure its name without a prefix
   * @throws AdminException if it is refused
   */
  public @Nullable Object invoke(String procedure, List<?> arguments, Map<String, ?> keywords) {
    return Objects.requireNonNull(procedures).invoke(this, procedure, arguments, keywords);
  }

  /** Returns {@link AdminProcedures#deniedTo} this caller. The call must be about its own realm. */
  List<String> deniedProcedures() {
    return Objects.requireNonNull(procedures).deniedTo(call, realm);
  }

  void invokeWith(AdminProcedures all) {
    procedures = all;
  }

  /** Adds a warning about the call's documents to the response. Duplicates are dropped. */
  void remark(DocumentProblem remark) {
    if (remarks.size() < REMARKS_MAX) {
      remarks.add(remark.toString());
    }
  }

  /** Adds warnings, such as inconsistencies in a realm that was still accepted. */
  void remark(List<String> findings) {
    findings.forEach(finding -> remark(new DocumentProblem("", finding)));
  }

  /** Sets the value of {@code after} that requests the next page; null if this is the last. */
  public void continuesAfter(@Nullable Object cursor) {
    next = cursor;
  }

  @Nullable Object next() {
    return next;
  }

  /** Adds a warning to the answer of a call that succeeds. */
  public void warn(String warning) {
    remark(List.of(warning));
  }

  /**
   * Warns that the realm's grants or sources restrict nothing, if its security is off. Only a
   * caller that pages expects keywords with a list.
   */
  void warnIfOpen(String rules) {
    if (!realm.isSecurityEnabled() && flagKeyword(Pages.PAGED)) {
      warn(
          "the realm "
              + realm
              + " has security disabled, so any client can do anything, whatever its "
              + rules
              + " are");
    }
  }

  /** Warns of a change that was refused, or that a preview expects to be refused. */
  void warnOfRefusal(String warning) {
    hasRefusal = true;
    warn(warning);
  }

  boolean hasRefusal() {
    return hasRefusal;
  }

  /** Returns the warnings for a successful call's response. */
  List<String> remarks() {
    return List.copyOf(remarks);
  }

  /** Returns whether an argument is present and not null. */
  public boolean has(int index) {
    return index < args.size() && args.get(index) != null;
  }

  /** Returns an argument without checking its type. */
  public @Nullable Object value(int index) {
    return args.get(index);
  }

  /** Returns an argument that has to be a string. */
  public String text(int index) {
    if (has(index) && args.get(index) instanceof String text) {
      return text;
    }
    throw wrong(index, "a string");
  }

  /** Returns a list of strings, or one string. */
  public List<String> texts(int index) {
    if (has(index) && args.get(index) instanceof String text) {
      return List.of(text);
    }
    if (has(index) && args.get(index) instanceof List<?> list) {
      List<String> texts = new ArrayList<>();
      for (Object item : list) {
        if (!(item instanceof String text)) {
          throw wrong(index, "a list of strings");
        }
        texts.add(text);
      }
      return texts;
    }
    throw wrong(index, "a string or a list of strings");
  }

  /** Returns an argument that has to be a dict. */
  public Map<String, @Nullable Object> dict(int index) {
    if (has(index) && args.get(index) instanceof Map<?, ?> map) {
      return Untyped.dict(map);
    }
    throw wrong(index, "a dict");
  }

  /** Returns a list of strings, or one string; empty without the keyword. */
  List<String> textsKeyword(String name) {
    return texts(name, call.kwargs().get(name));
  }

  /** Reads a list of strings, or one string; empty for null. */
  static List<String> texts(String name, @Nullable Object value) {
    return switch (value) {
      case null -> List.of();
      case String text -> List.of(text);
      case List<?> list when list.stream().allMatch(String.class::isInstance) ->
          list.stream().map(String.class::cast).toList();
      default -> throw AdminException.invalid(name + ": expected a list of strings");
    };
  }

  /** Returns a keyword argument that is false by default. */
  public boolean flagKeyword(String name) {
    return flagKeyword(name, false);
  }

  /** Returns a keyword argument with a default. */
  public boolean flagKeyword(String name, boolean otherwise) {
    return switch (call.kwargs().get(name)) {
      case null -> otherwise;
      case Boolean flag -> flag;
      default -> throw AdminException.invalid(name + ": expected a bool");
    };
  }

  /** Returns a keyword argument; null when it is missing. */
  public @Nullable String textKeyword(String name) {
    return switch (call.kwargs().get(name)) {
      case null -> null;
      case String text -> text;
      default -> throw AdminException.invalid(name + ": expected a string");
    };
  }

  /** Returns a positive integer. */
  public long numberKeyword(String name, long otherwise) {
    return switch (call.kwargs().get(name)) {
      case null -> otherwise;
      case Long number when number > 0 -> number;
      default -> throw AdminException.invalid(name + ": expected a positive integer");
    };
  }

  /** Returns a positive duration, rounded up to whole seconds. */
  public long secondsKeyword(String name, long otherwise) {
    Object value = call.kwargs().get(name);
    if (value == null || value instanceof Number) {
      return numberKeyword(name, otherwise);
    }
    return Durations.of(value, ChronoUnit.SECONDS)
        .filter(Duration::isPositive)
        .map(time -> time.minusNanos(1).toSeconds() + 1)
        .orElseThrow(
            () ->
                AdminException.invalid(name + ": expected a positive duration such as 30s or 5m"));
  }

  /** Returns an instant. A value from the caller is checked to fit into epoch milliseconds. */
  public Instant instantKeyword(String name, Instant otherwise) {
    String text = textKeyword(name);
    return text == null
        ? otherwise
        : Instants.parse(text)
            .filter(Instants::fitsMillis)
            .orElseThrow(
                () -> AdminException.invalid(name + ": " + Instants.EXPECTED + ", found " + text));
  }

  /** Returns an instant in milliseconds since 1970, which is also the unit of a bare number. */
  public long unixMillisKeyword(String name, long otherwise) {
    return call.kwargs().get(name) instanceof Number
        ? numberKeyword(name, otherwise)
        : instantKeyword(name, Instant.ofEpochMilli(otherwise)).toEpochMilli();
  }

  void nameArguments(List<Argument> arguments) {
    declared = arguments;
  }

  private AdminException wrong(int index, String expected) {
    String name = index < declared.size() ? declared.get(index).name() + ": " : "";
    return AdminException.invalid(name + "expected " + expected);
  }
}
