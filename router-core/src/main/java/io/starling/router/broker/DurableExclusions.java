package io.starling.router.broker;

/**
 * Marks the stored events that exclude sessions. The mark shows other nodes that a history has the
 * event, so their followers do not get it twice: live, and from the history.
 *
 * <p>Threads: belongs to one loop.
 */
record DurableExclusions(Recorder recorder) {

  /** Returns a new publication of this node, marked if it excludes sessions and will be stored. */
  Publication mark(Publication publication) {
    return publication.receivers().exclude() != null
            && publication.isForLater()
            && recorder.isDurable(publication.topic())
        ? publication.asDurableExclusion()
        : publication;
  }
}
