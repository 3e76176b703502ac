package io.starling.node.cluster;

import io.starling.kit.endpoint.ApiError;
import io.starling.node.storage.NewDisk;
import io.starling.router.port.Authenticator;
import io.starling.router.port.Authenticator.Accept;
import io.starling.router.port.Authenticator.Answer;
import io.starling.router.port.Authenticator.Challenge;
import io.starling.router.port.Authenticator.Deny;
import io.starling.router.port.Authenticator.Postpone;
import io.starling.router.port.Authenticator.Step;
import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.transport.http.HttpRoutes;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node that started with an empty disk from acting as its cluster, until {@link
 * ClusterJoin} has fetched the cluster's store. While the gate is closed:
 *
 * <ul>
 *   <li>logins are postponed, except successful ones to the master realm;
 *   <li>the HTTP routes of the client listeners return 503;
 *   <li>the node is fenced, so it runs no jobs;
 *   <li>the documents of the configuration are not loaded.
 * </ul>
 *
 * <p>On a disk that has served clients without a gate, the gate is open from the start.
 *
 * <p>The gate never closes again. Threads: safe for all.
 */
public final class JoinGate {
  private static final Logger LOG = LoggerFactory.getLogger(JoinGate.class);
  private static final String REFUSAL = "this node has not joined its cluster yet; try again later";

  private final List<Runnable> deferred = new ArrayList<>();
  private volatile boolean isOpen;
  private volatile boolean hasJoined;

  JoinGate(NewDisk disk) {
    this.isOpen = !disk.isGated();
    this.hasJoined = !disk.isNew();
  }

  public boolean isOpen() {
    return isOpen;
  }

  public boolean hasJoined() {
    return hasJoined;
  }

  /** Runs a step now if the gate is open, and otherwise just before it opens. */
  public synchronized void whenJoined(Runnable step) {
    if (isOpen) {
      step.run();
    } else {
      deferred.add(step);
    }
  }

  synchronized void markJoined() {
    for (Runnable step : deferred) {
      try {
        step.run();
      } catch (RuntimeException failure) {
        LOG.atError()
            .addKeyValue("error", FailureText.of(failure))
            .log("a part of the configuration was not applied");
      }
    }
    deferred.clear();
    isOpen = true;
    hasJoined = true;
  }

  /** Applies the gate to the routes of a client listener. */
  public void guard(HttpRoutes routes) {
    routes.divertUnless(
        this::isOpen, exchange -> exchange.respond(ApiError.busy(REFUSAL).answer().response()));
  }

  /**
   * Applies the gate to the logins of all protocols.
   *
   * @param own the origin of the node's own sessions, which pass
   */
  public Authenticator guard(Authenticator others, Uri masterRealm, Origin own) {
    return new Authenticator() {
      @Override
      public boolean postpones(Uri realm, Origin origin) {
        return !isOpen && !realm.equals(masterRealm) && !origin.equals(own);
      }

      @Override
      public void begin(Attempt attempt, Consumer<Step> next) {
        others.begin(attempt, isOpen ? next : withoutDenial(next));
      }

      @Override
      public Principal current(Uri realm, Principal principal) {
        return others.current(realm, principal);
      }

      @Override
      public @Nullable Uri defaultRealm(Origin origin) {
        return others.defaultRealm(origin);
      }

      @Override
      public void loggedOut(Uri realm, Principal principal) {
        others.loggedOut(realm, principal);
      }
    };
  }

  /** The cluster may know an administrator, or a password, that this node does not. */
  private static Consumer<Step> withoutDenial(Consumer<Step> next) {
    return step ->
        next.accept(
            switch (step) {
              case Deny _ -> new Postpone();
              case Challenge challenge -> withoutDenial(challenge);
              case Accept _, Postpone _ -> step;
            });
  }

  private static Challenge withoutDenial(Challenge challenge) {
    Answer answer =
        (signature, extra, next) -> challenge.answer().judge(signature, extra, withoutDenial(next));
    return new Challenge(challenge.method(), challenge.extra(), answer)
        .keeping(challenge.answer().kept());
  }
}
