package io.starling.client;

import io.starling.client.session.RequestListener;
import io.starling.client.session.SessionEnd;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Registered;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/**
 * Restores subscriptions and registrations in a new session, and continues durable subscriptions
 * that have fallen behind. Confined to the home loop.
 *
 * <p>Temporary refusals are retried. For example, a router that has not yet noticed the loss of the
 * old session still holds its procedures.
 */
final class Restoration {

  private static final Set<Uri> TEMPORARY_ERRORS =
      Set.of(
          WampUris.AUTHORIZATION_FAILED,
          WampUris.UNAVAILABLE,
          WampUris.LIMIT_EXCEEDED,
          WampUris.RATE_LIMITED);

  private final Subscriptions subscriptions;
  private final Registrations registrations;
  private final Verbs verbs;
  private final SessionNews news;
  private final HomeLoop loop;
  private final IntFunction<Optional<Duration>> delays;

  /**
   * Creates the restoration of one client.
   *
   * @param delays the delay before a retry, counted from 1; empty if no retries are left
   */
  Restoration(
      Subscriptions subscriptions,
      Registrations registrations,
      Verbs verbs,
      SessionNews news,
      HomeLoop loop,
      IntFunction<Optional<Duration>> delays) {
    this.subscriptions = subscriptions;
    this.registrations = registrations;
    this.verbs = verbs;
    this.news = news;
    this.loop = loop;
    this.delays = delays;
  }

  /** Restores everything, and completes when the router has answered each request once. */
  CompletableFuture<Void> begin(Link joined) {
    List<Subscription> wanted = subscriptions.wanted();
    wanted.forEach(Subscription::reconnected);
    List<CompletableFuture<?>> answers = subscribe(joined, wanted);
    for (Registration registration : registrations.wanted()) {
      answers.add(register(joined, registration, 1));
    }
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new));
  }

  /** Subscribes again from the last positions. Each future completes with the first answer. */
  List<CompletableFuture<?>> subscribe(Link link, List<Subscription> interrupted) {
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (List<Subscription> group : Subscriptions.byPosition(interrupted)) {
      if (group.getFirst().isSupportedBy(link.info())) {
        answers.add(new Resubscription(link, group, 1).send());
      } else {
        verbs.release(link, subscriptions.remove(group.getFirst()));
        news.subscriptionEnded(group.getFirst(), "this router has no separate positions");
      }
    }
    return answers;
  }

  /** One SUBSCRIBE for subscriptions that are at the same position of a topic. */
  private final class Resubscription implements RequestListener<Subscribed> {
    private final CompletableFuture<Void> answer = new CompletableFuture<>();
    private final Link link;
    private final List<Subscription> group;
    private final SubscribeOptions options;
    private final int attempt;

    Resubscription(Link link, List<Subscription> group, int attempt) {
      this.link = link;
      this.group = group;
      this.attempt = attempt;
      this.options =
          group.stream()
              .filter(Subscription::awaitsRetained)
              .findFirst()
              .orElse(group.getFirst())
              .nextOptions(link.info());
    }

    CompletableFuture<Void> send() {
      link.session().subscribe(options, Uri.of(group.getFirst().topic()), this);
      group.forEach(subscriptions::asked);
      return answer;
    }

    @Override
    public void answered(Subscribed reply) {
      group.forEach(member -> verbs.release(link, subscriptions.answered(member, options, reply)));
      answer.complete(null);
    }

    @Override
    public void refused(Error error) {
      boolean isPositionLost = error.error().equals(WampUris.NO_SUCH_HISTORY);
      Optional<Duration> delay =
          TEMPORARY_ERRORS.contains(error.error()) ? delays.apply(attempt) : Optional.empty();
      List<Subscription> retried = new ArrayList<>();
      for (Subscription member : group) {
        if (delay.isPresent() || (isPositionLost && member.startOver())) {
          verbs.release(link, subscriptions.postponed(member));
          retried.add(member);
        } else {
          verbs.release(link, subscriptions.refused(member));
          news.subscriptionEnded(member, error.error().text());
        }
      }
      if (!retried.isEmpty()) {
        loop.after(delay.orElse(Duration.ZERO), () -> retry(retried));
      }
      answer.complete(null);
    }

    private void retry(List<Subscription> members) {
      members.removeIf(member -> !member.isActive());
      if (link.isCurrent() && !members.isEmpty()) {
        link.whenAttached(
            () -> {
              CompletableFuture<?> ignored = new Resubscription(link, members, attempt + 1).send();
            });
      }
    }

    @Override
    public void lost(SessionEnd end) {
      answer.complete(null);
    }
  }

  private CompletableFuture<?> register(Link joined, Registration registration, int attempt) {
    CompletableFuture<Registration> answer = new CompletableFuture<>();
    RequestListener<Registered> usual = verbs.registering(joined, registration, answer);
    verbs.register(
        joined,
        registration,
        new RequestListener<>() {
          @Override
          public void answered(Registered reply) {
            usual.answered(reply);
          }

          @Override
          public void refused(Error error) {
            Optional<Duration> delay =
                error.error().equals(WampUris.PROCEDURE_ALREADY_EXISTS)
                        || TEMPORARY_ERRORS.contains(error.error())
                    ? delays.apply(attempt)
                    : Optional.empty();
            if (delay.isEmpty()) {
              usual.refused(error);
              return;
            }
            loop.after(delay.get(), () -> registerAgain(joined, registration, attempt + 1));
            answer.complete(registration);
          }

          @Override
          public void lost(SessionEnd end) {
            usual.lost(end);
          }
        });
    return answer.whenComplete(
        (ignored, failure) -> {
          if (failure instanceof WampException refusal) {
            news.registrationEnded(registration, refusal.uri());
          }
        });
  }

  /** Skips the retry if the registration or its session has ended. */
  private void registerAgain(Link joined, Registration registration, int attempt) {
    if (joined.isCurrent() && registration.isActive()) {
      joined.whenAttached(
          () -> {
            CompletableFuture<?> ignored = register(joined, registration, attempt);
          });
    }
  }
}
