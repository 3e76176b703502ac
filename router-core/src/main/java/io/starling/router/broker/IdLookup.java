package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.memory.NamedPublications;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.NodeQuestions.Reply;
import io.starling.router.meta.NodeRequests;
import io.starling.router.port.RemoteNode;
import io.starling.router.protocol.NodeRequest.StoredIds;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Asks the other nodes for deduplication ids. A node announces an id only with its acknowledgement,
 * so if it dies earlier, only the event's replica knows the id.
 *
 * <p>A node reports an id only if it would acknowledge a duplicate itself. Without a reply, the
 * event is stored again.
 *
 * <p>Threads: belongs to one loop.
 */
final class IdLookup {

  private static final Duration DISK_TIME = Duration.ofSeconds(8);

  private final Loop loop;
  private final NamedPublications named;
  private final Repetitions repetitions;
  private final Recorder recorder;
  private @Nullable MetaProcedures procedures;

  IdLookup(Loop loop, NamedPublications named, Repetitions repetitions, Recorder recorder) {
    this.loop = loop;
    this.named = named;
    this.repetitions = repetitions;
    this.recorder = recorder;
  }

  void addTo(MetaProcedures meta) {
    procedures = meta;
    meta.serve(StoredIds.class, this::answer);
  }

  /** Completes on any thread, once this node knows which of the ids are in any durable history. */
  CompletableFuture<?> lookUp(List<Name> all) {
    List<Name> names = all.stream().filter(name -> recorder.isDurable(name.topic())).toList();
    List<CompletableFuture<?>> awaited = new ArrayList<>();
    if (!names.isEmpty()) {
      awaited.add(recorder.whenNamesAreKnown(topicsOf(names)));
      loop.nodes().nodes().forEach(node -> awaited.add(ask(node, names)));
    }
    return CompletableFuture.allOf(awaited.toArray(CompletableFuture[]::new));
  }

  private CompletableFuture<?> ask(RemoteNode node, List<Name> names) {
    CompletableFuture<@Nullable Void> answered = new CompletableFuture<>();
    StoredIds request =
        new StoredIds(
            names.stream().map(Name::publisher).toList(),
            topicsOf(names),
            names.stream().map(Name::text).toList());
    NodeRequests requests = Objects.requireNonNull(procedures).requests().waiting(DISK_TIME);
    requests.ask(
        List.of(node),
        request,
        replies -> {
          for (StoredIds.Found found : Reply.results(replies)) {
            List<Long> publications = found.publications();
            for (int i = 0; i < Math.min(names.size(), publications.size()); i++) {
              if (publications.get(i) != 0) {
                repetitions.recall(names.get(i), publications.get(i));
              }
            }
          }
          answered.complete(null);
        });
    return answered;
  }

  private void answer(StoredIds asked, MetaCall call, Consumer<StoredIds.Found> reply) {
    List<Name> names =
        IntStream.range(0, asked.ids().size())
            .mapToObj(
                i -> new Name(asked.publishers().get(i), asked.topics().get(i), asked.ids().get(i)))
            .toList();
    var _ =
        recorder
            .whenNamesAreKnown(topicsOf(names))
            .thenRunAsync(() -> report(names, reply), this::onLoop);
  }

  /** Returns a publication id or 0 for each name, or nothing if a history cannot confirm them. */
  private void report(List<Name> names, Consumer<StoredIds.Found> reply) {
    List<Long> publications = new ArrayList<>();
    CompletableFuture<Boolean> stored = recorder.whenAllStored(topicsOf(names));
    for (Name name : names) {
      long publication = named.publicationOf(name);
      publications.add(publication);
      if (publication != 0) {
        stored =
            stored.thenCombine(
                recorder.copyIfSole(name.topic(), publication),
                (isStored, failure) -> isStored && failure == null);
      }
    }
    var _ =
        stored.thenAcceptAsync(
            isStored -> reply.accept(new StoredIds.Found(isStored ? publications : List.of())),
            this::onLoop);
  }

  private static List<Uri> topicsOf(List<Name> names) {
    return names.stream().map(Name::topic).toList();
  }

  private void onLoop(Runnable work) {
    Loop.postFromOutside(loop, work::run, 0);
  }
}
