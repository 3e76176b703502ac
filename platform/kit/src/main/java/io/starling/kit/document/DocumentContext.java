package io.starling.kit.document;

import io.starling.administration.ApplyPreview;
import io.starling.documents.Findings;
import io.starling.kit.secret.NamedSecrets;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node that documents need.
 *
 * @param store replicates the documents to all nodes
 * @param hasRealm whether a realm exists
 * @param realms gives the realms' prototypes
 * @param data the node's data folder; null if crashes while loading need not be recorded
 * @param whenJoined runs a step at once, or when an empty node has joined its cluster
 */
public record DocumentContext(
    SecretStore store,
    Uri masterRealm,
    Predicate<Uri> hasRealm,
    SecurityDirectory realms,
    NamedSecrets secrets,
    @Nullable Path data,
    Executor whenJoined) {

  /** Creates a context without prototypes or a data folder. */
  public DocumentContext(
      SecretStore store, Uri masterRealm, Predicate<Uri> hasRealm, NamedSecrets secrets) {
    this(store, masterRealm, hasRealm, new SecurityDirectory(), secrets, null, Runnable::run);
  }

  /** Returns the context of a directory's realms. */
  public static DocumentContext of(
      SecretStore store,
      Uri masterRealm,
      SecurityDirectory directory,
      NamedSecrets secrets,
      @Nullable Path data,
      Executor whenJoined) {
    return new DocumentContext(
        store,
        masterRealm,
        uri -> directory.realm(uri) != null,
        directory,
        secrets,
        data,
        whenJoined);
  }

  /** Returns the parser context for a realm's stored document. */
  Reading stored(Uri realm, long memoryMax) {
    return stored(realm, secretsOf(realm), memoryMax);
  }

  /** Like {@link #stored(Uri, long)}, for a document that can use only some secrets. */
  Reading stored(Uri realm, NamedSecrets usable, long memoryMax) {
    return new Reading(
        Reading.Source.STORE, Findings.ofStored(), realm, _ -> true, _ -> true, usable, memoryMax);
  }

  /** Returns this context with the prototypes that realms have in a preview. */
  DocumentContext in(ApplyPreview preview) {
    return new DocumentContext(
        store, masterRealm, hasRealm, preview.directory(), secrets, data, whenJoined);
  }

  boolean isPrototype(Uri uri) {
    Realm realm = realms.realm(uri);
    return realm != null && realm.definition().prototype();
  }

  /** Returns the secrets whose values a realm's administrators may know. */
  NamedSecrets ownSecretsOf(Uri uri) {
    return uri.equals(masterRealm) ? secrets : secrets.usableBy(List.of(uri));
  }

  /** Returns the secrets that a realm's documents can use: its own, and its prototype's. */
  public NamedSecrets secretsOf(Uri uri) {
    if (uri.equals(masterRealm)) {
      return secrets;
    }
    Realm realm = realms.realm(uri);
    Uri prototype = realm == null ? null : realm.definition().prototypeUri();
    return secrets.usableBy(prototype == null ? List.of(uri) : List.of(uri, prototype));
  }
}
