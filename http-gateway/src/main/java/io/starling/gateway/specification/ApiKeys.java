package io.starling.gateway.specification;

import static io.starling.settings.Severity.WARNING;

import io.starling.documents.expression.Expression;
import io.starling.gateway.endpoint.SecurityKeys;
import io.starling.settings.DocumentKeys;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.Key;
import io.starling.settings.Key.Exposure;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The keys of an API specification, in Bondy's format. */
@DocumentKeys(
    sentAsText = "(.*/)?(action|on_result|on_error|defaults)/headers/[^/]+",
    unknown = Unknown.WARNING,
    variables = true,
    ignored = {"meta", "ts", "description", "info", Specification.REFUSED})
public record ApiKeys(
    @Key(perRealm = true, unset = "`name`", doc = "Unique in the realm.") @Nullable String id,
    @Key(unset = "`realm_uri`", doc = "A name for people.") @Nullable String name,
    @Key(
            unset = "the realm that it is defined in",
            doc = "The realm whose procedures the API calls.")
        @Nullable String realmUri,
    @Key(perRealm = true, fallback = "_", doc = "The host name, or `_` for all.") String host,
    @Key(
            fallback = "false",
            doc =
                "Keeps an API without `host` off the hosts of other realms. The node sets it when a"
                    + " tenant loads such an API.")
        boolean confined,
    @Key(unset = "none", doc = "`bondy` uses Bondy's status codes.") @Nullable String compatibility,
    @Key(inline = true) Definitions definitions,
    @Key(fallback = "{}", needsValue = true) Map<String, Object> security,
    @Key(as = Version.class, misspelt = Severity.UNUSABLE, doc = "The versions, by name.")
        Map<String, Location> versions) {

  /** {@link Level} reads these before anything else can be compiled. */
  record Definitions(
      @Key(fallback = "{}", misspelt = WARNING, doc = "Values that expressions can name.")
          Map<String, Object> variables,
      @Key(unset = "none", as = DefaultKeys.class, misspelt = WARNING, doc = "Defaults.")
          @Nullable Location defaults,
      @Key(fallback = "{}", misspelt = WARNING, doc = "HTTP statuses, by error URI.")
          Map<String, Object> statusCodes) {}

  @DocumentKeys(unknown = Unknown.ALLOWED)
  record DefaultKeys(
      @Key(inline = true) Access access,
      @Key(unset = "none", needsValue = true, as = SecurityKeys.Any.class, doc = "The login.")
          @Nullable Location security,
      @Key(unset = "none", doc = "The headers of responses.") @Nullable Object headers,
      @Key(inline = true) Timeouts timeouts,
      @Key(inline = true) BodyLimit limit) {}

  record Access(
      @Key(
              unset = "both",
              needsValue = true,
              choices = {"http", "https"},
              doc = "URL schemes.")
          @Nullable List<String> schemes,
      @Key(unset = "JSON and MessagePack", doc = "Request types.") @Nullable List<String> accepts,
      @Key(unset = "JSON and MessagePack", doc = "Response types.")
          @Nullable List<String> provides) {}

  record Timeouts(
      @Key(unset = "`1m`", as = Duration.class, millis = true, doc = "Time limit for the action.")
          @Nullable Expression timeout,
      @Key(
              unset = "`8s`",
              as = Duration.class,
              millis = true,
              onlyFor = "forward",
              doc = "Time limit for connecting.")
          @Nullable Expression connectTimeout,
      @Key(
              unset = "0",
              onlyFor = {"wamp_call", "forward"},
              doc = "The number of retries.")
          @Nullable Expression retries) {}

  record BodyLimit(
      @Key(unset = "25000000", as = Long.class, bytes = true, doc = "The largest request body.")
          @Nullable Expression bodyMaxBytes) {}

  @DocumentKeys(
      unknown = Unknown.WARNING,
      ignored = {"is_deprecated", "pool_size", "info"})
  record Version(
      @Key(perRealm = true, doc = "The start of all its paths.") String basePath,
      @Key(fallback = "true", needsValue = true, doc = "Whether it is served.") boolean isActive,
      @Key(fallback = "[en]", doc = "The languages that it offers.") List<String> languages,
      @Key(inline = true) Definitions definitions,
      @Key(fallback = "{}", needsValue = true) Map<String, Object> security,
      @Key(as = PathKeys.class, misspelt = WARNING, doc = "The paths, such as `/items/:id`.")
          Map<String, Location> paths) {}

  @DocumentKeys(
      unknown = Unknown.WARNING,
      ignored = {"is_collection", "summary", "description", "info"})
  record PathKeys(
      @Key(inline = true) Access access,
      @Key(unset = "none", needsValue = true, as = SecurityKeys.Any.class, doc = "The login.")
          @Nullable Location security,
      @Key(inline = true) Definitions definitions,
      @Key(unset = "none", needsValue = true, doc = "Serves GET.") @Nullable Method get,
      @Key(unset = "none", needsValue = true, doc = "Serves PUT.") @Nullable Method put,
      @Key(unset = "none", needsValue = true, doc = "Serves POST.") @Nullable Method post,
      @Key(unset = "none", needsValue = true, doc = "Serves PATCH.") @Nullable Method patch,
      @Key(unset = "none", needsValue = true, doc = "Serves DELETE.") @Nullable Method delete,
      @Key(unset = "none", needsValue = true, doc = "Serves HEAD.") @Nullable Method head,
      @Key(unset = "none", needsValue = true, doc = "Serves OPTIONS.") @Nullable Method options) {

    List<Method> methods() {
      return Stream.of(get, put, post, patch, delete, head, options)
          .filter(Objects::nonNull)
          .toList();
    }
  }

  @DocumentKeys(
      unknown = Unknown.WARNING,
      ignored = {"info", "body_read_bytes", "body_read_seconds", "description", "summary"})
  record Method(
      @Key(unset = "none", needsValue = true, as = ActionKeys.class, doc = "What a request does.")
          @Nullable Location action,
      @Key(doc = "The responses.") Response response,
      @Key(inline = true) BodyLimit limit,
      @Key(fallback = "{}", needsValue = true) Map<String, Object> security,
      Location at) {}

  private static final String CALL = "wamp_call";
  private static final String TASK = "wamp_task";
  private static final String PUBLISH = "wamp_publish";

  @DocumentKeys(
      unknown = Unknown.WARNING,
      ignored = {"retries", "retry_timeout", "connect_timeout", "description"})
  record ActionKeys(
      @Key(
              choices = {CALL, TASK, PUBLISH, "static", "forward"},
              doc = "The kind of action.")
          String type,
      @Key(inline = true) Timeouts timeouts,
      @Key(
              onlyFor = {CALL, TASK},
              doc = "The procedure.")
          Expression procedure,
      @Key(
              unset = "the header `Idempotency-Key`",
              onlyFor = TASK,
              doc = "The task's idempotency key.")
          @Nullable Expression key,
      @Key(
              unset = "none",
              as = Duration.class,
              millis = true,
              onlyFor = TASK,
              doc = "The delay before the task runs.")
          @Nullable Expression delay,
      @Key(onlyFor = PUBLISH, doc = "The topic.") Expression topic,
      @Key(
              unset = "none",
              onlyFor = {CALL, PUBLISH},
              doc = "WAMP options.")
          @Nullable Expression options,
      @Key(
              unset = "none",
              onlyFor = {CALL, TASK, PUBLISH},
              doc = "The arguments.")
          @Nullable Expression args,
      @Key(
              unset = "none",
              onlyFor = {CALL, TASK, PUBLISH},
              doc = "The keyword arguments.")
          @Nullable Expression kwargs,
      @Key(
              unset = "none",
              onlyFor = {CALL, PUBLISH})
          @Nullable Expression arguments,
      @Key(
              unset = "none",
              onlyFor = {CALL, PUBLISH})
          @Nullable Expression argumentsKw,
      @Key(
              unset = "none",
              onlyFor = {"static", "forward"},
              doc = "The headers.")
          @Nullable Expression headers,
      @Key(
              unset = "none",
              onlyFor = {"static", "forward"},
              doc = "The body.")
          @Nullable Expression body,
      @Key(onlyFor = "forward", doc = "The service's URL.") String host,
      @Key(unset = "the request's", onlyFor = "forward", doc = "The method.")
          @Nullable Expression httpMethod,
      @Key(unset = "the request's", onlyFor = "forward", doc = "The path.")
          @Nullable Expression path,
      @Key(
              unset = "the request's",
              onlyFor = "forward",
              exposure = Exposure.PRIVATE,
              doc = "The query.")
          @Nullable Expression queryString,
      @Key(
              fallback = "\"\"",
              onlyFor = "forward",
              choices = {"pass", "drop", ""},
              doc =
                  "Whether the service gets the client's login. By default, it gets no password or"
                      + " ticket that the gateway has checked, and no login if `headers` is set.")
          String credentials,
      @Key(
              fallback = "\"\"",
              onlyFor = "forward",
              choices = {"pass", "drop", ""},
              doc =
                  "Whether cookies pass. By default, they do unless `credentials` is `drop`. With"
                      + " `headers`, the service gets them only if this is `pass`.")
          String cookies,
      @Key(
              fallback = "gateway",
              onlyFor = "forward",
              choices = {"gateway", "service"},
              doc = "Who answers CORS preflights, and decides which pages can read responses.")
          String cors,
      Location at) {}

  record Response(
      @Key(doc = "The response after a success.") ReplyKeys onResult,
      @Key(unset = "the error", doc = "The response after an error.")
          @Nullable ReplyKeys onError) {}

  record ReplyKeys(
      @Key(unset = "automatic", doc = "The HTTP status.") @Nullable Expression statusCode,
      @Key(unset = "`defaults.headers`", doc = "The headers.") @Nullable Expression headers,
      @Key(unset = "none", doc = "The body.") @Nullable Expression body,
      @Key(unset = "none", doc = "The header `Location`.") @Nullable Expression uri,
      Location at) {}
}
