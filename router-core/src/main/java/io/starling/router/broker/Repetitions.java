package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Timer;
import io.starling.router.memory.NamedPublications;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.memory.NamedPublications.Named;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.port.Counter;
import io.starling.router.protocol.NodeRequest.Done;
import io.starling.router.protocol.NodeRequest.PublicationName;
import java.util.function.Consumer;

/**
 * Deduplicates publications that a publisher retries after an unknown outcome, possibly through
 * another node.
 *
 * <p>Threads: belongs to one loop.
 */
final class Repetitions extends Timer {

  private final Loop loop;
  private final NamedPublications named;
  private Consumer<PublicationName> others = _ -> {};

  Repetitions(Loop loop, NamedPublications named) {
    this.loop = loop;
    this.named = named;
  }

  void addTo(MetaProcedures procedures) {
    others = name -> procedures.requests().tellOrDrop(loop.nodes().nodes(), name);
    procedures.serve(
        PublicationName.class,
        (announced, _, reply) -> {
          recall(announced.name(), announced.publication());
          reply.accept(new Done());
        });
  }

  /** Remembers a publication that is safe on another node. */
  void recall(Name name, long publication) {
    first(name, publication).recalled(publication);
  }

  /** Returns the first publication with a deduplication id, which may be this one. */
  Named first(Name name, long publication) {
    Named first = named.add(name, publication, loop.now());
    if (first.id() == publication) {
      first.witnessed();
    }
    added();
    return first;
  }

  private void added() {
    loop.counters().add(Counter.DEDUPLICATION_IDS_EVICTED, named.takeEvictions());
    if (!isScheduled()) {
      scheduleExpiry(loop.now());
    }
  }

  private void scheduleExpiry(long now) {
    loop.timers().schedule(this, now + NamedPublications.LIFETIME.toNanos());
  }

  /** Releases expired ids even if their publishers have left. */
  @Override
  public void expired(long nowNanos) {
    if (named.expire(nowNanos)) {
      scheduleExpiry(nowNanos);
    }
  }

  /**
   * Announces a safe publication's id, so that other nodes acknowledge a duplicate like the
   * original even if this node fails. A node whose queue is full misses the id, but the replicas of
   * a durable event learn it from the event.
   */
  void tellOthers(Name name, long publication) {
    if (!loop.nodes().nodes().isEmpty()) {
      others.accept(new PublicationName(name, publication));
    }
  }

  /** Frees the id of a refused publication, so that it can be retried. */
  void refused(Name name) {
    named.remove(name);
  }
}
