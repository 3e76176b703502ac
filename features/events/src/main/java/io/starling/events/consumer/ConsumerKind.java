package io.starling.events.consumer;

import io.starling.events.consumer.definition.ConsumerDocument;
import io.starling.events.consumer.definition.Definition;
import io.starling.events.consumer.definition.Definition.Creator;
import io.starling.events.consumer.definition.Definition.Protection;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.Reading;
import io.starling.settings.DocumentKeys;
import io.starling.settings.Key;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Declares consumers as documents. {@link ConsumerEdits} completes each parsed definition. */
@Key(
    name = "consumers",
    fallback = "[]",
    doc = "[Durable consumers](consumers.md) to load at each start.")
final class ConsumerKind implements DocumentKind<Definition> {

  /** An exported consumer names its user, so that it gains no permissions when it is applied. */
  static final String RUN_AS = "run_as";

  static final String RUN_AS_ROLE = "run_as_role";

  /** Says that the user was deleted, so that another user of the same name gets no consumer. */
  static final String RUN_AS_DELETED = "run_as_deleted";

  static final String PROTECTION = "protection";

  /** The protection of a consumer whose user no administrator has chosen. */
  enum OwnProtection {
    NONE,
    CLAIMED
  }

  @DocumentKeys(digits = true)
  record Keys(
      @Key(inline = true, doc = "The settings.") ConsumerDocument document,
      @Key(unset = "its creator", doc = "The user whose permissions the consumer has.")
          @Nullable String runAs,
      @Key(fallback = "all", doc = "The groups with which that user acts, separated by commas.")
          String runAsRole,
      @Key(fallback = "false", doc = "An export sets this if that user was deleted.")
          boolean runAsDeleted,
      @Key(
              unset = "an administrator has chosen that user",
              doc = "An export sets this, so that a new consumer gets the protection that it had.")
          @Nullable OwnProtection protection) {}

  @Override
  public String name() {
    return Definition.KIND;
  }

  @Override
  public Scope scope() {
    return Scope.REALM;
  }

  @Override
  public Class<Keys> declaration() {
    return Keys.class;
  }

  @Override
  public @Nullable Definition parse(Map<String, @Nullable Object> fields, Reading reading) {
    Map<String, Object> given = ConsumerDocument.given(fields);
    // An empty user or role must not become the default, which has more permissions.
    Stream.of(RUN_AS, RUN_AS_ROLE)
        .filter(key -> "".equals(fields.get(key)))
        .forEach(key -> given.put(key, ""));
    Location at = reading.locate(given);
    Keys keys = at.tryBind(Keys.class);
    if (keys == null) {
      return null;
    }
    String user = keys.runAs();
    boolean isDeleted = keys.runAsDeleted();
    if (user == null && (at.has(RUN_AS_ROLE) || isDeleted)) {
      at.error(isDeleted ? RUN_AS_DELETED : RUN_AS_ROLE, "needs " + RUN_AS);
    }
    ConsumerDocument document = keys.document();
    document.check(at);
    String mistake = document.mistake();
    if (mistake != null) {
      String[] keyAndText = mistake.split(": ", 2);
      at.error(keyAndText[0], keyAndText[1]);
    }
    Definition declared = Definition.declared(reading.realm(), document);
    if (user == null) {
      return declared;
    }
    Creator creator = new Creator(isDeleted ? Creator.Kind.REMOVED : Creator.Kind.USER, user);
    return declared
        .withCreator(creator, keys.runAsRole())
        .withProtection(
            switch (keys.protection()) {
              case null -> Protection.ASSIGNED;
              case NONE -> Protection.NONE;
              case CLAIMED -> Protection.CLAIMED;
            });
  }

  @Override
  public String id(Definition content) {
    return content.name();
  }

  @Override
  public Map<String, @Nullable Object> write(Definition content) {
    Map<String, @Nullable Object> fields = content.document().write();
    if (content.runsAsUser()) {
      fields.put(RUN_AS, content.creator().name());
    }
    if (content.runsAsUser() && !content.role().equals(Definition.ALL_ROLES)) {
      fields.put(RUN_AS_ROLE, content.role());
    }
    if (content.creator().kind() == Creator.Kind.REMOVED) {
      fields.put(RUN_AS_DELETED, true);
    }
    if (content.runsAsUser() && !content.isAssigned()) {
      fields.put(PROTECTION, content.protects() ? "claimed" : "none");
    }
    return fields;
  }

  @Override
  public List<String> examples() {
    return List.of(
        """
        name: billing
        topic: com.shop.orders
        procedure: com.billing.on_order
        backoff: [1s, 1m, 1h]
        """);
  }

  @Override
  public List<String> columns() {
    return List.of("name", "topic", "procedure");
  }

  @Override
  public Set<Uri> calledProcedures(Definition content) {
    return Set.of(content.document().procedure());
  }

  @Override
  public Set<String> statusKeys() {
    return ConsumerView.KEYS;
  }

  @Override
  public String encode(Document<Definition> document) {
    return document.content().withPaused(document.isPaused()).entry().value();
  }

  @Override
  public Document<Definition> decode(String id, String value, Reading reading) {
    Definition definition = Definition.read(reading.realm(), value);
    return new Document<>(reading.realm(), id, definition, definition.isPaused());
  }
}
