package io.starling.client;

import io.starling.client.session.RequestListener;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Published;
import io.starling.wamp.message.Registered;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.uri.Uri;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends the application's requests in the current session. Methods that take a {@link Link} are
 * confined to the home loop; the others may be called from any thread.
 */
final class Verbs {

  private final ClientCore core;
  private final Subscriptions subscriptions;
  private final Registrations registrations;

  Verbs(ClientCore core, Subscriptions subscriptions, Registrations registrations) {
    this.core = core;
    this.subscriptions = subscriptions;
    this.registrations = registrations;
  }

  CompletableFuture<OptionalLong> publish(PublishRequest request) {
    return publish(request, core.dispatcher());
  }

  /**
   * Publishes.
   *
   * @param answers completes the future when the router has answered
   */
  CompletableFuture<OptionalLong> publish(PublishRequest request, Dispatcher answers) {
    CompletableFuture<OptionalLong> future = new CompletableFuture<>();
    core.finishBeforeClosing(future);
    core.submit(
        future,
        request.payload(),
        (link, payload) -> {
          if (core.config().recovering()
              && request.options().acknowledge()
              && link.info().deduplicates()) {
            new Publication(core, request, payload, future, answers).send(link);
            return;
          }
          Publication.requireSupport(link, request.options());
          link.session()
              .publish(
                  request.options(),
                  Uri.of(request.topic()),
                  payload,
                  new FutureReply<>(
                      answers,
                      link.reader(),
                      future,
                      (Published published) -> OptionalLong.of(published.publication()),
                      Verbs::nothing));
          if (!request.options().acknowledge()) {
            answers.complete(future, OptionalLong.empty());
          }
        });
    return future;
  }

  CompletableFuture<Subscription> subscribe(SubscribeRequest request, EventHandler handler) {
    return subscribe(request, null, handler);
  }

  CompletableFuture<Subscription> subscribe(
      SubscribeRequest request, @Nullable StateLoader loader, EventHandler handler) {
    return core.retries()
        .untilDecided(request.topic(), () -> subscribeOnce(request, loader, handler));
  }

  private CompletableFuture<Subscription> subscribeOnce(
      SubscribeRequest request, @Nullable StateLoader loader, EventHandler handler) {
    Subscription subscription =
        new Subscription(
            request, handler, core.dispatcher().lane(), this, core.config().recovering());
    if (loader != null) {
      subscription.loadWith(loader);
    }
    CompletableFuture<Subscription> future = new CompletableFuture<>();
    core.submit(future, link -> subscribe(link, subscription, future));
    return future;
  }

  private void subscribe(
      Link link, Subscription subscription, CompletableFuture<Subscription> future) {
    if (core.config().recovering()
        && subscription.request().hasAfter()
        && subscriptions.hasTopicOf(subscription)) {
      subscription.separate();
    }
    if (!subscription.isSupportedBy(link.info())) {
      throw new IllegalStateException(
          "this router cannot read " + subscription.topic() + " at a separate position");
    }
    SubscribeOptions options = subscription.nextOptions(link.info());
    link.session()
        .subscribe(
            options,
            Uri.of(subscription.topic()),
            reply(
                link,
                future,
                subscribed -> {
                  release(link, subscriptions.answered(subscription, options, subscribed));
                  return subscription;
                },
                () -> release(link, subscriptions.refused(subscription))));
    subscriptions.asked(subscription);
  }

  CompletableFuture<@Nullable Void> unsubscribe(Subscription subscription) {
    CompletableFuture<@Nullable Void> future = new CompletableFuture<>();
    core.execute(future, () -> unsubscribe(subscription, future));
    return future;
  }

  private void unsubscribe(Subscription subscription, CompletableFuture<@Nullable Void> future) {
    OptionalLong due = subscriptions.remove(subscription);
    Link link = core.establishedLink();
    if (link == null || due.isEmpty()) {
      core.dispatcher().complete(future, null);
      return;
    }
    link.session()
        .unsubscribe(due.getAsLong(), reply(link, future, ignored -> null, Verbs::nothing));
  }

  /** Sends the UNSUBSCRIBE that {@link Subscriptions} has asked for, if any. */
  void release(Link link, OptionalLong due) {
    if (due.isPresent() && link.isEstablished()) {
      link.session()
          .unsubscribe(
              due.getAsLong(),
              reply(link, new CompletableFuture<>(), reply -> reply, Verbs::nothing));
    }
  }

  CompletableFuture<Registration> register(RegisterRequest request, InvocationHandler handler) {
    return core.retries().untilDecided(request.procedure(), () -> registerOnce(request, handler));
  }

  private CompletableFuture<Registration> registerOnce(
      RegisterRequest request, InvocationHandler handler) {
    Registration registration = new Registration(request, handler, this);
    CompletableFuture<Registration> future = new CompletableFuture<>();
    core.submit(future, link -> register(link, registration, future));
    return future;
  }

  private void register(
      Link link, Registration registration, CompletableFuture<Registration> future) {
    register(link, registration, registering(link, registration, future));
  }

  void register(Link link, Registration registration, RequestListener<Registered> listener) {
    link.session()
        .register(registration.request().options(), Uri.of(registration.procedure()), listener);
  }

  /** Returns the listener for the reply to a REGISTER. */
  RequestListener<Registered> registering(
      Link link, Registration registration, CompletableFuture<Registration> future) {
    return reply(
        link,
        future,
        registered -> {
          registrations.answered(registration, registered.registration());
          if (!registration.isActive()) {
            unregister(registration, new CompletableFuture<>());
          }
          return registration;
        },
        () -> registrations.refused(registration));
  }

  CompletableFuture<@Nullable Void> unregister(Registration registration) {
    CompletableFuture<@Nullable Void> future = new CompletableFuture<>();
    core.execute(future, () -> unregister(registration, future));
    return future;
  }

  /** Unregisters at once; on the home loop. */
  void unregister(Registration registration, CompletableFuture<@Nullable Void> future) {
    registrations.unwanted(registration);
    long id = registration.id();
    Link link = core.establishedLink();
    if (link == null || registrations.get(id) != registration) {
      core.dispatcher().complete(future, null);
      return;
    }
    link.session()
        .unregister(
            id,
            reply(
                link,
                future,
                ignored -> {
                  registrations.removed(id);
                  return null;
                },
                () -> registrations.removed(id)));
  }

  PendingCall call(CallRequest request) {
    PendingCall call = new PendingCall(request, core);
    call.start();
    return call;
  }

  private static void nothing() {}

  private <R extends Message, T extends @Nullable Object> FutureReply<R, T> reply(
      Link link, CompletableFuture<T> future, Function<R, T> onAnswer, Runnable onRefusal) {
    return new FutureReply<>(core.dispatcher(), link.reader(), future, onAnswer, onRefusal);
  }
}
