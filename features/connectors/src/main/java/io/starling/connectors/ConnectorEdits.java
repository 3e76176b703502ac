package io.starling.connectors;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.connectors.document.Connector;
import io.starling.connectors.document.Procedure;
import io.starling.kit.OtherFeatures;
import io.starling.kit.RealmStore;
import io.starling.kit.document.Document;
import io.starling.kit.document.Edit;
import io.starling.router.port.Authorizer;
import io.starling.security.authorization.DirectoryAuthorizer;
import io.starling.security.token.SecretStore;
import io.starling.settings.ByteSize;
import io.starling.wamp.uri.Uri;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Decides whether an edit of connectors is allowed. Thread-safe. */
final class ConnectorEdits {

  private final ConnectorSettings settings;
  private final Uri masterRealm;
  private final Authorizer grants;
  private final SecretStore store;
  private final OtherFeatures features;

  ConnectorEdits(ConnectorSettings settings, RealmStore realms, OtherFeatures features) {
    this.settings = settings;
    this.masterRealm = realms.masterRealm();
    this.grants = new DirectoryAuthorizer(realms.directory());
    this.store = realms.secrets();
    this.features = features;
  }

  /**
   * A connector serves any URI without a grant to register it, and can send the realm's secrets
   * anywhere. A grant on the procedure alone is therefore not enough.
   */
  void requireAdministrator(AdminCall call) {
    Uri realm = call.call().realm();
    if (!realm.equals(masterRealm)
        && !grants.in(realm).isAdministrator(call.call().principal().rights())) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED, "only administrators can manage connectors");
    }
  }

  void prepare(Edit<Connector> edit) {
    AdminCall call = edit.call();
    if (call != null) {
      requireAdministrator(call);
    }
    Connector connector = edit.document().content();
    if (edit.action() == Edit.Action.LOAD) {
      edit.store(edit.document().with(connector.withKeySalt(keySalt(edit))));
    } else if (edit.action() == Edit.Action.DELETE
        && connector.procedures().stream().anyMatch(Procedure::isWebhook)) {
      edit.breaks(
          "this webhook's consumer; use starling webhook remove to delete the connector and the"
              + " consumer together");
    } else if (edit.action() == Edit.Action.DELETE && call != null) {
      for (String caller : features.callersOf(edit.document().realm(), connector.uris())) {
        call.warn(caller + " calls this connector, and needs another callee now");
      }
    }
  }

  /** Each node loads the configuration's files by itself, and all must choose the same salt. */
  private String keySalt(Edit<Connector> edit) {
    Document<Connector> before = edit.before();
    if (before != null) {
      return before.content().keySalt();
    }
    return edit.call() == null
        ? Integer.toString(store.incarnation(edit.document().realm()))
        : UUID.randomUUID().toString();
  }

  /** Checks what involves other connectors: the limits, and that each URI has one connector. */
  void check(List<Edit<Connector>> edits) {
    List<Document<Connector>> all = Edit.result(edits);
    for (Edit<Connector> edit : edits) {
      if (edit.action() == Edit.Action.LOAD) {
        Uri realm = edit.document().realm();
        List<Connector> inRealm =
            all.stream()
                .filter(other -> other.realm().equals(realm))
                .map(Document::content)
                .toList();
        checkUris(edit.document().content(), inRealm);
        checkLimits(edit, inRealm, all.stream().mapToLong(other -> other.content().size()).sum());
      }
    }
  }

  private static void checkUris(Connector loaded, List<Connector> inRealm) {
    Map<Uri, String> owners = new HashMap<>();
    inRealm.stream()
        .filter(other -> !other.name().equals(loaded.name()))
        .forEach(
            other ->
                other.procedures().forEach(procedure -> owners.put(procedure.uri(), other.name())));
    for (Procedure procedure : loaded.procedures()) {
      if (owners.containsKey(procedure.uri())) {
        throw new IllegalArgumentException(
            "connector " + owners.get(procedure.uri()) + " already serves " + procedure.uri());
      }
    }
  }

  /** An edit that needs no more than before is allowed even if a limit has been lowered. */
  private void checkLimits(Edit<Connector> edit, List<Connector> inRealm, long nodeBytes) {
    Document<Connector> before = edit.before();
    if (before == null && inRealm.size() > settings.perRealm()) {
      throw new IllegalArgumentException(
          "connectors.per-realm allows at most " + settings.perRealm() + " connectors");
    }
    boolean grows = before == null || edit.document().content().size() > before.content().size();
    long realmBytes = inRealm.stream().mapToLong(Connector::size).sum();
    if (grows && (realmBytes > settings.realmBytes() || nodeBytes > settings.nodeBytes())) {
      throw new IllegalArgumentException(
          "the connectors need more memory than connectors.size-per-realm allows ("
              + new ByteSize(settings.realmBytes() >> 10 << 10)
              + "); import fewer operations, or raise the limit");
    }
  }
}
