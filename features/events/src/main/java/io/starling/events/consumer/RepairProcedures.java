package io.starling.events.consumer;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.instant;
import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.events.consumer.deadletter.DeadLetter;
import io.starling.events.consumer.deadletter.LetterSelection;
import io.starling.events.consumer.definition.ConsumerAccess;
import io.starling.events.consumer.definition.CreatorRights;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.EventNumber;
import io.starling.events.consumer.progress.EventSet;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Missed;
import io.starling.events.consumer.running.Consumers;
import io.starling.events.consumer.running.Scan;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.PlacedEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The procedures that list, replay and discard dead letters, and retry or skip failed events. */
final class RepairProcedures {

  private static final Duration SCAN_TIME = Duration.ofSeconds(15);
  private static final int LISTED_DEFAULT = 100;
  private static final long LISTED_BYTES_MAX = 512 << 10;
  private static final long LISTED_PAYLOAD_MAX = 4 << 10;

  /** The most dead letters that one call replays. It compares their publication ids in memory. */
  private static final int REPLAYED_MAX = 20_000;

  private final Consumers consumers;
  private final ConsumerAccess access;
  private final Function<AdminCall, Definition> named;

  /** {@code named} returns the consumer that a call names. */
  RepairProcedures(
      Consumers consumers, ConsumerAccess access, Function<AdminCall, Definition> named) {
    this.consumers = consumers;
    this.access = access;
    this.named = named;
  }

  List<AdminProcedure> all() {
    String one = "/realms/{realm}/consumers/{name}";
    return List.of(
        selecting(ofRealm("consumer.dead_letter.list", this::list, text("name")))
            .returns(DeadLetter.SHAPE + "[]")
            .keywords(number("limit"), text("after"))
            .at("GET " + one + "/dead_letters"),
        selecting(ofRealm("consumer.dead_letter.replay", this::replay, text("name")))
            .returns("{replayed: integer}")
            .keywords(flag("all"))
            .tells("consumer.replayed")
            .at("POST " + one + "/replays"),
        selecting(ofRealm("consumer.dead_letter.discard", this::discard, text("name")))
            .returns("{discarded: integer}")
            .keywords(flag("all"))
            .tells("consumer.discarded")
            .at("DELETE " + one + "/dead_letters"),
        ofRealm("consumer.retry", this::retry, text("name"))
            .returns("{retrying: integer}")
            .tells("consumer.retried")
            .at("POST " + one + "/retries"),
        ofRealm("consumer.skip", this::skip, text("name"))
            .returns("{skipped: integer}")
            .keywords(number("publication"))
            .tells("consumer.skipped")
            .at("POST " + one + "/skips"));
  }

  private static AdminProcedure selecting(AdminProcedure procedure) {
    return procedure.keywords(number("publication"), instant("since"), instant("until"));
  }

  // ---------------------------------------------------------------------------- dead letters

  /** The scan's progress is not saved. It closes what it has passed only to find the next page. */
  private Object list(AdminCall call) {
    Definition consumer = named.apply(call);
    access.checkReading(call, consumer);
    LetterSelection selection = LetterSelection.of(call);
    long limit = call.numberKeyword("limit", LISTED_DEFAULT);
    long payloadMax =
        selection.publication() == 0
            ? LISTED_PAYLOAD_MAX
            : Math.clamp(call.call().answerSizeMax() / 4, LISTED_PAYLOAD_MAX, LISTED_BYTES_MAX);
    boolean seesAll = access.isAdministrator(call);
    CreatorRights rights = consumers.rightsOf(consumer);
    List<DeadLetter> found = new ArrayList<>();
    AtomicLong bytes = new AtomicLong();
    Scan.Result scan =
        scan(
            consumer,
            unlisted(call, lettersOf(consumer).dead()),
            LetterSelection.ALL,
            letter -> {
              if (!selection.includes(letter)) {
                return Scan.Action.CLOSE;
              }
              if (found.size() >= limit || bytes.get() > LISTED_BYTES_MAX) {
                return Scan.Action.STOP;
              }
              boolean isShown = seesAll || !rights.isExcludedFrom(letter.stored().event());
              DeadLetter small =
                  isShown ? letter.withoutPayloadAbove(payloadMax) : letter.withoutContent();
              bytes.addAndGet(small.stored().event().bytes() + small.reason().toString().length());
              found.add(small);
              return Scan.Action.CLOSE;
            });
    call.continuesAfter(scan.isComplete() ? null : scan.progress().place().text());
    if (!scan.isComplete() && call.textKeyword("after") == null) {
      call.warn(
          "only the oldest "
              + found.size()
              + " dead letters are listed; use since or limit for more");
    }
    return found.stream().map(DeadLetter::view).toList();
  }

  /** Returns the dead letters that were not on an earlier page. */
  private static Acknowledged unlisted(AdminCall call, Acknowledged dead) {
    String after = call.textKeyword("after");
    if (after == null) {
      return dead;
    }
    Place listed = Place.of(after);
    if (listed == null) {
      throw AdminException.invalid("after: expected the previous page's 'next'");
    }
    return dead.merged(Acknowledged.upTo(listed));
  }

  private Object replay(AdminCall call) {
    Definition consumer = changeable(call);
    LetterSelection selection = LetterSelection.explicit(call);
    Letters letters = lettersOf(consumer);
    if (letters.replaying().bytes() > Letters.BYTES_MAX) {
      throw new AdminException(
          "limit_exceeded",
          "too many dead letters are being replayed; wait until the consumer has fewer pending"
              + " events");
    }
    EventSet released = new EventSet();
    Set<Long> publications = new HashSet<>();
    CreatorRights rights = consumers.rightsOf(consumer);
    AtomicLong excluded = new AtomicLong();
    Scan.Result scan =
        scan(
            consumer,
            letters.dead(),
            selection,
            letter -> {
              if (publications.size() >= REPLAYED_MAX) {
                return Scan.Action.STOP;
              }
              if (rights.isExcludedFrom(letter.stored().event())) {
                excluded.incrementAndGet();
                return Scan.Action.KEEP;
              }
              if (publications.add(letter.publication())) { // A failover can repeat a dead letter.
                released.add(EventNumber.of(letter.stored()));
              }
              return Scan.Action.CLOSE;
            });
    conclude(call, selection, scan, released.size() + excluded.get());
    if (excluded.get() > 0) {
      call.warn(
          "some dead letters were not replayed, because their receiver lists exclude the consumer's"
              + " creator ("
              + excluded.get()
              + " in total)");
    }
    consumers.decide(
        consumer, own -> own.withLetters(operatorState(consumer, scan.progress(), released)));
    if (consumer.isPaused()) {
      call.warn(consumer.label() + " is paused, so the replay starts when you resume it");
    }
    return Map.of("replayed", released.size());
  }

  private Object discard(AdminCall call) {
    Definition consumer = changeable(call);
    LetterSelection selection = LetterSelection.explicit(call);
    AtomicLong count = new AtomicLong();
    Scan.Result scan =
        scan(
            consumer,
            lettersOf(consumer).dead(),
            selection,
            _ -> {
              count.incrementAndGet();
              return Scan.Action.CLOSE;
            });
    conclude(call, selection, scan, count.get());
    // Dead letters whose replicas are gone for good were not visited, and must not stay forever.
    boolean closesAll = selection.equals(LetterSelection.ALL) && scan.isComplete();
    Acknowledged left = closesAll ? Acknowledged.upTo(scan.progress().read()) : scan.progress();
    consumers.decide(
        consumer, own -> own.withLetters(operatorState(consumer, left, new EventSet())));
    return Map.of("discarded", count.get());
  }

  /** It reads the state again, so that it keeps what a concurrent call has decided. */
  private Letters operatorState(Definition consumer, Acknowledged left, EventSet released) {
    Letters current = lettersOf(consumer);
    return current.ofOperator(current.dead().merged(left), released);
  }

  private Letters lettersOf(Definition consumer) {
    Letters letters = consumers.letters(consumer);
    if (letters == null) {
      throw AdminException.invalid("consumer " + consumer.name() + " has no dead_letter topic");
    }
    return letters;
  }

  /** Passes the selected dead letters to a visitor, and keeps the consumer's other ones open. */
  private Scan.Result scan(
      Definition consumer,
      Acknowledged from,
      LetterSelection selection,
      Function<DeadLetter, Scan.Action> visitor) {
    String refusal = consumers.rightsOf(consumer).deadLetterRefusal();
    if (refusal != null) {
      throw new AdminException(AdminException.NOT_AUTHORIZED, refusal);
    }
    Scan.Result scan =
        Scan.run(
            Scan.Target.deadLettersOf(consumer, consumers.source()),
            from,
            SCAN_TIME,
            event -> {
              DeadLetter letter = DeadLetter.read(event);
              if (letter == null || !letter.isOf(consumer.name())) {
                return Scan.Action.CLOSE;
              }
              return selection.includes(letter) ? visitor.apply(letter) : Scan.Action.KEEP;
            });
    if (scan.obstacle() != null) {
      throw AdminException.invalid("the dead letters cannot be read: " + scan.obstacle());
    }
    return scan;
  }

  private static void conclude(
      AdminCall call, LetterSelection selection, Scan.Result scan, long count) {
    if (!scan.isComplete()) {
      call.warn("not all dead letters were examined; run the command again");
    } else if (count == 0 && selection.publication() != 0) {
      throw AdminException.invalid(
          "publication " + selection.publication() + " is not among the consumer's dead letters");
    }
  }

  // ---------------------------------------------------------------------------- failed events

  /** The request is stored even if no failure is known here, because the owner may be ahead. */
  private Object retry(AdminCall call) {
    Definition consumer = changeable(call);
    long retrying = consumers.retrying(consumer);
    consumers
        .store()
        .change(
            writing -> {
              consumers.retryNow(consumer, writing);
              return true;
            });
    if (consumer.isPaused()) {
      call.warn(consumer.label() + " is paused; run " + consumer.command("resume"));
    }
    return Map.of("retrying", retrying);
  }

  /** Skips a named event that the consumer has read, or else the first event that has failed. */
  private Object skip(AdminCall call) {
    Definition consumer = changeable(call);
    long publication = call.numberKeyword("publication", 0);
    Acknowledged done = consumers.processed(consumer);
    PlacedEvent stuck = done == null ? null : findOpen(consumer, done, publication);
    if (done == null || stuck == null) {
      throw AdminException.invalid(
          publication == 0
              ? "no event of "
                  + consumer.label()
                  + " has failed; to skip another event, give its publication id"
              : "publication "
                  + publication
                  + " is already processed, or the consumer has not reached it yet");
    }
    consumers.decide(
        consumer,
        own -> {
          consumers.discarded(consumer.subject(), Missed.SKIPPED, 1);
          return own.skipping(EventNumber.of(stuck), consumer, consumers.saved(consumer, done));
        });
    return Map.of("skipped", stuck.event().id());
  }

  private @Nullable PlacedEvent findOpen(Definition consumer, Acknowledged done, long publication) {
    AtomicReference<@Nullable PlacedEvent> found = new AtomicReference<>();
    AtomicLong left = new AtomicLong(done.open().size());
    if (left.get() > 0 && (publication != 0 || !done.retries().isEmpty())) {
      Scan.run(
          Scan.Target.topicOf(consumer, consumers.source()),
          done,
          SCAN_TIME,
          event -> {
            EventNumber number = EventNumber.of(event);
            if (!done.open().contains(number)) {
              return Scan.Action.CLOSE;
            }
            if (publication == 0
                ? done.retries().containsKey(number)
                : event.event().id() == publication) {
              found.set(event);
            }
            return found.get() != null || left.decrementAndGet() == 0
                ? Scan.Action.STOP
                : Scan.Action.KEEP;
          });
    }
    return found.get();
  }

  // ---------------------------------------------------------------------------- saving

  private Definition changeable(AdminCall call) {
    Definition consumer = named.apply(call);
    access.checkOperation(call, consumer);
    return consumer;
  }
}
