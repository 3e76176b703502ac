package io.starling.mqtt.node;

import io.starling.administration.AdminException;
import io.starling.mqtt.persistent.SessionStore;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.SessionRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the session store for administrators. The methods block until its thread has answered. */
record StoreQueries(StoreThread sessions) {

  private static final long TIMEOUT_SECONDS = 30;

  /** Returns some of a realm's sessions, converted on the store's thread. */
  <T> List<T> find(
      String realm,
      BiPredicate<Long, SessionRecord> which,
      BiFunction<Mailbox, SessionRecord, T> view) {
    return sessions.isRunning() ? ask(_ -> stream(realm, which, view).toList()) : List.of();
  }

  /** Like {@link #find}, for a caller that is on the store's thread. */
  <T> Stream<T> stream(
      String realm,
      BiPredicate<Long, SessionRecord> which,
      BiFunction<Mailbox, SessionRecord, T> view) {
    return sessions.store().table().mailboxes().stream()
        .mapMulti(
            (mailbox, found) -> {
              SessionRecord record = sessions.store().table().sessionOrDisplaced(mailbox);
              if (record != null
                  && which.test(mailbox.id(), record)
                  && isCurrent(record.owner(), realm)
                  && !sessions.host().isUserDeleted(record.owner())) {
                found.accept(view.apply(mailbox, record));
              }
            });
  }

  /** Returns the number of messages that wait for a realm's sessions and groups. */
  long queued(String realm) {
    if (!sessions.isRunning()) {
      return 0;
    }
    return ask(
        store ->
            Stream.concat(
                    stream(realm, (_, _) -> true, (mailbox, _) -> mailbox),
                    store.table().groups().stream()
                        .filter(group -> isCurrent(group.owner(), realm))
                        .map(group -> store.table().mailbox(group.id())))
                .mapToLong(Mailbox::size)
                .sum());
  }

  /** Returns whether an owner belongs to a realm, and not to a deleted realm of that name. */
  boolean isCurrent(Owner owner, String realm) {
    return owner.realm().equals(realm) && owner.incarnation() == sessions.host().incarnation(realm);
  }

  <T> T ask(Function<SessionStore, T> question) {
    return await(
        CompletableFuture.supplyAsync(
            () -> question.apply(sessions.store()),
            task -> sessions.execute(store -> store.whenCurrent(task))));
  }

  static <T> T await(CompletableFuture<T> answer) {
    try {
      return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AdminException("storage_failed", "the node is stopping");
    } catch (TimeoutException slow) {
      throw new AdminException("storage_failed", "the MQTT session store does not answer");
    } catch (ExecutionException bug) {
      throw new IllegalStateException(bug);
    }
  }
}
