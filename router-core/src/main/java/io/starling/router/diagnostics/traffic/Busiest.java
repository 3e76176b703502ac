package io.starling.router.diagnostics.traffic;

import io.starling.router.diagnostics.traffic.Traffic.Measure;
import io.starling.router.port.Passage.Party;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The traffic of sessions, users, addresses, procedures and topics, added up from loops and nodes.
 *
 * <p>Threads: belongs to one thread at a time.
 */
@SuppressWarnings("EnumOrdinal") // Nodes exchange the values in this order; add new ones last.
public final class Busiest {

  private static final Measure[] MEASURES = Measure.values();
  private static final List<Measure> OF_CLIENTS = List.of(MEASURES);

  /** A kind of ranking, with its list name, key field, measures and sort order. */
  @SuppressWarnings("ImmutableEnumChecker") // The lists are immutable.
  public enum Kind {
    /** Sorted by total call time. */
    PROCEDURE(
        "procedures",
        "uri",
        List.of(Measure.CALLS, Measure.BYTES, Measure.ERRORS, Measure.TIME, Measure.QUEUE),
        List.of(Measure.TIME)),
    TOPIC(
        "topics",
        "uri",
        List.of(Measure.EVENTS, Measure.BYTES, Measure.DROPS),
        List.of(Measure.EVENTS)),
    SESSION("sessions", "session", OF_CLIENTS, List.of(Measure.CALLS, Measure.EVENTS)),
    USER("users", "authid", OF_CLIENTS, List.of(Measure.CALLS, Measure.EVENTS)),
    ADDRESS("addresses", "address", OF_CLIENTS, List.of(Measure.CALLS, Measure.EVENTS)),
    /** One user's calls of one procedure, as the caller saw them. */
    CALLER(
        "callers",
        "uri",
        List.of(Measure.CALLS, Measure.ERRORS, Measure.TIME),
        List.of(Measure.CALLS)),
    /** The memory that a realm holds now. */
    REALM_MEMORY("realm_memory", "realm", List.of(Measure.BYTES), List.of(Measure.BYTES)),
    /** The memory that a user's sessions hold now. */
    USER_MEMORY("user_memory", "authid", List.of(Measure.BYTES), List.of(Measure.BYTES));

    private final String list;
    private final String key;
    private final List<Measure> measures;
    private final List<Measure> order;

    Kind(String list, String key, List<Measure> measures, List<Measure> order) {
      this.list = list;
      this.key = key;
      this.measures = measures;
      this.order = order;
    }
  }

  /** The user is empty, except for a {@link Kind#CALLER}. */
  private record Name(Kind kind, String realm, String text, String user) {

    Name(Kind kind, String realm, String text) {
      this(kind, realm, text, "");
    }
  }

  /**
   * The traffic of one subject.
   *
   * @param authid a session's user or a caller, otherwise empty
   * @param address a session's client address, or null
   */
  @SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
  private record Row(Name name, String authid, @Nullable String address, long[] sums) {

    long sum(Measure measure) {
      return sums[measure.ordinal()];
    }

    long weight() {
      return name.kind.order.stream().mapToLong(this::sum).sum();
    }

    Map<String, @Nullable Object> view() {
      Map<String, @Nullable Object> view = new LinkedHashMap<>();
      view.put("realm", name.realm);
      if (name.kind == Kind.SESSION) {
        view.put(name.kind.key, Long.valueOf(name.text));
        view.put(Kind.USER.key, authid);
        view.put(Kind.ADDRESS.key, address);
      } else {
        view.put(name.kind.key, name.text);
      }
      if (name.kind == Kind.CALLER) {
        view.put(Kind.USER.key, authid);
      }
      for (Measure measure : name.kind.measures) {
        if (measure == Measure.TIME) {
          view.put("time_ms", TimeUnit.NANOSECONDS.toMillis(sum(measure)));
        } else if (name.kind == Kind.REALM_MEMORY || name.kind == Kind.USER_MEMORY) {
          view.put("memory", sum(measure));
        } else {
          view.put(measure.name().toLowerCase(Locale.ROOT), sum(measure));
        }
      }
      return view;
    }
  }

  private final Map<Name, Row> rows = new HashMap<>();

  /** Creates an empty ranking. */
  public Busiest() {}

  /** Adds the traffic of a procedure, topic, user or address. */
  public void add(Kind kind, String realm, String name, long[] sums) {
    add(new Row(new Name(kind, realm, name), "", null, sums));
  }

  /** Adds a session's traffic, and also counts it for its user and its address. */
  public void addSession(String realm, Party client, long[] sums) {
    String address = client.address();
    Name name = new Name(Kind.SESSION, realm, "" + client.session());
    add(new Row(name, client.authid(), address, sums));
    add(Kind.USER, realm, client.authid(), sums);
    if (address != null) {
      add(Kind.ADDRESS, realm, address, sums);
    }
  }

  /** Adds a user's calls of a procedure. */
  public void addCaller(String realm, String user, String procedure, long[] sums) {
    add(new Row(new Name(Kind.CALLER, realm, procedure, user), user, null, sums));
  }

  /** Adds memory that a user holds, or that the realm holds if the user is null. */
  public void addMemory(String realm, @Nullable String user, long bytes) {
    long[] sums = new long[MEASURES.length];
    sums[Measure.BYTES.ordinal()] = bytes;
    add(
        user == null ? Kind.REALM_MEMORY : Kind.USER_MEMORY,
        realm,
        user == null ? realm : user,
        sums);
  }

  public void addAll(Busiest others) {
    others.rows.values().forEach(this::add);
  }

  private void add(Row row) {
    rows.merge(row.name, row, Busiest::sum);
  }

  private static Row sum(Row one, Row other) {
    return new Row(one.name, one.authid, one.address, sum(one.sums, other.sums));
  }

  public static long[] sum(long[] one, long[] other) {
    long[] sums = one.clone();
    for (int i = 0; i < sums.length; i++) {
      sums[i] += other[i];
    }
    return sums;
  }

  /** Returns the rows that are among the top {@code limit} of their kind by any measure. */
  public Busiest first(int limit) {
    Busiest first = new Busiest();
    for (Kind kind : Kind.values()) {
      for (Measure measure : kind.measures) {
        first(kind, measure, limit).forEach(row -> first.rows.put(row.name, row));
      }
    }
    return first;
  }

  private Collection<Row> first(Kind kind, Measure measure, int limit) {
    PriorityQueue<Row> first =
        new PriorityQueue<>(Comparator.comparingLong(row -> row.sum(measure)));
    for (Row row : rows.values()) {
      if (row.name.kind == kind && row.sum(measure) > 0) {
        first.add(row);
        if (first.size() > limit) {
          first.remove();
        }
      }
    }
    return first;
  }

  /** Returns a list for each kind, the busiest first. */
  public Map<String, Object> view() {
    Map<String, Object> view = new LinkedHashMap<>();
    for (Kind kind : Kind.values()) {
      view.put(
          kind.list,
          rows.values().stream()
              .filter(row -> row.name.kind == kind)
              .sorted(Comparator.comparingLong(Row::weight).reversed())
              .map(Row::view)
              .toList());
    }
    return view;
  }

  // ----------------------------------------------------------------------- between nodes

  /** Identifies a row for another node. Its components are part of the cluster protocol. */
  public record Label(
      String kind, String realm, String name, String authid, Optional<String> address) {}

  /** Converts each row's label and sums. */
  public <T> List<T> rows(BiFunction<Label, List<Long>, T> convert) {
    return rows.values().stream()
        .map(row -> convert.apply(label(row), Arrays.stream(row.sums).boxed().toList()))
        .toList();
  }

  private static Label label(Row row) {
    Name name = row.name;
    return new Label(
        name.kind.list, name.realm, name.text, row.authid, Optional.ofNullable(row.address));
  }

  /** Adds another node's row. Unknown kinds and measures are ignored. */
  public void add(Label label, List<Long> values) {
    long[] sums = Arrays.copyOf(values.stream().mapToLong(it -> it).toArray(), MEASURES.length);
    for (Kind kind : Kind.values()) {
      if (kind.list.equals(label.kind)) {
        Name name =
            new Name(kind, label.realm, label.name, kind == Kind.CALLER ? label.authid : "");
        add(new Row(name, label.authid, label.address.orElse(null), sums));
      }
    }
  }
}
