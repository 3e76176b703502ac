package io.starling.connectors.document;

import io.starling.connectors.request.Style;
import io.starling.settings.ByteSize;
import io.starling.settings.DocumentKeys;
import io.starling.settings.Key;
import io.starling.settings.Key.Exposure;
import io.starling.settings.Secret;
import io.starling.settings.binding.Location;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys of a connector. */
@DocumentKeys(sentAsText = "(procedures/)?(headers|query|cookies|path_values)/[^/]+(/value)?")
public record ConnectorKeys(
    @Key(
            pattern = "[a-z0-9][a-z0-9_-]{0,63}",
            expected = "up to 64 lower-case letters, digits, dashes and underscores",
            doc = "Unique in the realm.")
        String name,
    @Key(doc = "The service's URL. Its path and query are part of every request.") Location baseUrl,
    @Key(unset = "none", doc = "See [Logins](#logins).") @Nullable LoginKeys login,
    @Key(unset = "none", doc = "Certificates; see [Logins](#logins).") @Nullable Tls tls,
    @Key(fallback = "{}", as = Styled.class, doc = "Headers of every request.")
        Map<String, Location> headers,
    @Key(
            fallback = "30s",
            min = "10ms",
            max = "1h",
            doc = "Time limit for a request, including its retries.")
        Duration timeout,
    @Key(fallback = "5s", min = "10ms", max = "1h", doc = "Time limit for opening a connection.")
        Duration connectTimeout,
    @Key(fallback = "2", min = "0", max = "10", doc = "Retries of a request without a response.")
        int retries,
    @Key(
            fallback = "100",
            min = "1",
            max = "10000",
            doc = "Maximum number of calls in flight on each node. Further calls are refused.")
        int concurrency,
    @Key(
            fallback = "4MiB",
            min = "1KiB",
            max = "64MiB",
            doc = "Maximum size of a response body, after decompression.")
        ByteSize responseSize,
    @Key(
            fallback = "true",
            doc =
                "`false` opens a [new connection](connectors.md#services-that-respond-twice)"
                    + " for each request.")
        boolean reuseConnections,
    @Key(min = "1", doc = "The list of procedures.") List<Operation> procedures) {

  /** The section {@code tls}. */
  public record Tls(
      @Key(unset = "none", doc = "The authorities to trust, in PEM format.") @Nullable Secret ca,
      @Key(unset = "none", doc = "A client certificate.") @Nullable Secret certificate,
      @Key(unset = "none", doc = "That certificate's key.") @Nullable Secret key) {}

  /** One of the {@code procedures}. */
  public record Operation(
      @Key(doc = "The procedure. Only one connector of a realm can serve it.") String uri,
      @Key(
              fallback = "GET",
              choices = {"GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS", "QUERY"},
              doc = "The HTTP method.")
          String method,
      @Key(fallback = "\"\"", doc = "Appended to `base_url`. `{name}` is a keyword argument.")
          String path,
      @Key(
              fallback = "{}",
              as = Styled.class,
              exposure = Exposure.PRIVATE,
              doc = "Other values for the path's placeholders, by name.")
          Map<String, Location> pathValues,
      @Key(fallback = "{}", as = Styled.class, doc = "Query parameters, by name.")
          Map<String, Location> query,
      @Key(fallback = "{}", as = Styled.class, doc = "Headers, by name.")
          Map<String, Location> headers,
      @Key(fallback = "{}", as = Styled.class, doc = "Cookies, by name.")
          Map<String, Location> cookies,
      @Key(unset = "none", exposure = Exposure.PRIVATE, doc = "The request body.")
          @Nullable Location body,
      @Key(fallback = "application/json", min = "1", verbatim = true, doc = "The body's type.")
          List<String> contentType,
      @Key(fallback = "false", doc = "Sends no body instead of an empty object.")
          boolean bodyOptional,
      @Key(fallback = "{}", as = StyleKeys.class, doc = "`style` and `explode` by form field.")
          Map<String, Location> formStyles,
      @Key(fallback = "{}", as = FileKeys.class, doc = "The files of a multipart form, by field.")
          Map<String, Location> files,
      @Key(unset = "the connector's", min = "10ms", max = "1h", doc = "Time limit for requests.")
          @Nullable Duration timeout,
      @Key(
              unset = "the body",
              doc =
                  "An expression that can use `response.status`, `response.headers` and"
                      + " `response.body`. Header names are in lower case.")
          @Nullable Location result,
      @Key(unset = "none", doc = "Its [description](agents.md#describe-a-procedure).")
          @Nullable Described description,
      @Key(unset = "none", doc = "Set by [`starling webhook`](webhooks.md).")
          @Nullable Webhook webhook,
      Location at) {}

  record Styled(
      @Key(unset = "none", doc = "The value or expression.") @Nullable Location value,
      @Key(unset = "none", doc = "A named secret, in place of all other keys.")
          @Nullable String secret,
      @Key(inline = true) StyleKeys how) {}

  record StyleKeys(
      @Key(unset = "depends on the place", doc = "As in OpenAPI.") @Nullable Style style,
      @Key(unset = "depends on the style", doc = "As in OpenAPI.") @Nullable Boolean explode,
      Location at) {}

  record FileKeys(
      @Key(unset = "none", doc = "The file's name.") @Nullable Object filename,
      @Key(unset = "none", doc = "The file's media type.") @Nullable Object contentType) {}

  /** A procedure's {@code description}. */
  public record Described(
      @Key(unset = "none", doc = "A name for people.") @Nullable String title,
      @Key(unset = "none", doc = "What it does.") @Nullable String description,
      @Key(unset = "derived from the URI", doc = "The name for agents.") @Nullable String name,
      @Key(unset = "`tool`", doc = "What agents see it as.") @Nullable String kind,
      @Key(unset = "none", doc = "A resource's URI.") @Nullable String uri,
      @Key(unset = "none", doc = "A resource's media type.") @Nullable String mediaType,
      @Key(unset = "none", doc = "The arguments' schema.") @Nullable Map<String, Object> arguments,
      @Key(unset = "none", doc = "The result's schema.") @Nullable Map<String, Object> result,
      @Key(unset = "none", doc = "MCP's hints for tools.") @Nullable Map<String, Object> hints,
      @Key(unset = "none", doc = "The positional arguments.") @Nullable Object positional) {}

  /** A procedure's {@code webhook}. */
  public record Webhook(
      @Key(min = "1", max = "4", doc = "The signing keys.") List<WebhookKey> keys) {}

  /** One of a webhook's {@code keys}. */
  public record WebhookKey(
      @Key(unset = "none", doc = "The id of a generated key.") @Nullable String generated,
      @Key(unset = "none", doc = "A named secret with the key.") @Nullable String secret,
      Location at) {}
}
