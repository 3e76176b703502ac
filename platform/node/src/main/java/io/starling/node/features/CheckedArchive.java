package io.starling.node.features;

import io.starling.administration.backup.EventArchive;
import io.starling.kit.data.DataReport;
import io.starling.kit.report.Subject;
import io.starling.node.cluster.DataRisks;
import io.starling.node.storage.StoreData;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * An archive whose gaps come from the cluster's {@link DataReport}. An archive notices that a node
 * is missing, but not whether other nodes have replicas of all its data.
 *
 * @param hasRoom stops a backup with many events if it returns false
 * @param masterRealm has the subjects that hold data of all realms
 */
record CheckedArchive(
    EventArchive archive,
    Supplier<DataReport> report,
    BooleanSupplier hasJoined,
    BooleanSupplier isBehind,
    BooleanSupplier hasRoom,
    Uri masterRealm)
    implements EventArchive {

  /** The gap of a node that lacks changes of other members. It usually lasts for seconds. */
  static final String BEHIND = "this node has not caught up with the other members yet";

  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(10);
  private static final Duration POLL = Duration.ofMillis(50);

  /** So few events do not endanger the reserve, and must not cost a node its backups. */
  private static final int NEGLIGIBLE_BYTES = 1 << 20;

  @Override
  public List<String> survey(Uri realm) {
    return archive.survey(realm);
  }

  @Override
  public List<String> unreachable(Uri realm) {
    return DataRisks.unreachable(report.get()).stream()
        .filter(risk -> risk.subject().realm().equals(realm))
        .map(DataRisks::describeUnreachable)
        .toList();
  }

  @Override
  public void awaitStore() {
    for (long polls = CATCH_UP_TIME.dividedBy(POLL);
        polls > 0 && isBehind.getAsBoolean();
        polls--) {
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  @Override
  public Outcome write(Collection<Uri> realms, Sink sink) throws IOException {
    Set<String> gaps = gapsOfThisNode();
    DataReport before = report.get();
    Outcome outcome = archive.write(realms, whileThereIsRoom(sink));
    // An archive warns of each member that took no part, unless another node has replaced it.
    if (!outcome.warnings().isEmpty() || !before.missing().isEmpty()) {
      gaps.addAll(gapsIn(before, realms));
      gaps.addAll(gapsIn(report.get(), realms));
    }
    gaps.addAll(outcome.gaps());
    return new Outcome(outcome.counts(), outcome.warnings(), List.copyOf(gaps));
  }

  private Sink whileThereIsRoom(Sink sink) {
    AtomicLong bytes = new AtomicLong();
    return chunk -> {
      if (bytes.addAndGet(chunk.length) > NEGLIGIBLE_BYTES && !hasRoom.getAsBoolean()) {
        throw new IOException(
            "the backup was stopped and deleted, because the data disk is close to"
                + " events.space-left; free some space, put store.backups on another disk, or run"
                + " 'starling backup create --no-events'");
      }
      sink.write(chunk);
    };
  }

  @Override
  public List<String> storeGaps() {
    Set<String> gaps = gapsOfThisNode();
    DataRisks.unreachable(report.get()).stream()
        .filter(risk -> risk.subject().equals(StoreData.subjectIn(masterRealm)))
        .forEach(risk -> gaps.add(DataRisks.describeUnreachable(risk)));
    return List.copyOf(gaps);
  }

  private Set<String> gapsOfThisNode() {
    Set<String> gaps = new TreeSet<>();
    if (!hasJoined.getAsBoolean()) {
      gaps.add("this node has started with an empty disk, and has not joined its cluster yet");
    }
    if (isBehind.getAsBoolean()) {
      gaps.add(BEHIND);
    }
    return gaps;
  }

  private List<String> gapsIn(DataReport state, Collection<Uri> realms) {
    return DataRisks.unreachable(state).stream()
        .filter(risk -> isChecked(risk.subject(), realms))
        .map(DataRisks::describeUnreachable)
        .toList();
  }

  /** The archive of spools reports its own gaps. */
  private boolean isChecked(Subject subject, Collection<Uri> realms) {
    return !subject.kind().equals(Subject.SPOOL)
        && (realms.contains(subject.realm()) || subject.realm().equals(masterRealm));
  }
}
