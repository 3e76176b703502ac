package io.starling.administration;

import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.router.port.ServiceCall;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An administrative call to publish and audit: a completed or refused call of an audited procedure,
 * or any call that its procedure has denied.
 *
 * @param call the caller, their origin, and the URI that they called
 * @param procedure the procedure's name, without the prefix
 * @param realm the target realm; the caller's realm if the call was refused before that was known
 * @param object the target object's name; empty if it is the whole realm, or unknown
 * @param arguments by name, without secrets; empty if the call was refused
 * @param before the object before the call, without secrets; null if it did not exist
 * @param after the object after the call; null if it does not exist
 * @param topic the topic of the change event, without the prefix; null if nothing changed
 * @param error why the call was refused, or why its action has failed; otherwise null
 */
public record AdminAct(
    ServiceCall call,
    String procedure,
    Uri realm,
    String object,
    Map<String, Object> arguments,
    @Nullable Map<String, ? extends @Nullable Object> before,
    @Nullable Map<String, ? extends @Nullable Object> after,
    @Nullable String topic,
    @Nullable String error) {

  /** The session that has made a call. */
  public record Caller(Uri realm, Principal principal, long session, Origin origin) {}

  /** Observes acts on the thread that runs them, before the caller gets the response. */
  @FunctionalInterface
  public interface Witness {

    /** Ignores all acts. */
    Witness NONE = act -> true;

    /** Combines witnesses. Each sees every act, even if an earlier one failed to record it. */
    static Witness all(List<Witness> witnesses) {
      return new Witness() {
        @Override
        public boolean refuses() {
          return witnesses.stream().anyMatch(Witness::refuses);
        }

        @Override
        public boolean saw(AdminAct act) {
          boolean isKept = true;
          for (Witness witness : witnesses) {
            isKept &= witness.saw(act);
          }
          return isKept;
        }

        @Override
        public void sawDenial(Caller caller, Uri procedure) {
          witnesses.forEach(witness -> witness.sawDenial(caller, procedure));
        }
      };
    }

    /** Returns whether changes must be refused now, because they could not be recorded. */
    default boolean refuses() {
      return false;
    }

    /**
     * Reports an act.
     *
     * @return false if the caller must get an error because the act was not recorded
     */
    boolean saw(AdminAct act);

    /** Reports a call that the router has denied. Runs on an event loop, so it must not block. */
    default void sawDenial(Caller caller, Uri procedure) {}
  }
}
