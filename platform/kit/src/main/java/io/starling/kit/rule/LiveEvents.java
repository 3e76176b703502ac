package io.starling.kit.rule;

import io.starling.kit.Messaging;
import io.starling.kit.document.Document;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Losses;
import io.starling.kit.report.Subject;
import io.starling.kit.rule.LiveSubscription.RuleTopic;
import io.starling.router.memory.KeptEvent;
import io.starling.security.authentication.LoginSecret;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of the live entries that this node owns. They stay open while a rule is paused,
 * restarts after an edit, or waits for its previous owner, so that those events are counted.
 *
 * <p>Threads: safe for all.
 */
final class LiveEvents {

  /** How many entries want a topic, and why an entry that is not running loses its events. */
  private record Demand(int entries, LossCause cause) {}

  private final Losses losses;
  private final LoginSecret loginSecret;
  private final Messaging messaging;
  private final Consumer<Subject> echoes;
  private final Map<RuleTopic, LiveSubscription> subscriptions = new ConcurrentHashMap<>();
  private final Map<RuleTopic, List<Reader>> readers = new ConcurrentHashMap<>();
  private volatile Map<RuleTopic, Demand> demands = Map.of();

  /** {@code echoes} counts an event that a rule skips because it came from the broker. */
  LiveEvents(
      Losses losses, LoginSecret loginSecret, Messaging messaging, Consumer<Subject> echoes) {
    this.echoes = echoes;
    this.losses = losses;
    this.loginSecret = loginSecret;
    this.messaging = messaging;
  }

  /** Subscribes to the live topics of these rules, and to no others. */
  synchronized void own(String kind, Collection<? extends Document<? extends BrokerRule>> rules) {
    Map<RuleTopic, Demand> wanted = new HashMap<>();
    for (Document<? extends BrokerRule> rule : rules) {
      Demand one = new Demand(1, rule.isPaused() ? RuleLosses.PAUSED : RuleLosses.STOPPED);
      for (OutgoingEntry entry : rule.content().out()) {
        if (!entry.isDurable()) {
          RuleTopic key =
              RuleTopic.of(new Subject(rule.realm(), kind, rule.id()), rule.content(), entry);
          wanted.merge(key, one, (all, _) -> new Demand(all.entries() + 1, all.cause()));
        }
      }
    }
    demands = wanted;
    for (RuleTopic key : List.copyOf(subscriptions.keySet())) {
      if (!wanted.containsKey(key)) {
        Objects.requireNonNull(subscriptions.remove(key)).close();
      }
    }
    wanted.keySet().stream().filter(key -> !subscriptions.containsKey(key)).forEach(this::open);
  }

  private void open(RuleTopic key) {
    LiveSubscription subscription =
        new LiveSubscription(
            loginSecret,
            messaging,
            key,
            event -> pass(key, event),
            () -> echoes.accept(key.rule()));
    subscriptions.put(key, subscription);
    subscription.open();
  }

  private void pass(RuleTopic key, KeptEvent event) {
    Demand demand = demands.get(key);
    if (demand != null) {
      List<Reader> running = readers.getOrDefault(key, List.of());
      running.forEach(reader -> reader.events.accept(event));
      if (running.size() < demand.entries()) {
        losses.count(key.rule(), demand.cause(), demand.entries() - running.size());
      }
    }
  }

  /** Passes a topic's events to a running entry, until the result is closed. */
  EventSource read(RuleTopic key, Consumer<KeptEvent> events) {
    Reader reader = new Reader(key, events);
    readers.merge(
        key, List.of(reader), (old, one) -> Stream.concat(old.stream(), one.stream()).toList());
    return reader;
  }

  private final class Reader implements EventSource {
    private final RuleTopic key;
    private final Consumer<KeptEvent> events;

    Reader(RuleTopic key, Consumer<KeptEvent> events) {
      this.key = key;
      this.events = events;
    }

    @Override
    public @Nullable String problem() {
      LiveSubscription subscription = subscriptions.get(key);
      return subscription == null ? null : subscription.problem();
    }

    @Override
    public boolean isReading() {
      LiveSubscription subscription = subscriptions.get(key);
      return subscription != null && subscription.isReading();
    }

    @Override
    public void close() {
      readers.computeIfPresent(
          key,
          (_, all) -> {
            List<Reader> others = all.stream().filter(it -> !it.equals(this)).toList();
            return others.isEmpty() ? null : others;
          });
    }
  }
}
