package io.starling.kit;

import io.starling.kit.document.DocumentContext;
import io.starling.kit.report.Losses;
import io.starling.security.authentication.MasterAccess;
import io.starling.security.directory.Changes;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;

/**
 * The realms, and what features keep with them in the replicated store.
 *
 * @param masterRealm the realm whose administrators administer all realms
 * @param masterAccess refuses changes that would lock those administrators out
 * @param changes edits the directory, and stores the result
 * @param secrets keeps a feature's own entries
 * @param losses counts the messages that features lose
 */
public record RealmStore(
    Uri masterRealm,
    MasterAccess masterAccess,
    SecurityDirectory directory,
    Changes changes,
    SecretStore secrets,
    DocumentContext documents,
    Losses losses) {}
