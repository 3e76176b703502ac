package io.starling.connectors.document;

import io.netty.handler.codec.http.HttpMethod;
import io.starling.connectors.document.ConnectorKeys.Operation;
import io.starling.connectors.document.ConnectorKeys.StyleKeys;
import io.starling.connectors.document.ConnectorKeys.Styled;
import io.starling.connectors.document.ConnectorKeys.WebhookKey;
import io.starling.connectors.request.BodyTemplate;
import io.starling.connectors.request.BodyTemplate.FieldStyle;
import io.starling.connectors.request.BodyTemplate.FilePart;
import io.starling.connectors.request.Parameter;
import io.starling.connectors.request.RequestTemplate;
import io.starling.connectors.request.Style;
import io.starling.documents.DocumentBinder;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ValueText;
import io.starling.kit.files.MediaTypes;
import io.starling.kit.http.WebhookSignature;
import io.starling.kit.secret.Harmless;
import io.starling.settings.Secret;
import io.starling.settings.Severity;
import io.starling.settings.binding.Location;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the procedures of one connector document. */
final class ProcedureReader {

  private static final List<String> RESERVED =
      List.of("wamp", "starling", "bondy", "com.bondy", "com.leapsight.bondy");
  private static final List<String> OF_CALL =
      List.of("args", "kwargs", "authid", "authrole", "realm");
  private static final List<String> OF_RESPONSE = List.of("status", "headers", "body");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}/]+)}");
  private static final Pattern LITERAL =
      Pattern.compile("(?:[\\w.~!$&'()*+,;=:@/-]|%\\p{XDigit}{2})*+");
  private static final Pattern COLON_PLACEHOLDER = Pattern.compile("/:([A-Za-z_]\\w*+)");
  private static final int URI_MAX = 255;

  private static final List<Style> IN_PATH =
      List.of(Style.SIMPLE, Style.LABEL, Style.MATRIX, Style.JSON);
  private static final List<Style> IN_HEADER = List.of(Style.SIMPLE, Style.JSON);
  private static final List<Style> IN_QUERY =
      List.of(
          Style.PLAIN,
          Style.FORM,
          Style.SPACE_DELIMITED,
          Style.PIPE_DELIMITED,
          Style.DEEP_OBJECT,
          Style.JSON);

  private final URI base;
  private final UsedSecrets secrets;
  private final Set<Uri> uris = new HashSet<>();
  private final Duration timeout;
  private final Compiler ofCall;
  private final Compiler ofResponse;
  private final List<Parameter> commonHeaders;

  /** The parts of {@code call} that the expressions compiled so far have read. */
  private final Set<List<String>> used = new HashSet<>();

  private final Set<List<String>> usedInCommon;

  /** Creates a reader that takes the defaults of all procedures from the document's root. */
  ProcedureReader(URI base, ConnectorKeys root, UsedSecrets secrets, LongConsumer memory) {
    Findings findings = secrets.reading().findings();
    this.secrets = secrets;
    this.base = base;
    this.timeout = root.timeout();
    this.ofCall = new Compiler(Map.of(), this::useOfCall, findings::fault, memory);
    this.ofResponse =
        new Compiler(
            Map.of(), names -> unknown(names, "response", OF_RESPONSE), findings::fault, memory);
    this.commonHeaders = headers(root.headers());
    this.usedInCommon = Set.copyOf(used);
  }

  private @Nullable String useOfCall(List<String> names) {
    used.add(names.subList(1, Math.min(3, names.size())));
    return unknown(names, "call", OF_CALL);
  }

  private static @Nullable String unknown(List<String> names, String root, List<String> members) {
    return names.getFirst().equals(root) && names.size() > 1 && members.contains(names.get(1))
        ? null
        : "an expression here must start with one of "
            + root
            + "."
            + String.join(", " + root + ".", members);
  }

  Procedure read(Operation keys) {
    used.clear();
    used.addAll(usedInCommon);
    Uri uri = Uri.of(keys.uri());
    Location at = keys.at().child("uri");
    if (keys.uri().contains("*") || keys.uri().length() > URI_MAX || !uri.isValid(UriRule.LOOSE)) {
      at.error(
          "expected one procedure such as com.billing.get_invoice, without * or a trailing dot");
    } else if (RESERVED.stream().anyMatch(uri::isInNamespace)) {
      at.error("is in a namespace that the router reserves");
    } else if (!uris.add(uri)) {
      at.error("another procedure has this URI");
    }
    return keys.webhook() == null ? operation(uri, keys) : webhook(uri, keys.webhook(), keys.at());
  }

  private Procedure operation(Uri uri, Operation keys) {
    List<String> literals = new ArrayList<>();
    List<Parameter> pathValues = path(keys, literals);
    RequestTemplate request =
        new RequestTemplate(
            HttpMethod.valueOf(keys.method()),
            literals,
            pathValues,
            Objects.requireNonNullElse(base.getRawQuery(), ""),
            parameters(keys.query(), IN_QUERY),
            Stream.concat(commonHeaders.stream(), headers(keys.headers()).stream()).toList(),
            parameters(keys.cookies(), List.of(Style.PLAIN, Style.FORM, Style.JSON)),
            body(keys, keys.at()));
    Expression result = keys.result() == null ? null : expression(keys.result(), ofResponse);
    Map<String, Object> description =
        keys.description() == null ? null : description(keys.at().child("description"));
    Duration limit = Objects.requireNonNullElse(keys.timeout(), timeout);
    return new Procedure(
        uri, request, limit, signature(description), result, description, List.of());
  }

  /** Returns the path's values, and adds the text around them to {@code literals}. */
  private List<Parameter> path(Operation keys, List<String> literals) {
    Location at = keys.at().child("path");
    String own = keys.path();
    String path = own.isEmpty() ? basePath() : base.getRawPath().replaceAll("/+$", "") + own;
    Location given = keys.at().child("path_values");
    Set<String> unused = new LinkedHashSet<>(keys.pathValues().keySet());
    List<Parameter> values = new ArrayList<>();
    Matcher placeholder = PLACEHOLDER.matcher(path);
    int end = 0;
    while (placeholder.find()) {
      literals.add(path.substring(end, placeholder.start()));
      end = placeholder.end();
      String name = placeholder.group(1);
      values.add(given.has(name) ? parameter(given.child(name), IN_PATH) : keyword(name));
      unused.remove(name);
    }
    literals.add(path.substring(end));
    unused.forEach(name -> given.error(name, "unknown key; the path has no such placeholder"));
    Matcher colon = COLON_PLACEHOLDER.matcher(own);
    if (colon.find()) {
      at.report(
          Severity.INEFFECTIVE,
          String.format(
              Locale.ROOT,
              ":%s would be sent literally; write {%1$s} for an argument, or %%3A for a colon",
              colon.group(1)));
    }
    if (!(own.isEmpty() || own.startsWith("/"))
        || !literals.stream().allMatch(LITERAL.asMatchPredicate())
        || (path + "/").matches(".*/\\.\\.?/.*")) {
      at.error(
          "expected a path such as /invoices/{id}; put expressions in 'path_values', and"
              + " query parameters in 'query'");
    }
    return values;
  }

  private String basePath() {
    return base.getRawPath().isEmpty() ? "/" : base.getRawPath();
  }

  private Parameter keyword(String name) {
    used.add(List.of("kwargs", name));
    return new Parameter(
        name, new Expression.Path(List.of("call", "kwargs", name)), Style.SIMPLE, false);
  }

  private List<Parameter> headers(Map<String, Location> headers) {
    headers.forEach(HeaderNames::checked);
    return parameters(headers, IN_HEADER);
  }

  private List<Parameter> parameters(Map<String, Location> all, List<Style> styles) {
    return all.values().stream().map(at -> parameter(at, styles)).toList();
  }

  /** Reads an expression, a secret, or an object with {@code value} and its style. */
  private Parameter parameter(Location at, List<Style> styles) {
    String name = at.name();
    Style usual = styles.getFirst();
    if (at.value() instanceof String text && !text.contains("{{") && !Harmless.isName(name)) {
      secrets.all().add(Secret.of(text.replaceFirst("(?i)^(?:basic|bearer|token) +", "")));
    }
    if (!(at.value() instanceof Map)) {
      return new Parameter(name, textExpression(at), usual, usual == Style.PLAIN);
    }
    if (at.names("secret")) {
      return new Parameter(name, new Expression.Constant(secrets.named(at).reveal()), usual, false);
    }
    at.require(at.has("value"), "value", "the key 'value' is missing");
    FieldStyle how = style(at.bind(Styled.class).how(), styles);
    Location given = at.child("value");
    Expression value =
        how.style() == Style.JSON ? expression(given, ofCall) : textExpression(given);
    return new Parameter(name, value, how.style(), how.explode());
  }

  /** Compiles a value whose scalars are sent as text. */
  private Expression textExpression(Location at) {
    refuseBareExpressions(at, at.value());
    return ofCall.compile(spelled(at, at.value()), DocumentBinder.pointer(at));
  }

  /** Turns decimals into strings. The parser has already lost any zeros at their end. */
  private static @Nullable Object spelled(Location at, @Nullable Object value) {
    return switch (value) {
      case Double number when Double.isFinite(number) -> {
        String text = ValueText.ofLiteral(number);
        at.report(
            Severity.WARNING,
            "a decimal number is sent as " + text + "; quote it to keep its spelling");
        yield text;
      }
      case List<?> list -> list.stream().map(item -> spelled(at, item)).toList();
      case Map<?, ?> object -> {
        Map<Object, @Nullable Object> members = new LinkedHashMap<>();
        object.forEach((name, member) -> members.put(name, spelled(at, member)));
        yield members;
      }
      case null, default -> value;
    };
  }

  private static FieldStyle style(StyleKeys keys, List<Style> styles) {
    Style style = Objects.requireNonNullElse(keys.style(), styles.getFirst());
    if (!styles.contains(style)) {
      List<String> labels = styles.stream().map(Style::label).toList();
      keys.at().error("style", "style must be one of " + String.join(", ", labels));
    }
    boolean explodes = style == Style.PLAIN || style == Style.FORM;
    return new FieldStyle(style, Objects.requireNonNullElse(keys.explode(), explodes));
  }

  private static Expression expression(Location at, Compiler compiler) {
    refuseBareExpressions(at, at.value());
    return compiler.compile(at.value(), DocumentBinder.pointer(at));
  }

  private static void refuseBareExpressions(Location at, @Nullable Object value) {
    switch (value) {
      case String text
          when text.matches(
              "\\{?(call\\.(kw)?args|call\\.auth|response\\.(body|headers|status))\\S*") ->
          at.error("an expression needs double braces, as in '{{call.kwargs.id}}'");
      case Map<?, ?> map -> {
        if (map.keySet().equals(Set.of("secret"))
            && !String.valueOf(map.get("secret")).contains("{{")) {
          at.error(
              "a secret can be used only in login, tls, headers, query, cookies and path_values");
        }
        map.values().forEach(member -> refuseBareExpressions(at, member));
      }
      case List<?> list -> list.forEach(item -> refuseBareExpressions(at, item));
      case null, default -> {}
    }
  }

  private @Nullable BodyTemplate body(Operation keys, Location at) {
    Location body = keys.body();
    if (body == null) {
      at.refuse(
          "has no effect without body", "content_type", "body_optional", "form_styles", "files");
      return null;
    }
    at.require(at.has("method"), "body", "a body needs a method, such as POST");
    List<String> types = keys.contentType();
    if (!types.stream().allMatch(type -> type.matches("[\\w.+-]+/[\\w.+-]+(;[ -~]*)?"))) {
      at.error("content_type", "expected a media type such as application/json");
    }
    if (types.size() > 1) {
      used.add(List.of("kwargs", BodyTemplate.CHOICE));
      if (!types.stream().allMatch(BodyTemplate::takesJson)) {
        at.error("content_type", "a list of content types can contain only JSON and YAML types");
      }
    }
    String type = MediaTypes.withoutParameters(types.getFirst());
    if (!type.equals(BodyTemplate.FORM)) {
      at.refuse("needs content_type: " + BodyTemplate.FORM, "form_styles");
    }
    if (!type.equals(BodyTemplate.MULTIPART)) {
      at.refuse("needs content_type: " + BodyTemplate.MULTIPART, "files");
    }
    Map<String, FieldStyle> styles = new HashMap<>();
    keys.formStyles()
        .forEach(
            (name, field) ->
                styles.put(name, style(field.orEmpty().bind(StyleKeys.class), IN_QUERY)));
    Map<String, FilePart> files = new HashMap<>();
    keys.files().forEach((name, file) -> files.put(name, file(file)));
    boolean keepsTypes =
        BodyTemplate.isJson(types.getFirst())
            || type.equals(BodyTemplate.MULTIPART)
            || types.size() > 1;
    Expression value = keepsTypes ? expression(body, ofCall) : textExpression(body);
    return new BodyTemplate(value, types, keys.bodyOptional(), styles, files);
  }

  private FilePart file(Location at) {
    at.orEmpty().bind(ConnectorKeys.FileKeys.class);
    return new FilePart(
        expression(at.child("filename"), ofCall), expression(at.child("content_type"), ofCall));
  }

  /** Returns the description as it is written, because null has a meaning inside its schemas. */
  private static Map<String, Object> description(Location at) {
    Map<String, Object> description = new HashMap<>();
    at.children().forEach(member -> description.compute(member.name(), (_, _) -> member.value()));
    return Map.copyOf(description);
  }

  private Signature signature(@Nullable Map<String, Object> description) {
    Set<String> keywords = new HashSet<>();
    used.stream()
        .filter(path -> path.size() == 2 && path.getFirst().equals("kwargs"))
        .forEach(path -> keywords.add(path.get(1)));
    List<String> required =
        description != null
                && !description.containsKey("positional")
                && description.get("arguments") instanceof Map<?, ?> schema
                && schema.get("required") instanceof List<?> names
            ? names.stream().map(String::valueOf).toList()
            : List.of();
    keywords.addAll(required);
    return new Signature(
        used.contains(List.of("args")),
        used.contains(List.of("kwargs")) ? null : keywords,
        required);
  }

  private Procedure webhook(Uri uri, ConnectorKeys.Webhook webhook, Location at) {
    at.children().stream()
        .filter(key -> !Set.of("uri", "webhook").contains(key.name()))
        .forEach(key -> key.error("has no effect in a webhook"));
    List<SigningKey> keys = webhook.keys().stream().map(this::key).toList();
    secrets.addTokensIn(base);
    RequestTemplate request =
        new RequestTemplate(
            HttpMethod.POST,
            List.of(basePath()),
            List.of(),
            Objects.requireNonNullElse(base.getRawQuery(), ""),
            List.of(),
            commonHeaders,
            List.of(),
            null);
    return new Procedure(
        uri, request, timeout, new Signature(true, null, List.of()), null, null, keys);
  }

  private SigningKey key(WebhookKey key) {
    if (key.secret() == null) {
      key.at().require(key.generated() != null, "generated", "generated is missing");
      return new SigningKey.Generated(String.valueOf(key.generated()));
    }
    Secret secret = secrets.named(key.at());
    if (secrets.reading().hasSecrets()) {
      key.at().attempt(() -> WebhookSignature.parseKey(secret.reveal()));
    }
    return new SigningKey.Named(secret);
  }
}
