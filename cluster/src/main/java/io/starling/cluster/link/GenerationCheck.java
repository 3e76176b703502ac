package io.starling.cluster.link;

import io.starling.cluster.port.Generation;
import io.starling.cluster.port.OwnGeneration;
import io.starling.wamp.text.FailureText;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node from linking to nodes of another {@link Generation}.
 *
 * <p>Threads: confined to the cluster's event loop.
 */
final class GenerationCheck {

  private static final Logger LOG = LoggerFactory.getLogger(GenerationCheck.class);

  private final OwnGeneration own;
  private final Runnable endLinks;

  GenerationCheck(OwnGeneration own, Runnable endLinks) {
    this.own = own;
    this.endLinks = endLinks;
  }

  /** Puts this node's current generation into its introduction. */
  Hello introduce(Hello self) {
    return self.with(own.get());
  }

  /** Returns why an authenticated node must be refused, or null. */
  @Nullable Refusal admit(Hello self, Hello peer) {
    Generation ours = own.get();
    Generation theirs = peer.generation();
    if (ours.join(theirs, System.currentTimeMillis()) != null) {
      return null;
    }
    boolean isPeerNewer =
        theirs.isRestored() && (!ours.isRestored() || theirs.sinceMillis() > ours.sinceMillis());
    return isPeerNewer ? Refusal.otherGeneration(peer, self) : Refusal.otherGeneration(self, peer);
  }

  /**
   * Saves the shared generation, before the link carries any data.
   *
   * @param introduced this node's introduction to the peer. Another link may have outdated it
   * @return false if the handshake must be repeated
   */
  boolean confirm(Hello introduced, Hello peer) {
    long id = own.get().id();
    try {
      if (introduced.generation().id() != id || !own.join(peer.generation())) {
        return false;
      }
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("error", FailureText.of(e))
          .log("cannot join the cluster, because its generation cannot be saved; retrying");
      return false;
    }
    if (own.get().id() != id) {
      endLinks.run(); // Each of those nodes must join the generation before it gets its data.
    }
    return true;
  }

  /** Takes the reason of a failed handshake, whichever node has refused. */
  void refused(Refusal refusal) {
    if (refusal.reason() == Reason.GENERATION) {
      own.setConflict(refusal.text());
    }
  }
}
