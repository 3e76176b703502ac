package io.starling.router.broker;

import io.starling.router.loop.Loop;
import io.starling.router.memory.NamedPublications;
import io.starling.router.memory.NamedPublications.Name;
import io.starling.router.meta.Argument;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Signature;
import io.starling.router.port.RemoteNode;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Asks the other nodes for deduplication ids. A node announces an id only with its acknowledgement,
 * so if it dies earlier, only the event's replica knows the id.
 *
 * <p>A node reports an id only if it would acknowledge a repetition itself. Without an answer, the
 * event is stored again.
 *
 * <p>Threads: belongs to one loop.
 */
final class IdLookup {

  private static final String STORED_IDS = "starling.nodes.stored_ids";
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
    meta.addPart(
        STORED_IDS, Signature.of(Argument.TEXTS, Argument.TEXTS, Argument.TEXTS), this::answer);
  }

  /** Completes on any thread, once this node knows which of the names any durable history has. */
  CompletableFuture<?> lookUp(List<Name> all) {
    List<Name> names = all.stream().filter(name -> recorder.isDurable(name.topic())).toList();
    List<CompletableFuture<?>> awaited = new ArrayList<>();
    if (!names.isEmpty()) {
      awaited.add(recorder.whenNamesAreKnown(topicsOf(names)));
      loop.nodes().nodes().stream()
          .filter(RemoteNode::reportsStoredIds)
          .forEach(node -> awaited.add(ask(node, names)));
    }
    return CompletableFuture.allOf(awaited.toArray(CompletableFuture[]::new));
  }

  private CompletableFuture<?> ask(RemoteNode node, List<Name> names) {
    CompletableFuture<@Nullable Void> answered = new CompletableFuture<>();
    Objects.requireNonNull(procedures)
        .askPatiently(
            node,
            STORED_IDS,
            Payload.of(
                names.stream().map(Name::publisher).toList(),
                names.stream().map(name -> name.topic().text()).toList(),
                names.stream().map(Name::text).toList()),
            DISK_TIME,
            result ->
                result.stream()
                    .limit(names.size())
                    .mapToLong(id -> (Long) Objects.requireNonNull(id))
                    .toArray(),
            reply -> {
              long[] publications = reply.result();
              for (int i = 0; publications != null && i < publications.length; i++) {
                if (publications[i] != 0) {
                  repetitions.recall(names.get(i), publications[i]);
                }
              }
              answered.complete(null);
            });
    return answered;
  }

  private void answer(MetaCall call) {
    List<String> publishers = call.texts(0);
    List<String> topics = call.texts(1);
    List<String> texts = call.texts(2);
    List<Name> names =
        IntStream.range(0, texts.size())
            .mapToObj(i -> new Name(publishers.get(i), Uri.of(topics.get(i)), texts.get(i)))
            .toList();
    var _ =
        recorder
            .whenNamesAreKnown(topicsOf(names))
            .thenRunAsync(() -> report(names, call), this::onLoop);
  }

  /** Returns a publication id or 0 for each name, or nothing if a history cannot confirm them. */
  private void report(List<Name> names, MetaCall call) {
    Object[] publications = new Object[names.size()];
    CompletableFuture<Boolean> stored = recorder.whenAllStored(topicsOf(names));
    for (int i = 0; i < publications.length; i++) {
      long publication = named.publicationOf(names.get(i));
      publications[i] = publication;
      if (publication != 0) {
        stored =
            stored.thenCombine(
                recorder.copyIfSole(names.get(i).topic(), publication),
                (isStored, failure) -> isStored && failure == null);
      }
    }
    var _ =
        stored.thenAcceptAsync(
            isStored -> call.result(isStored ? Payload.of(publications) : Payload.EMPTY),
            this::onLoop);
  }

  private static List<Uri> topicsOf(List<Name> names) {
    return names.stream().map(Name::topic).toList();
  }

  private void onLoop(Runnable work) {
    Loop.postFromOutside(loop, work::run, 0);
  }
}
