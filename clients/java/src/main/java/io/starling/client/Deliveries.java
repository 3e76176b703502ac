package io.starling.client;

import io.starling.client.session.InvocationListener;
import io.starling.client.session.OpenInvocation;
import io.starling.client.session.SessionEnd;
import io.starling.wamp.message.Interrupt;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers events and invocations to their handlers, and reports revocations. Confined to the home
 * loop; the handlers run on the executor.
 */
final class Deliveries {

  private static final Logger LOG = LoggerFactory.getLogger(Deliveries.class);

  private final ClientCore core;
  private final Subscriptions subscriptions;
  private final Registrations registrations;
  private final SessionNews news;
  private final ClientLimits limits;

  Deliveries(
      ClientCore core,
      Subscriptions subscriptions,
      Registrations registrations,
      SessionNews news,
      ClientLimits limits) {
    this.core = core;
    this.subscriptions = subscriptions;
    this.registrations = registrations;
    this.news = news;
    this.limits = limits;
  }

  /** Drops an event that arrives after its subscription has ended. */
  void deliver(Link link, io.starling.wamp.message.Event message) {
    List<Subscription> members = subscriptions.members(message.subscription());
    if (members.isEmpty()) {
      return;
    }
    Map<String, Object> details = message.details().attributes();
    MessageArguments arguments;
    try {
      arguments = MessageArguments.of(message.payload(), link, core.mapper());
    } catch (ProtocolViolation unreadable) { // The publisher's fault, not the router's.
      LOG.atWarn()
          .addKeyValue("uri", members.getFirst().topic())
          .addKeyValue("error", unreadable.text())
          .log("an event cannot be read");
      for (Subscription member : members) {
        news.eventDropped(member, member.countDropped());
        member.missed(new Gap(member, Gap.Cause.UNREADABLE, OptionalLong.of(1)));
        if (member.handler() instanceof MapReplica<?> map) {
          map.unreadable(
              Objects.toString(message.details().topic(), member.topic()), unreadable.text());
        }
      }
      return;
    }
    Map<String, Object> kwargs = arguments.kwargs();
    if (core.config().recovering() && details.containsKey(SubscribeOptions.RETAINED_END)) {
      long omitted = kwargs.get("omitted") instanceof Long count ? count : 0;
      members.forEach(member -> member.retainedEnded(omitted));
      return;
    }
    if (core.config().recovering() && details.containsKey(SubscribeOptions.GAP)) {
      for (Subscription member : members) {
        member.missed(Gap.before(member, details).orElseGet(() -> Gap.ofNotice(member, kwargs)));
        member.advance(details);
      }
      return;
    }
    Uri topic = message.details().topic();
    List<Subscription> slow = List.of();
    for (Subscription member : members) {
      if (!member.needs(message.publication(), message.details())) {
        continue;
      }
      Event event =
          new Event(
              member,
              topic == null ? member.topic() : topic.text(),
              message.publication(),
              message.details(),
              arguments.args(),
              kwargs,
              message.payload().size());
      if (member.offer(event, limits.eventBytesWaiting(), Deliveries::handle)) {
        continue;
      }
      if (member.position().place() != null) {
        slow = Stream.concat(slow.stream(), Stream.of(member)).toList();
      } else {
        news.eventDropped(member, member.countDropped());
        member.overflowed();
      }
    }
    if (slow.isEmpty()) {
      members.forEach(member -> member.advance(details));
    } else {
      pause(message, members, slow);
    }
  }

  /** Stops all members before this event, until a slow one has handled its backlog. */
  private void pause(
      io.starling.wamp.message.Event message, List<Subscription> members, List<Subscription> slow) {
    for (Subscription member : members) {
      Position position = member.position();
      if (position.place() != null && !position.isBehind() && !slow.contains(member)) {
        position.expectRepeat(message.publication());
      }
      position.fallBehind();
    }
    long id = message.subscription();
    slow.getFirst().lane().add(() -> core.execute(() -> catchUp(id)));
  }

  private void catchUp(long id) {
    resubscribe(
        subscriptions.members(id).stream()
            .filter(member -> member.isActive() && member.position().isBehind())
            .toList());
  }

  private void resubscribe(List<Subscription> interrupted) {
    Link link = core.establishedLink();
    if (link != null) {
      List<CompletableFuture<?>> ignored = core.restoration().subscribe(link, interrupted);
      link.flush();
    }
  }

  private static void handle(Event event) {
    Subscription subscription = event.subscription();
    if (!subscription.isActive()) {
      subscription.handler().discarded(event);
      return;
    }
    try {
      subscription.handler().handle(event);
    } catch (Exception e) {
      LOG.atWarn().addKeyValue("uri", event.topic()).setCause(e).log("an event handler failed");
    }
  }

  InvocationListener invoke(
      Link link,
      @Nullable Registration registration,
      OpenInvocation open,
      io.starling.wamp.message.Invocation message) {
    if (registration == null) {
      return refuse(
          link,
          open,
          WampUris.NO_SUCH_REGISTRATION,
          "registration " + message.registration() + " does not belong to this session");
    }
    if (link.session().openInvocations() > limits.invocationsOpen()) {
      return refuse(
          link, open, WampUris.UNAVAILABLE, "too many invocations are waiting for a response");
    }
    MessageArguments arguments;
    try {
      arguments = MessageArguments.of(message.payload(), link, core.mapper());
    } catch (ProtocolViolation unreadable) {
      return refuse(link, open, WampUris.INVALID_ARGUMENT, unreadable.text());
    }
    InvocationRun run = new InvocationRun(core, link, open);
    run.start(
        new Invocation(registration, message.details(), arguments.args(), arguments.kwargs(), run));
    return run;
  }

  private static InvocationListener refuse(Link link, OpenInvocation open, Uri error, String text) {
    link.session().fail(open, error, null, Payload.of(text));
    return new Nobody();
  }

  void subscriptionRevoked(Revocation revocation) {
    List<Subscription> members = subscriptions.revoked(revocation.id());
    if (core.config().recovering() && WampUris.NO_SUCH_HISTORY.text().equals(revocation.reason())) {
      resubscribe(members);
      return;
    }
    for (Subscription subscription : members) {
      OptionalLong ignored = subscriptions.remove(subscription);
      news.subscriptionEnded(subscription, reason(revocation));
    }
  }

  void registrationRevoked(Revocation revocation) {
    Registration registration = registrations.removed(revocation.id());
    if (registration != null) {
      news.registrationEnded(registration, reason(revocation));
    }
  }

  private static String reason(Revocation revocation) {
    return revocation.reason() == null ? "revoked by the router" : revocation.reason();
  }

  /** A no-op listener for refused invocations. */
  private static final class Nobody implements InvocationListener {

    @Override
    public void continued(io.starling.wamp.message.Invocation chunk) {}

    @Override
    public void interrupted(Interrupt interrupt) {}

    @Override
    public void lost(SessionEnd end) {}
  }
}
