package io.starling.events.consumer.definition;

import io.starling.documents.json.Json;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.FullName;
import io.starling.kit.report.Subject;
import io.starling.kit.report.WebhookName;
import io.starling.router.history.api.Place;
import io.starling.router.history.api.Start;
import io.starling.security.directory.Realm;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.message.Authrole;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A consumer as it is stored on all nodes.
 *
 * @param document its settings
 * @param creator whose permissions it has
 * @param role the groups with which the creator acts, separated by commas, or {@link #ALL_ROLES}
 * @param protection whether others need an exact grant to call its procedure
 * @param made changes with each seek; progress that was saved under another number is ignored
 * @param position what the document's {@code start} meant when it was set; null if not resolved
 * @param pause whether it waits to be resumed
 * @param lettersStart the end of the dead-letter topic when the consumer got that topic; earlier
 *     dead letters with its name belong to a deleted consumer, or were abandoned
 */
public record Definition(
    Uri realm,
    ConsumerDocument document,
    Creator creator,
    String role,
    Protection protection,
    long made,
    @Nullable Place position,
    Pause pause,
    Place lettersStart) {

  public static final String KIND = "consumer";
  public static final String ALL_ROLES = "all";

  private static final long MADE_BY_FILE = 1;

  /**
   * A consumer's creator.
   *
   * @param kind decides whether grants are checked
   * @param name the user's name
   */
  public record Creator(Kind kind, String name) {

    public enum Kind {
      /** A user of the realm. */
      USER,
      /** An administrator of all realms, whose consumers need no grants. */
      ADMINISTRATOR,
      /** A deleted user. A new user of the same name inherits nothing. */
      REMOVED
    }
  }

  /** Whether a consumer protects its procedure against forged events. */
  public enum Protection {
    NONE,
    /** It does, but other creators' consumers can protect the procedure against it. */
    CLAIMED,
    /** It does, and an administrator has chosen its user, so no other consumer stops it. */
    ASSIGNED
  }

  /** Who has paused a consumer. */
  public enum Pause {
    NONE,
    BY_OPERATOR,
    BY_WORKER
  }

  /** Returns a consumer as a file declares it. It needs no grants, like an administrator's. */
  public static Definition declared(Uri realm, ConsumerDocument document) {
    Creator file = new Creator(Creator.Kind.ADMINISTRATOR, "configuration");
    return new Definition(
        realm, document, file, ALL_ROLES, Protection.NONE, 0, null, Pause.NONE, Place.START);
  }

  /** Returns whether the consumer has, or had, the permissions of one of the realm's users. */
  public boolean runsAsUser() {
    return creator.kind() != Creator.Kind.ADMINISTRATOR;
  }

  /** Returns the groups that the consumer is limited to; empty if it has all of its creator's. */
  public Set<String> roleLimit(@Nullable Realm present) {
    if (role.equals(ALL_ROLES)) {
      return Set.of();
    }
    return present != null && present.effectiveGroup(role) != null
        ? Set.of(role)
        : Set.copyOf(Authrole.split(role));
  }

  public FullName id() {
    return new FullName(realm, name());
  }

  public String name() {
    return document.name();
  }

  /** Returns the webhook whose events the consumer delivers, or null. */
  public @Nullable WebhookName webhook() {
    WebhookName webhook = WebhookName.ofDocument(name());
    return webhook != null && webhook.procedure().equals(document.procedure().text())
        ? webhook
        : null;
  }

  /** Returns what messages call it, such as {@code consumer billing} or {@code webhook orders}. */
  public String label() {
    WebhookName webhook = webhook();
    return webhook == null ? KIND + " " + name() : webhook.toString();
  }

  /** Returns a command for it, such as {@code starling consumer resume shop billing}. */
  public String command(String verb) {
    WebhookName webhook = webhook();
    return webhook == null
        ? String.join(" ", "starling consumer", verb, realm.text(), name())
        : String.join(" ", "starling webhook", verb, realm.text(), webhook.text());
  }

  /** Returns the consumer as a subject of losses and statuses. */
  public Subject subject() {
    return new Subject(realm, KIND, name());
  }

  /** Returns where the consumer starts if it has saved no progress yet. */
  public Start start() {
    return position == null ? document.firstEvent() : new Start.After(position);
  }

  /** Returns the progress before any event is processed; null if the start is not resolved. */
  public @Nullable Acknowledged initialProgress() {
    Place place = start() instanceof Start.Earliest ? Place.START : position;
    return place == null ? null : Acknowledged.upTo(place);
  }

  public boolean protects() {
    return protection != Protection.NONE;
  }

  public boolean isAssigned() {
    return protection == Protection.ASSIGNED;
  }

  public boolean isPaused() {
    return pause != Pause.NONE;
  }

  public Definition withPaused(boolean paused) {
    return paused == isPaused() ? this : withPause(paused ? Pause.BY_OPERATOR : Pause.NONE);
  }

  public Definition withPause(Pause paused) {
    return new Definition(
        realm, document, creator, role, protection, made, position, paused, lettersStart);
  }

  public Definition withDocument(ConsumerDocument other) {
    return new Definition(
        realm, other, creator, role, protection, made, position, pause, lettersStart);
  }

  public Definition withCreator(Creator other, String otherRole) {
    Protection kept = isAssigned() && !other.equals(creator) ? Protection.CLAIMED : protection;
    return new Definition(
        realm, document, other, otherRole, kept, made, position, pause, lettersStart);
  }

  public Definition withProtection(Protection other) {
    return new Definition(
        realm, document, creator, role, other, made, position, pause, lettersStart);
  }

  public Definition withLettersStart(Place other) {
    return new Definition(realm, document, creator, role, protection, made, position, pause, other);
  }

  /** Returns a new consumer from a file. Its progress is valid for every node's copy of it. */
  public Definition declaredAt(@Nullable Place first) {
    return new Definition(
        realm, document, creator, role, protection, MADE_BY_FILE, first, pause, lettersStart);
  }

  /** Returns the consumer at a new position, without its earlier progress. */
  public Definition restartedAt(@Nullable Place other) {
    long otherMade = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    return new Definition(
        realm, document, creator, role, protection, otherMade, other, pause, lettersStart);
  }

  /** Returns a copy whose creator is marked as removed. */
  public Definition withoutCreator() {
    return withCreator(new Creator(Creator.Kind.REMOVED, creator.name()), role);
  }

  /** The position is stored as the document's {@code start}. */
  public Entry entry() {
    Map<String, @Nullable Object> written = document.write();
    Map<String, @Nullable Object> form = new LinkedHashMap<>();
    if (position != null) {
      written.put("start", position.text());
      form.put("requested_start", document.start());
    }
    form.put("document", written);
    form.put("creator", creator.name());
    form.put("creator_kind", creator.kind().name());
    form.put("creator_role", role);
    form.put("protects", protects());
    if (isAssigned()) {
      form.put("assigned", true);
    }
    form.put("made", made);
    form.put("paused", isPaused());
    form.put("paused_by_worker", pause == Pause.BY_WORKER);
    if (!lettersStart.equals(Place.START)) {
      form.put("letters_start", lettersStart.text());
    }
    return new Entry(realm, KIND, name(), Json.write(form), null);
  }

  /**
   * Parses the value of an {@link #entry}.
   *
   * @throws IllegalArgumentException when this version does not understand it
   */
  public static Definition read(Uri realm, String value) {
    Map<?, ?> kept = (Map<?, ?>) Objects.requireNonNull(Json.read(value));
    Map<String, Object> document = new HashMap<>();
    ((Map<?, ?>) Objects.requireNonNull(kept.get("document")))
        .forEach((key, setting) -> document.put(String.valueOf(key), setting));
    document.values().removeIf(Objects::isNull);
    Place position =
        kept.get("requested_start") instanceof String requested
            ? Place.of(String.valueOf(document.put("start", requested)))
            : null;
    return new Definition(
        realm,
        ConsumerDocument.read(document),
        new Creator(
            Creator.Kind.valueOf(String.valueOf(kept.get("creator_kind"))),
            String.valueOf(kept.get("creator"))),
        kept.get("creator_role") instanceof String role ? role : ALL_ROLES,
        readProtection(kept),
        (Long) Objects.requireNonNull(kept.get("made")),
        position,
        readPause(kept),
        kept.get("letters_start") instanceof String text
            ? Objects.requireNonNullElse(Place.of(text), Place.START)
            : Place.START);
  }

  private static Protection readProtection(Map<?, ?> kept) {
    if (Boolean.FALSE.equals(kept.get("protects"))) {
      return Protection.NONE;
    }
    return Boolean.TRUE.equals(kept.get("assigned")) ? Protection.ASSIGNED : Protection.CLAIMED;
  }

  private static Pause readPause(Map<?, ?> kept) {
    if (!Boolean.TRUE.equals(kept.get("paused"))) {
      return Pause.NONE;
    }
    return Boolean.TRUE.equals(kept.get("paused_by_worker")) ? Pause.BY_WORKER : Pause.BY_OPERATOR;
  }
}
