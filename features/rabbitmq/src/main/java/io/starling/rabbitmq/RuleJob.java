package io.starling.rabbitmq;

import io.starling.kit.report.Evidence;
import io.starling.kit.report.Status;
import io.starling.kit.rule.BrokerRuleJob;
import io.starling.kit.rule.OutgoingEvents;
import io.starling.kit.rule.RuleContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A rule that runs on this node.
 *
 * <p>Threads: safe for all.
 */
final class RuleJob implements BrokerRuleJob {

  private final Rule rule;
  private final RuleContext context;
  private final Map<String, String> initial;
  private final Map<Rule.In, QueueProgress> queues = new LinkedHashMap<>();
  private final List<Link> links = new CopyOnWriteArrayList<>();
  private boolean isStopping;

  /**
   * Starts the entries.
   *
   * @param broker null if this node lacks the rule's connection
   */
  RuleJob(
      Rule rule,
      RuleContext context,
      @Nullable Broker broker,
      ReadAhead readAhead,
      Map<String, String> checkpoint) {
    this.rule = rule;
    this.context = context;
    this.initial = checkpoint;
    for (Rule.In entry : rule.in()) {
      queues.put(entry, new QueueProgress(rule.connection(), entry.queue(), checkpoint));
    }
    if (broker != null) {
      rule.out().forEach(entry -> links.add(new Sender(context, broker, entry, checkpoint)));
      queues.forEach(
          (entry, progress) ->
              links.add(new Receiver(context, broker, entry, progress, readAhead)));
    }
    links.forEach(Link::start);
  }

  @Override
  public synchronized void stop() {
    isStopping = true;
    links.forEach(Link::stop);
  }

  @Override
  public void awaitEnd() {
    links.forEach(Link::awaitEnd);
  }

  @Override
  public void tick() {
    context.counts().sampleRate();
    for (Link link : links) {
      if (link instanceof Sender sender && sender.events().mustYield()) {
        sender.stop();
        Thread.ofVirtual().name("starling-rabbitmq").start(() -> restart(sender));
      }
    }
  }

  private void restart(Sender stopped) {
    stopped.awaitEnd();
    synchronized (this) {
      if (!isStopping) {
        Sender next = stopped.successor();
        links.set(links.indexOf(stopped), next);
        next.start();
      }
    }
  }

  @Override
  public Map<String, String> checkpoint() {
    List<OutgoingEvents> running =
        links.stream()
            .filter(Sender.class::isInstance)
            .map(link -> ((Sender) link).events())
            .toList();
    Map<String, String> positions = rule.positions(initial, running);
    queues.values().forEach(progress -> progress.addTo(positions));
    return positions;
  }

  @Override
  public int inFlight() {
    return links.stream().mapToInt(Link::inFlight).sum();
  }

  @Override
  public Status status() {
    Evidence evidence = context.evidence();
    links.forEach(link -> link.addTo(evidence));
    return evidence.statusOf(context.subject());
  }
}
