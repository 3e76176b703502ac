package io.starling.graphql.execution;

import io.starling.kit.session.ActingSession;
import java.util.concurrent.CompletableFuture;

/** The user for whom an operation is executed. */
@FunctionalInterface
public interface Caller {

  /** Returns the user's session, after a login if there is none. */
  CompletableFuture<ActingSession> session();
}
