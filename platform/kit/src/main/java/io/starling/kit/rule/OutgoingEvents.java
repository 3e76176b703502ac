package io.starling.kit.rule;

import io.starling.kit.delivery.BacklogWindow;
import io.starling.kit.history.Backlog;
import io.starling.kit.outbox.ForbiddenTopics;
import io.starling.kit.outbox.Outbox;
import io.starling.kit.outbox.Outbox.Entry;
import io.starling.kit.outbox.Pacing;
import io.starling.kit.outbox.TopicDetour;
import io.starling.kit.report.LossCause;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.EventReceivers;
import io.starling.router.port.IngressEvent;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.retry.Backoff;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The events of one outgoing entry, from their history or subscription until the broker has
 * confirmed them. They fill an {@link Outbox} within a memory limit, whether or not the broker is
 * reachable. The owner sends what the outbox offers, and reports each outcome here.
 *
 * <p>Threads: safe for all, if only one at a time sends and reports.
 */
public final class OutgoingEvents {

  /** An event, and when it was published. */
  public record Item(KeptEvent event, long unixMillis, boolean isDurable) {}

  private final RuleContext rule;
  private final OutgoingEntry entry;
  private final @Nullable Backlog backlog;
  private final Pacing pacing;
  private final Runnable wake;
  private final Outbox<Item, Place> outbox;
  private final SendBuffer buffer;
  private final ForbiddenTopics forbidden;
  private final TopicDetour<Item> detour;
  private final EventSource source;
  private volatile boolean isStopping;

  private OutgoingEvents(
      RuleContext rule,
      OutgoingEntry entry,
      @Nullable Backlog backlog,
      BacklogWindow window,
      ForbiddenTopics forbidden,
      Pacing pacing,
      Runnable wake) {
    this.rule = rule;
    this.entry = entry;
    this.backlog = backlog;
    this.pacing = pacing;
    this.wake = wake;
    this.outbox = new Outbox<>(pacing, System::nanoTime, new Random());
    this.buffer = new SendBuffer(outbox, rule.buffer(), rule.memory().open(), window);
    this.forbidden = forbidden;
    this.detour = new TopicDetour<>(outbox, forbidden, OutgoingEvents::topicOf, buffer::done);
    this.source =
        backlog == null
            ? rule.readLive(entry, this::addLive)
            : HistorySource.open(rule, backlog, buffer, wake);
  }

  /**
   * Begins to read an entry's events.
   *
   * @param checkpoint has the position of a durable entry
   * @param wake runs on any thread when the outbox has more events, and must not block
   */
  public static OutgoingEvents open(
      RuleContext rule,
      OutgoingEntry entry,
      Map<String, String> checkpoint,
      Pacing pacing,
      Runnable wake) {
    BacklogWindow window =
        new BacklogWindow(rule.messaging().budget(), rule.realm(), System::nanoTime);
    Backlog backlog = entry.isDurable() ? rule.backlog(entry, checkpoint) : null;
    ForbiddenTopics forbidden =
        entry.chosenOnFailure() == null && entry.deadLetter() == null
            ? ForbiddenTopics.of(entry.durability(), entry.match(), System::nanoTime)
            : ForbiddenTopics.none();
    return new OutgoingEvents(rule, entry, backlog, window, forbidden, pacing, wake);
  }

  private static String topicOf(Item item) {
    return item.event().topic().text();
  }

  private void addLive(KeptEvent event) {
    if (buffer.offer(event, System.currentTimeMillis())) {
      wake.run();
    } else if (isStopping) {
      rule.lost(RuleLosses.STOPPED, 1, event.topic() + ": the rule was stopping");
    } else {
      rule.lost(rule.causes().bufferFull(), 1, event.topic() + ": the buffer is full");
    }
  }

  public OutgoingEntry entry() {
    return entry;
  }

  /** Returns the outbox. Remove its events only with the methods of this class. */
  public Outbox<Item, Place> outbox() {
    return outbox;
  }

  /** Like {@link Outbox#next}, for an owner that reports {@link #forbidden} topics. */
  public @Nullable Entry<Item> next() {
    return detour.next();
  }

  /** Returns the position of a durable entry; null if it has not moved. */
  @Nullable Place position() {
    Place moved = outbox.position();
    return moved == null && backlog != null && backlog.start() instanceof Start.After(Place start)
        ? start
        : moved;
  }

  /** Returns whether events that are published now will be read. */
  public boolean isReading() {
    return source.isReading();
  }

  /** Returns why no events can be read; null if they can. */
  public @Nullable String readProblem() {
    return source.problem();
  }

  // --------------------------------------------------------------------------------- outcomes

  /** Removes an event that the broker has accepted. */
  public void confirmed(Entry<Item> item) {
    rule.counts().sent.increment();
    buffer.done(item);
    detour.accepted(item);
  }

  /** Handles an event whose topic the broker forbids. Returns false if it must {@link #fail}. */
  public boolean forbidden(Entry<Item> item, String reason) {
    ForbiddenTopics.Verdict verdict = detour.refused(item, describe(item, reason));
    if (verdict == ForbiddenTopics.Verdict.PASS_OVER) {
      drop(item, ForbiddenTopics.CAUSE, reason);
    }
    return verdict != ForbiddenTopics.Verdict.WAIT;
  }

  /** Sends an event again after a pause. Later events wait for it. */
  public void retry(Entry<Item> item, String reason, Backoff pauses) {
    outbox.retry(item, pauses, describe(item, reason));
  }

  /** Drops an event, and counts it. */
  public void drop(Entry<Item> item, LossCause cause, String reason) {
    String detail = describe(item, reason);
    String topic = topicOf(item.message());
    buffer.drop(
        item,
        () -> {
          if (cause.isSkip()) {
            rule.counts().skip(cause, 1);
          } else {
            rule.lost(cause, 1, detail, topic);
          }
        });
  }

  /**
   * Retries, drops or dead-letters an event that cannot be converted, or that the broker refuses.
   *
   * @param owner continues after a dead letter was published
   * @return completes when the outbox shows the outcome
   */
  public CompletableFuture<?> fail(
      Entry<Item> item, String reason, Backoff pauses, Executor owner) {
    Uri topic = entry.deadLetter();
    if (topic != null) {
      KeptEvent event = item.message().event().publishedAt(item.message().unixMillis());
      return deadLetter(event, topic, reason)
          .thenAcceptAsync(obstacle -> deadLettered(item, reason, obstacle, pauses), owner);
    }
    if (entry.onFailure() == OutgoingEntry.OnFailure.RETRY) {
      retry(item, reason + ". Fix the cause, or set dead_letter in the rule", pauses);
    } else {
      RuleLosses causes = rule.causes();
      drop(item, entry.isDurable() ? causes.dropped() : causes.undeliverable(), reason);
    }
    return CompletableFuture.completedFuture(item);
  }

  /** Publishes a dead letter. The result says why that is not possible, or is null. */
  private CompletableFuture<@Nullable String> deadLetter(
      KeptEvent event, Uri topic, String reason) {
    CompletableFuture<@Nullable String> obstacle = new CompletableFuture<>();
    if (!rule.isDurable(topic)) {
      obstacle.complete("has no durable history");
      return obstacle;
    }
    Receivers lists =
        EventReceivers.ofDeadLetter(
            event.receivers(),
            user -> !event.predates(rule.realms().directory().createdMillis(rule.realm(), user)));
    PublishOptions options = rule.deadLetterOptions(event.topic(), reason).withReceivers(lists);
    rule.publish(
        0,
        List.of(new IngressEvent(topic, event.payload(), options)),
        errors -> {
          Uri refusal = errors.getFirst();
          obstacle.complete(refusal == null ? null : "refuses the event with " + refusal);
        });
    return obstacle;
  }

  private synchronized void deadLettered(
      Entry<Item> item, String reason, @Nullable String obstacle, Backoff pauses) {
    if (buffer.isClosed()) {
      return;
    }
    if (obstacle == null) {
      rule.counts().countDeadLetter(describe(item, reason));
      buffer.done(item);
    } else {
      String topic = ", and the dead-letter topic " + entry.deadLetter();
      retry(item, reason + topic + " " + obstacle, pauses);
    }
  }

  private static String describe(Entry<Item> item, String reason) {
    KeptEvent event = item.message().event();
    return "event " + event.id() + " of " + event.topic() + ": " + reason;
  }

  // ---------------------------------------------------------------------------------- the end

  /**
   * Returns whether a durable entry must read its events again, for example because it is stalled
   * and others wait for its memory. The owner then stops and closes this object, and continues with
   * its {@link #successor}.
   */
  public boolean mustYield() {
    return !isStopping && (buffer.window().mustYield() || detour.mustReread());
  }

  /** Continues from the position of a durable entry that has been closed. */
  public OutgoingEvents successor(Runnable nextWake) {
    Backlog all = Objects.requireNonNull(backlog);
    Place position = position();
    Start start = position == null ? all.start() : new Start.After(position);
    Backlog rest = new Backlog(all.history(), all.match(), all.topic(), start);
    return new OutgoingEvents(
        rule, entry, rest, buffer.window().successor(), forbidden, pacing, nextWake);
  }

  /** Stops reading. The events in the outbox can still be sent. */
  public void stop() {
    source.close();
    isStopping = true;
  }

  /** Releases the memory, and counts the live events that are left. Rewind the outbox first. */
  public synchronized void close() {
    long left = buffer.close();
    if (!entry.isDurable() && left > 0) {
      rule.lost(
          RuleLosses.STOPPED,
          left,
          entry.topic() + ": events were still waiting when the rule stopped");
    }
  }
}
