package io.starling.administration.bootstrap;

import io.starling.router.port.RealmSettings;
import io.starling.security.document.PasswordMaker;
import io.starling.security.document.RealmDocuments;
import io.starling.security.document.SecretPasswords;
import io.starling.security.durable.DurableDirectory;
import io.starling.security.model.RealmContent;
import io.starling.security.password.Passwords;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The realms that a node's configuration declares, and the master realm, which always exists.
 *
 * <p>Threads: {@link #routing} is safe for all. Only one thread at a time may call {@code announce}
 * or {@code lay}.
 */
public final class DeclaredRealms {
  private static final Logger LOG = LoggerFactory.getLogger(DeclaredRealms.class);

  private final Uri master;
  private volatile Map<Uri, RealmSettings> routing = Map.of();
  private volatile List<String> observable = List.of();

  /** Emptied once they are applied, because they can be large. */
  private List<RealmDocuments.Document> waiting = List.of();

  /**
   * Starts without declared realms.
   *
   * @param master the realm whose administrators administer all realms
   */
  public DeclaredRealms(Uri master) {
    this.master = master;
  }

  /** Makes these realms' routing settings available; {@link #lay} adds them to the directory. */
  public void announce(List<RealmDocuments.Document> documents) {
    waiting = documents;
    routing =
        documents.stream()
            .map(RealmDocuments.Document::routing)
            .collect(Collectors.toUnmodifiableMap(RealmSettings::uri, Function.identity()));
  }

  /**
   * Lets the built-in master realm's observers call more procedures, from the next {@link #lay}.
   */
  public void letObserversCall(List<String> procedures) {
    observable = List.copyOf(procedures);
  }

  /** Returns the routing settings that the configuration declares for a realm. */
  public RealmSettings routing(Uri uri) {
    RealmSettings found = routing.get(uri);
    return found == null ? RealmSettings.lenient(uri) : found;
  }

  /**
   * Applies the announced realms over the stored ones.
   *
   * @param secrets see {@link SecretPasswords}
   */
  public void lay(DurableDirectory durable, Passwords passwords, UnaryOperator<String> secrets) {
    PasswordMaker maker = new SecretPasswords(durable.passwords(passwords), secrets);
    List<RealmContent> realms = new ArrayList<>(RealmDocuments.read(waiting, maker).realms());
    waiting = List.of();
    if (realms.stream().noneMatch(realm -> realm.definition().uri().equals(master))) {
      realms.addFirst(
          MasterRealm.content(
              master, !durable.isUndeclared(master, MasterRealm.OBSERVERS), observable));
    }
    durable
        .declare(realms)
        .forEach(
            realm ->
                LOG.atWarn()
                    .addKeyValue("realm", realm)
                    .log(
                        "a realm is no longer defined in any configuration file; the realm is kept"
                            + " until you delete it"));
  }
}
