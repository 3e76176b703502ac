package io.starling.rabbitmq;

import io.starling.kit.history.Backlog;
import io.starling.kit.job.Job;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.Status;
import io.starling.router.history.api.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A rule that runs on this node.
 *
 * <p>Threads: safe for all.
 */
final class RuleJob implements Job {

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
  RuleJob(Rule rule, RuleContext context, @Nullable Broker broker, Map<String, String> checkpoint) {
    this.rule = rule;
    this.context = context;
    this.initial = checkpoint;
    for (Rule.In entry : rule.in()) {
      queues.put(entry, new QueueProgress(rule.connection(), entry.queue(), checkpoint));
    }
    if (broker != null) {
      rule.out().forEach(entry -> links.add(new Sender(context, broker, entry, backlog(entry))));
      queues.forEach(
          (entry, progress) -> links.add(new Receiver(context, broker, entry, progress)));
    }
    links.forEach(Link::start);
  }

  private @Nullable Backlog backlog(Rule.Out entry) {
    return entry.isDurable()
        ? Backlog.of(
            context::router,
            rule.realm(),
            entry.match(),
            entry.topic(),
            rule.position(entry, initial))
        : null;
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
      if (link instanceof Sender sender && sender.mustYield()) {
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
    Map<String, String> positions = new TreeMap<>();
    rule.durableEntries()
        .forEach(it -> positions.put(rule.checkpointKey(it), rule.position(it, initial)));
    for (Link link : links) {
      if (link instanceof Sender sender) {
        Place position = sender.position();
        if (position != null) {
          positions.put(rule.checkpointKey(sender.entry()), position.text());
        }
      }
    }
    queues.values().forEach(progress -> progress.addTo(positions));
    return positions;
  }

  int inFlight() {
    return links.stream().mapToInt(Link::inFlight).sum();
  }

  @Override
  public List<Status> statuses() {
    return List.of(status());
  }

  Status status() {
    Evidence evidence = new Evidence().rate(context.counts().rate());
    if (links.isEmpty()) {
      evidence.obstacle(
          String.format(
              Locale.ROOT,
              "node %s has no rabbitmq.connections.%s in its configuration",
              context.cluster().nodeName(),
              rule.connection()));
    }
    links.forEach(link -> link.addTo(evidence));
    return evidence.statusOf(context.subject());
  }

  /** Returns the columns of the status that only this node knows. */
  Map<String, @Nullable Object> report() {
    Status status = status();
    RuleCounts counts = context.counts();
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("node", context.cluster().nodeName());
    row.put("state", status.state().label());
    row.put("problem", status.detail().isEmpty() ? null : status.detail());
    row.put("sent", counts.sent.sum());
    row.put("received", counts.received.sum());
    row.put("in_flight", inFlight());
    row.put("dead_letters", counts.deadLetters.sum());
    row.put("resent", counts.resent.sum());
    Map<String, Long> skipped = counts.skipped();
    row.put("skipped", skipped.values().stream().mapToLong(Long::longValue).sum());
    row.put("skipped_by_cause", skipped);
    row.put("rate", counts.rate());
    row.put("last_error", counts.lastError());
    row.put(RuleStatus.CHECKPOINT, checkpoint());
    return row;
  }
}
