package io.starling.mqtt.session;

import io.starling.mqtt.persistent.Attachment;
import io.starling.mqtt.persistent.Client;
import io.starling.mqtt.persistent.SessionStore;
import io.starling.mqtt.persistent.replica.PeerMessage;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects an MQTT connection to the session store, which holds its client id in the cluster.
 *
 * <p>Threads: the store calls the methods of {@link Client}, which continue on the session's loop.
 */
final class ClientClaim implements Client {

  private final MqttSession session;
  private final Attachment attachment;
  private final String role;
  private @Nullable Arrival arrival;
  private Runnable endPause = () -> {};

  /** Creates a claim that reports to {@code arrival} when the connection has the client id. */
  ClientClaim(MqttSession session, Arrival arrival, Attachment.Request request) {
    this.session = session;
    this.arrival = arrival;
    this.role = request.owner().role();
    this.attachment = new Attachment(request.owner().id(), session.handle().id(), this);
  }

  Attachment attachment() {
    return attachment;
  }

  void execute(Consumer<SessionStore> command) {
    session.realm().service().sessions().execute(command);
  }

  /** Returns an action for the store's thread that continues on the session's loop. */
  Runnable onLoop(Runnable action) {
    return () -> session.link().execute(action);
  }

  /** Keeps the messages of new connections waiting while the will travels to all nodes. */
  void willPublished() {
    execute(store -> store.connections().willPublished(attachment));
    FenceWait wait =
        new FenceWait(session, () -> execute(store -> store.connections().willArrived(attachment)));
    session.router().afterDelivery(session.realm().uri(), wait.start());
  }

  /** Frees the client id. A new connection on another node waits for that. */
  void release() {
    execute(store -> store.connections().release(attachment));
  }

  @Override
  public void admitted(Welcome welcome) {
    session
        .link()
        .execute(
            () -> {
              Objects.requireNonNull(arrival).admitted(welcome, role);
              arrival = null;
            });
  }

  /** The pause has its own limit, because the will can be a delayed one, or another node's. */
  @Override
  public void pausePublishing() {
    session
        .link()
        .execute(
            () -> {
              session.inbound().pause();
              endPause = new FenceWait(session, session.inbound()::resume).start();
            });
  }

  @Override
  public void resumePublishing() {
    session.link().execute(() -> endPause.run());
  }

  @Override
  public void evicted(Eviction reason) {
    session.link().execute(() -> session.evict(reason, null));
  }

  @Override
  public void send(List<Outgoing> packets, @Nullable Runnable written) {
    session
        .link()
        .execute(() -> Objects.requireNonNull(session.persistent()).send(packets, written));
  }

  @Override
  public void offer(String steward, PeerMessage.Offer offer, Runnable written) {
    session.link().execute(() -> session.stored().offered(steward, offer, written));
  }

  @Override
  public void obstructs() {
    session.link().execute(() -> session.outbound().leased().obstructs());
  }
}
