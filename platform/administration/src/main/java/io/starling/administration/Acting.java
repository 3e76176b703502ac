package io.starling.administration;

import io.starling.router.port.ServiceCall;
import io.starling.security.directory.Realm;
import io.starling.security.model.Group;
import io.starling.security.model.PasswordRecord;
import io.starling.security.model.User;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a running call and its changes, and reports them as an {@code AdminAct}.
 *
 * <p>Threads: confined to the thread that runs the call.
 */
final class Acting {

  private final AdminContext context;
  private final AdminProcedure procedure;
  private final ServiceCall call;
  private Uri realm;
  private @Nullable AdminCall admitted;
  private String object = "";
  private boolean isAudited;
  private @Nullable Map<String, ? extends @Nullable Object> before;
  private @Nullable Map<String, ? extends @Nullable Object> document;
  private List<PasswordRecord> passwordsBefore = List.of();

  Acting(AdminContext context, AdminProcedure procedure, ServiceCall call) {
    this.context = context;
    this.procedure = procedure;
    this.call = call;
    this.realm = call.realm();
  }

  void begins(AdminCall admitted) {
    realm = admitted.realm().uri();
    if (procedure.changes()) {
      this.admitted = admitted;
      Object first = admitted.has(0) ? admitted.value(0) : null;
      if (first instanceof Map) {
        document = admitted.dict(0);
        object = nameIn(document);
      } else if (isPlain(first) && !procedure.arguments().getFirst().isSecret()) {
        object = String.valueOf(first);
      }
      before = view(false);
      passwordsBefore = passwords();
      admitted.auditWith(this::auditNow);
    }
  }

  private static String nameIn(Map<String, ? extends @Nullable Object> document) {
    for (String key : List.of("username", "client_id", "name", "uri", "filename")) {
      if (document.get(key) instanceof String name) {
        return name;
      }
    }
    return "";
  }

  private static boolean isPlain(@Nullable Object value) {
    return value instanceof String || value instanceof Number || value instanceof Boolean;
  }

  /** Audits a result that consists only of counts, such as the number of deleted events. */
  void returned(@Nullable Object result) {
    if (admitted != null
        && (result instanceof Number
            || (result instanceof Map<?, ?> counts
                && counts.values().stream().allMatch(Number.class::isInstance)))) {
      admitted.record("result", result);
    }
  }

  private void auditNow() {
    if (!ended(null)) {
      throw new AdminException(AdminException.AUDIT_FAILED, "the audit log cannot be written");
    }
    isAudited = true;
  }

  /**
   * Reports the call to the witness if it is audited or was denied.
   *
   * @param error the call's error, or null
   * @return false if a required audit entry could not be written
   */
  boolean ended(@Nullable String error) {
    boolean isChange = procedure.changes() && (admitted == null || !admitted.isPreview());
    if (AdminException.NOT_AUTHORIZED.equals(error)
        || (isChange && (error != null || !isAudited))) {
      boolean isDone = error == null;
      String about = admitted == null ? null : admitted.about();
      object = about == null ? object : about;
      return context
          .witness()
          .saw(
              new AdminAct(
                  call,
                  procedure.name(),
                  realm,
                  object,
                  isDone ? arguments() : Map.of(),
                  before,
                  after(isDone),
                  isDone ? procedure.topic() : null,
                  isDone && admitted != null ? admitted.recordedError() : error));
    }
    return true;
  }

  /** Returns the declared arguments and keywords that the caller has given, without secrets. */
  private Map<String, Object> arguments() {
    Map<String, Object> given = new LinkedHashMap<>();
    BiConsumer<Argument, @Nullable Object> add =
        (argument, value) -> {
          if (value != null
              && !argument.isSecret()
              && (isPlain(value)
                  || (value instanceof List<?> list && list.stream().allMatch(Acting::isPlain)))) {
            given.put(argument.name(), value);
          }
        };
    for (int i = 0; admitted != null && i < procedure.arguments().size(); i++) {
      add.accept(procedure.arguments().get(i), admitted.has(i) ? admitted.value(i) : null);
    }
    procedure.keywords().forEach(keyword -> add.accept(keyword, call.kwargs().get(keyword.name())));
    return given;
  }

  private @Nullable Map<String, ? extends @Nullable Object> after(boolean isDone) {
    Map<String, ? extends @Nullable Object> state = isDone ? view(true) : before;
    Map<String, @Nullable Object> after =
        state == null ? new LinkedHashMap<>() : new LinkedHashMap<>(state);
    if (isDone && before != null && state != null && !passwords().equals(passwordsBefore)) {
      after.put("password_changed", true);
    }
    if (admitted != null) {
      after.putAll(admitted.recorded());
    }
    return after.isEmpty() ? null : after;
  }

  /** Returns what the procedure acts on, such as {@code user} or {@code realm.task}. */
  private String kind() {
    return procedure.name().substring(0, procedure.name().lastIndexOf('.'));
  }

  /** Returns the call's target user, or null. */
  private @Nullable User userIn(Realm in) {
    return switch (kind()) {
      case "user", "oauth2.client", "oauth2.resource_owner" -> in.user(object);
      default -> null;
    };
  }

  private List<PasswordRecord> passwords() {
    Realm in = context.directory().realm(realm);
    User user = in == null ? null : userIn(in);
    User keeper = in == null || user == null ? null : in.keeper(user);
    return keeper == null ? List.of() : keeper.passwords();
  }

  private @Nullable Map<String, ? extends @Nullable Object> view(boolean isDone) {
    boolean isAboutRealm = kind().equals("realm") || kind().equals("realm.security");
    Realm in = context.directory().realm(isAboutRealm ? Uri.of(object) : realm);
    if (in == null) {
      return null;
    }
    if (isAboutRealm) {
      return Views.realm(in);
    }
    return switch (kind()) {
      case "group" -> {
        Group group = in.rules().groups().get(object);
        yield group == null ? null : Views.group(group);
      }
      case "history" -> Views.histories(in, object);
      case "grant", "source" -> isDone == procedure.isAdding() ? document : null;
      default -> {
        User user = userIn(in);
        yield user == null ? null : Views.user(user);
      }
    };
  }
}
