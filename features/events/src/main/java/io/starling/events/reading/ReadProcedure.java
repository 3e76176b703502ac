package io.starling.events.reading;

import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.events.reading.Scan.Topic;
import io.starling.router.Router;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import io.starling.router.history.api.Start;
import io.starling.router.port.UriPatterns;
import io.starling.router.port.ValueMemory;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The procedure {@code starling.history.read}. Each call returns one page of a durable topic, and
 * the position from which the next call continues.
 */
public final class ReadProcedure {

  private static final int EVENTS_MAX = 1_000;
  private static final int LAST_MAX = 10_000;
  private static final long PAGE_BYTES = 512 << 10;
  private static final int READS_PER_REALM = 8;
  private static final Duration WAIT = Duration.ofSeconds(10);

  /** The search for the last events looks this much further back in each round. */
  private static final int WIDENING = 16;

  private static final String PAGE_SHAPE =
      """
      EventPage {
        position: string, more: boolean, missed: integer, earlier?: string | null,
        events: StoredEvent {time: instant, publication: integer, topic: string, ...Payload}[]
      }
      """;

  /**
   * The end of a search for the last events. Many events can share a millisecond.
   *
   * @param publication the first event that is excluded, or 0 to include the whole millisecond
   */
  private record End(long millis, long publication) {

    private static final Pattern FORM = Pattern.compile("(\\d{1,18})-(\\d{1,18})");

    static End before(PlacedEvent event) {
      return new End(event.unixMillis(), event.event().id());
    }

    static End parse(String text) {
      Matcher parts = FORM.matcher(text);
      if (!parts.matches()) {
        throw AdminException.invalid("earlier_than: expected the previous page's 'earlier'");
      }
      return new End(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
    }

    String text() {
      return millis + "-" + publication;
    }

    /** Returns the next event of a scan, or null if the scan has reached this end. */
    @Nullable PlacedEvent next(Scan scan) {
      PlacedEvent next = scan.peek(Duration.ZERO);
      return next == null || next.unixMillis() > millis || next.event().id() == publication
          ? null
          : next;
    }
  }

  private final Supplier<Router> router;
  private final ValueMemory values;
  private final Map<Uri, Integer> running = new ConcurrentHashMap<>();

  /**
   * Creates the procedure.
   *
   * @param values is charged with the parsed payloads
   */
  public ReadProcedure(Supplier<Router> router, ValueMemory values) {
    this.router = router;
    this.values = values;
  }

  /** Returns its declaration. */
  public AdminProcedure declaration() {
    return AdminProcedure.ofRealm("history.read", this::limited, text("topic"))
        .returns(PAGE_SHAPE)
        .keywords(
            text("match"),
            text("after"),
            number("last"),
            number("limit"),
            flag("wait"),
            flag("one_page"),
            text("earlier_than"))
        .showsPayloads()
        .audited("history.read")
        .at("GET /realms/{realm}/events/{topic}");
  }

  /** Reads are counted by the caller's realm, so a tenant cannot lock out the master realm. */
  private Object limited(AdminCall call) {
    Uri realm = call.call().realm();
    try {
      if (running.merge(realm, 1, Integer::sum) > READS_PER_REALM) {
        throw new AdminException(
            "limit_exceeded",
            "a realm is limited to " + READS_PER_REALM + " concurrent history reads; try again");
      }
      return read(call);
    } finally {
      running.computeIfPresent(realm, (_, count) -> count == 1 ? null : count - 1);
    }
  }

  private Object read(AdminCall call) {
    long now = System.currentTimeMillis();
    Topic topic = topic(call);
    long limit = Math.min(call.numberKeyword("limit", EVENTS_MAX), EVENTS_MAX);
    long bytesMax = Math.min(PAGE_BYTES, call.call().answerSizeMax() / 4);
    long last = call.numberKeyword("last", 0);
    boolean isOnePage = call.flagKeyword("one_page");
    if (isOnePage) {
      if (last == 0) {
        throw AdminException.invalid("'one_page' needs 'last'");
      }
      last = Math.min(last, limit);
    }
    String before = call.textKeyword("earlier_than");
    if (before != null && (!isOnePage || call.flagKeyword("wait"))) {
      throw AdminException.invalid("'earlier_than' needs 'one_page', and excludes 'wait'");
    }
    End end = before == null ? new End(now, 0) : End.parse(before);
    Start start = start(call, topic, last, end);
    try (Scan scan = new Scan(router.get(), topic, start);
        ValueMemory.Share memory = values.openAdministration(call.call().realm())) {
      EventView view = new EventView(memory, call.call().answerSizeMax() / 2);
      Deque<PlacedEvent> events = new ArrayDeque<>();
      long bytes = 0;
      long cut = 0;
      PlacedEvent next =
          before == null
              ? scan.peek(call.flagKeyword("wait") ? WAIT : Duration.ZERO)
              : end.next(scan);
      while (next != null && events.size() < limit) {
        bytes += view.cost(next);
        while (isOnePage && bytes > bytesMax && !events.isEmpty() && cut + events.size() < last) {
          bytes -= view.cost(events.remove());
          cut++;
        }
        if (bytes > bytesMax && !events.isEmpty()) {
          break;
        }
        events.add(next);
        scan.advance();
        next = before == null ? scan.peek(Duration.ZERO) : end.next(scan);
      }
      if (cut > 0) {
        call.warn(
            ("a page is limited to " + (bytesMax >> 10) + " KiB, so it has only the newest ")
                + (events.size() + " of " + (cut + events.size()) + " events"));
      }
      Map<String, @Nullable Object> page = new LinkedHashMap<>();
      page.put("events", events.stream().map(view::of).toList());
      page.put("position", scan.place().text());
      page.put("more", next != null);
      page.put("missed", scan.missed());
      if (isOnePage) {
        boolean hasEarlier = !events.isEmpty() && (cut > 0 || start instanceof Start.After);
        page.put("earlier", hasEarlier ? End.before(events.element()).text() : null);
      }
      call.continuesAfter(next == null ? null : page.get("position"));
      return page;
    }
  }

  private static Topic topic(AdminCall call) {
    MatchPolicy match =
        MatchPolicy.of(Objects.requireNonNullElse(call.textKeyword("match"), "exact"));
    if (match == null) {
      throw AdminException.invalid("match: expected exact, prefix or wildcard");
    }
    Uri uri = Uri.of(call.text(0));
    String mistake = UriPatterns.mistake(match, uri);
    if (mistake != null) {
      throw AdminException.invalid("topic: " + mistake);
    }
    if (!Scan.isDurable(call.realm(), match, uri)) {
      throw new AdminException("no_such_history", uri + " has no durable history");
    }
    return new Topic(call.realm().uri(), match, uri);
  }

  private Start start(AdminCall call, Topic topic, long last, End end) {
    Object after = call.call().kwargs().get("after");
    if (last > 0 && after != null) {
      throw AdminException.invalid("specify either 'after' or 'last', not both");
    }
    if (last > LAST_MAX) {
      throw AdminException.invalid(
          "last: at most " + LAST_MAX + " events; to read more, use 'after' instead");
    }
    Start start =
        last > 0
            ? beforeLast(topic, last, end, call.flagKeyword("one_page"))
            : Start.of(Objects.requireNonNullElse(after, "earliest"));
    if (start == null) {
      throw AdminException.invalid("after: " + Start.FORMS);
    }
    return start;
  }

  /**
   * Histories are read forwards only, so this searches ever longer periods before the end.
   *
   * @param isOnePage whether to return a position only if there are earlier events. Proving that
   *     there are none takes a search of the whole history
   */
  private Start beforeLast(Topic topic, long count, End end, boolean isOnePage) {
    for (long period = 1_000; ; period *= WIDENING) {
      Instant since = Instant.ofEpochMilli(Math.max(0, end.millis - period));
      Deque<Place> places = new ArrayDeque<>();
      boolean hasEarlier = false;
      try (Scan scan = new Scan(router.get(), topic, new Start.Since(since))) {
        while (end.next(scan) != null) {
          places.add(scan.place());
          if (places.size() > count) {
            places.remove();
            hasEarlier = true;
          }
          scan.advance();
        }
      }
      if (hasEarlier || (!isOnePage && places.size() == count)) {
        return new Start.After(places.getFirst());
      }
      if (period > end.millis) {
        return new Start.Earliest();
      }
    }
  }
}
