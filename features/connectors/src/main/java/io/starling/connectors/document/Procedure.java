package io.starling.connectors.document;

import io.starling.connectors.request.RequestTemplate;
import io.starling.documents.expression.Expression;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One procedure of a connector.
 *
 * @param timeout of a request, including its retries
 * @param result an expression over the response; null for its decoded body
 * @param description what clients and agents discover; null if the procedure is not described
 * @param signingKeys a webhook's keys; empty for any other procedure
 */
public record Procedure(
    Uri uri,
    RequestTemplate request,
    Duration timeout,
    Signature signature,
    @Nullable Expression result,
    @Nullable Map<String, Object> description,
    List<SigningKey> signingKeys) {

  /** Returns whether the procedure delivers a consumer's events as a webhook. */
  public boolean isWebhook() {
    return !signingKeys.isEmpty();
  }
}
