package io.starling.kit.document;

import io.starling.documents.Findings;
import io.starling.kit.secret.NamedSecrets;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.function.Predicate;

/**
 * The parts of a node that documents need.
 *
 * @param store replicates the documents to all nodes
 * @param hasRealm whether a realm exists
 */
public record DocumentContext(
    SecretStore store, Uri masterRealm, Predicate<Uri> hasRealm, NamedSecrets secrets) {

  /** Returns the reading of a realm's stored document. */
  Reading stored(Uri realm) {
    return new Reading(
        Reading.Source.STORE, Findings.ofStored(), realm, _ -> true, _ -> true, secretsOf(realm));
  }

  /** Returns the secrets that a realm's documents can use. */
  NamedSecrets secretsOf(Uri realm) {
    return realm.equals(masterRealm) ? secrets : secrets.usableBy(realm);
  }
}
