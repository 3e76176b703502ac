package io.starling.cli;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The kinds of id that the router generates, and that commands therefore accept by a unique prefix.
 * Names that users choose do not belong here: deleting {@code orders} twice must not delete {@code
 * orders-eu}.
 */
public enum GeneratedId {
  SESSION("session.list", "session"),
  REGISTRATION("registration.list", "id"),
  SUBSCRIPTION("subscription.list", "id"),
  DEAD_LETTER("consumer.dead_letter.list", "publication") {
    @Override
    void list(AdminOptions.Session session, List<?> args, Consumer<List<?>> pages) {
      session.readPages(procedure, args, pages);
    }
  },
  SIGNING_KEY("key.list", "id", 43) {
    @Override
    void list(AdminOptions.Session session, List<?> args, Consumer<List<?>> pages) {
      pages.accept((List<?>) requireNonNull(session.call(procedure, args.subList(0, 1), Map.of())));
    }
  },
  TICKET("ticket.list", "id", 36) {
    @Override
    void list(AdminOptions.Session session, List<?> args, Consumer<List<?>> pages) {
      Listing all = session.list(procedure, List.of(args.getFirst(), "all"), Map.of(), field);
      try {
        pages.accept(all.next());
      } catch (CommandFailure _) {
        super.list(session, args, pages); // Ordinary users can list only their own tickets.
        return;
      }
      all.forEachRemaining(pages);
    }
  },
  BROWSER_LOGIN("openid.login.list", "id", 32) {
    @Override
    boolean isNamed(Map<?, ?> row, Object given) {
      return given.equals(row.get("authid")) || super.isNamed(row, given);
    }
  },
  TASK("realm.task.list", "id", 32) {
    @Override
    void list(AdminOptions.Session session, List<?> args, Consumer<List<?>> pages) {
      Object next = null;
      do {
        Map<String, Object> keywords = AdminOptions.given("limit", Listing.PART, "after", next);
        Map<?, ?> page =
            (Map<?, ?>) requireNonNull(session.call(procedure, args.subList(0, 1), keywords));
        pages.accept((List<?>) requireNonNull(page.get("tasks")));
        next = page.get("next");
      } while (next != null);
    }
  };

  /** A shorter prefix of an id that no longer exists would too often match another id. */
  private static final int PREFIX_MIN = 8;

  /** 99% of numeric ids have at least this many digits, and need no look-up. */
  private static final int WHOLE_DIGITS = 15;

  final String procedure;
  final String field;
  private final int wholeLength;

  GeneratedId(String procedure, String field) {
    this(procedure, field, WHOLE_DIGITS);
  }

  GeneratedId(String procedure, String field, int wholeLength) {
    this.procedure = procedure;
    this.field = field;
    this.wholeLength = wholeLength;
  }

  /** Returns the argument for a procedure that is called through {@link AdminOptions}. */
  public Object of(Object given) {
    int length = given.toString().length();
    return length >= PREFIX_MIN && length < wholeLength ? new IdPrefix(this, given) : given;
  }

  /** Lists the objects in the realm of a call, or in all realms if the call names none. */
  void list(AdminOptions.Session session, List<?> args, Consumer<List<?>> pages) {
    for (Object realm : args.isEmpty() ? session.realms() : args.subList(0, 1)) {
      session.list(procedure, List.of(realm), Map.of(), field).forEachRemaining(pages);
    }
  }

  Object idOf(Map<?, ?> row) {
    return requireNonNull(row.get(field));
  }

  boolean isNamed(Map<?, ?> row, Object given) {
    return given.equals(idOf(row));
  }
}
