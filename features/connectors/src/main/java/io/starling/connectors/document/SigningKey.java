package io.starling.connectors.document;

import io.starling.kit.document.Document;
import io.starling.kit.http.WebhookSignature;
import io.starling.security.authentication.LoginSecret;
import io.starling.settings.Secret;
import io.starling.wamp.uri.Uri;

/** A key that signs webhooks. Neither form puts the key into the document. */
public sealed interface SigningKey {

  /** Returns the key's bytes. */
  byte[] bytes(LoginSecret clusterSecret, Document<Connector> connector, Uri procedure);

  /** A key that the node's configuration defines, in the form {@code whsec_BASE64}. */
  record Named(Secret secret) implements SigningKey {
    @Override
    public byte[] bytes(LoginSecret clusterSecret, Document<Connector> connector, Uri procedure) {
      return WebhookSignature.parseKey(secret.reveal());
    }
  }

  /**
   * A key that is derived from the cluster's own secret. The same id gives another key in another
   * realm, connector or procedure, so the id need not be secret.
   */
  record Generated(String id) implements SigningKey {
    @Override
    public byte[] bytes(LoginSecret clusterSecret, Document<Connector> connector, Uri procedure) {
      return clusterSecret.hmac(
          String.join(
              " ",
              "webhook",
              connector.realm().text(),
              procedure.text(),
              connector.content().keySalt(),
              id));
    }
  }
}
