package io.starling.administration;

import io.starling.router.port.Origin;
import io.starling.router.port.Principal;
import io.starling.router.port.ServiceCall;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A call of an administrative procedure that changes something, when it has been carried out or
 * refused, or any call that its procedure has denied: what is published and kept on record.
 *
 * @param call who called, from where, and the procedure as it was called
 * @param procedure the procedure's name, without the prefix
 * @param realm the realm that it was about; when it was refused before that was clear, the caller's
 * @param object the name of what it was about; empty if that is the whole realm, or is not known
 * @param arguments by their names, without secrets; empty if the call was refused
 * @param before the object before the call, without secrets; null when it was not there
 * @param after the object after the call; null when it is not there
 * @param topic the topic on which the change is told, without the prefix; null when nothing changed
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

  /** Is told of acts, on the thread that carries them out, before they are answered. */
  @FunctionalInterface
  public interface Witness {

    /** Nobody. */
    Witness NONE = act -> true;

    /** Several: each is told, also when one before it cannot keep the act. */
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

    /** Returns whether nothing may be changed now, because it could not be kept on record. */
    default boolean refuses() {
      return false;
    }

    /**
     * Tells of an act.
     *
     * @return whether the caller may take it for done; if not, they are told that it is not on
     *     record
     */
    boolean saw(AdminAct act);

    /** Reports a call that the router has denied. Runs on an event loop, so it must not block. */
    default void sawDenial(Caller caller, Uri procedure) {}
  }
}
