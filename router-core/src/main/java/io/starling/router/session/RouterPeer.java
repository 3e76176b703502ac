package io.starling.router.session;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.CallRequest;
import io.starling.router.port.Link;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.router.port.SendResult;
import io.starling.router.port.TaskCall;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.PeerRoles;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The router itself as a peer. The meta API does not know its session id.
 *
 * <p>Threads: belongs to one loop.
 */
public final class RouterPeer extends Peer {

  static final String NAME = "starling";

  /** The origin that services see for the router's own calls, which have no connection. */
  static final Origin ORIGIN = new Origin(NAME, "internal", null, Set.of(), true, null, Map.of());

  private static final Principal ITSELF =
      new Principal(NAME, NAME, NAME, NAME, Map.of(), Principal.Rights.ROUTER);

  RouterPeer(Loop loop, Link link) {
    this(loop, link, null);
  }

  /** Creates the caller of a {@link CallRequest}. */
  RouterPeer(Loop loop, Link link, @Nullable String trustedKeyword) {
    super(loop.drawSessionId(), loop, link, principal(trustedKeyword), PeerRoles.NONE);
  }

  /** Creates the caller of a task's attempt. */
  RouterPeer(LocalRealm realm, TaskCall call, TaskCaller link) {
    super(
        realm.loop().drawSessionId(),
        realm.loop(),
        link,
        realm.current(call.caller()),
        PeerRoles.NONE);
  }

  private static Principal principal(@Nullable String trustedKeyword) {
    if (trustedKeyword == null) {
      return ITSELF;
    }
    Map<String, Object> extra = Map.of(CallRequest.TRUSTED_KEYWORD, trustedKeyword);
    return new Principal(NAME, NAME, NAME, NAME, extra, Principal.Rights.ROUTER);
  }

  /** Creates a peer that receives no messages. */
  RouterPeer(Loop loop) {
    this(loop.drawSessionId(), loop, ITSELF);
  }

  /** Creates a stand-in for a session whose node has died. It receives no messages. */
  public RouterPeer(long session, LocalRealm realm, Principal stored) {
    this(session, realm.loop(), realm.current(stored));
  }

  private RouterPeer(long session, Loop loop, Principal principal) {
    super(session, loop, NoLink.INSTANCE, principal, PeerRoles.NONE);
    markClosed();
  }

  /** Reloads the user's current roles. */
  void refresh(LocalRealm realm) {
    setPrincipal(realm.current(principal()));
  }

  @Override
  public boolean runsTask() {
    return link() instanceof TaskCaller;
  }

  @Override
  public void violate(String text) {
    throw new IllegalStateException("the router violated the protocol: " + text);
  }

  @Override
  public void violate(Message message, String text) {
    violate(text);
  }

  @Override
  public void overflow() {}

  @Override
  protected void undelivered(Message message, SendResult result) {}
}
