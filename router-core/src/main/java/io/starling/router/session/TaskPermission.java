package io.starling.router.session;

import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Principal;
import io.starling.router.port.TaskCall;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Decision;
import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The permission of one attempt of a task that a dynamic authorizer has approved.
 *
 * <p>Threads: belongs to one loop.
 */
final class TaskPermission implements AccessReviews.Review {

  private final LocalRealm realm;
  private final RouterPeer caller;
  private final Uri procedure;
  private final Payload question;
  private final String roleAtStart;
  private final Runnable onRevoked;
  private boolean isReleased;

  TaskPermission(LocalRealm realm, RouterPeer caller, TaskCall call, Runnable onRevoked) {
    this.realm = realm;
    this.caller = caller;
    this.procedure = call.procedure();
    this.question = Objects.requireNonNull(call.question());
    this.roleAtStart = call.caller().authrole();
    this.onRevoked = onRevoked;
  }

  /** Decides on the attempt, and has it reviewed until {@link #release}. */
  void acquire(Consumer<Decision> then) {
    realm.reviews().watch(this);
    Decision known = known();
    if (known == null) {
      realm.authorizer().askAgain(caller.principal(), currentQuestion(), then);
    } else {
      then.accept(known);
    }
  }

  void release() {
    isReleased = true;
    realm.reviews().unwatch(this);
  }

  Principal principal() {
    return caller.principal();
  }

  AccessRequest request() {
    return AccessRequest.of(Action.CALL, procedure);
  }

  @Override
  public @Nullable Decision known() {
    caller.refresh(realm);
    return switch (realm.rules().decide(caller, Action.CALL, procedure)) {
      case ALLOW -> Decision.ALLOWED;
      case DENY -> Decision.REFUSED;
      case ASK -> isReleased ? Decision.REFUSED : null;
    };
  }

  @Override
  public void ask(Consumer<@Nullable Decision> then) {
    realm.authorizer().askAgain(caller.principal(), currentQuestion(), then);
  }

  @Override
  public void apply(Decision decision) {
    if (decision.refusal() != null && !isReleased) {
      onRevoked.run();
    }
  }

  private Payload currentQuestion() {
    String role = caller.principal().authrole();
    return role.equals(roleAtStart) ? question : AccessRequest.withAuthrole(question, role);
  }
}
