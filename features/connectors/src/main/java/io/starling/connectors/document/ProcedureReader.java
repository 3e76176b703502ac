package io.starling.connectors.document;

import io.netty.handler.codec.http.HttpMethod;
import io.starling.connectors.request.BodyTemplate;
import io.starling.connectors.request.BodyTemplate.FieldStyle;
import io.starling.connectors.request.BodyTemplate.FilePart;
import io.starling.connectors.request.Parameter;
import io.starling.connectors.request.RequestTemplate;
import io.starling.connectors.request.Style;
import io.starling.documents.Findings;
import io.starling.documents.expression.Compiler;
import io.starling.documents.expression.Expression;
import io.starling.documents.expression.ValueText;
import io.starling.kit.http.WebhookSignature;
import io.starling.kit.secret.Harmless;
import io.starling.settings.Secret;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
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

  private static final List<String> METHODS =
      List.of("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS", "QUERY");
  private static final List<String> RESERVED =
      List.of("wamp", "starling", "bondy", "com.bondy", "com.leapsight.bondy");
  private static final List<String> OF_CALL = List.of("args", "kwargs", "authid", "authrole");
  private static final List<String> OF_RESPONSE = List.of("status", "headers", "body");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}/]+)}");
  private static final Pattern LITERAL =
      Pattern.compile("(?:[\\w.~!$&'()*+,;=:@/-]|%\\p{XDigit}{2})*+");
  private static final Pattern COLON_PLACEHOLDER = Pattern.compile("/:([A-Za-z_]\\w*+)");
  private static final int URI_MAX = 255;
  private static final int KEYS_MAX = 4;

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
  private final Duration timeout;
  private final Compiler ofCall;
  private final Compiler ofResponse;
  private final List<Parameter> commonHeaders;

  /** The parts of {@code call} that the expressions compiled so far have read. */
  private final Set<List<String>> used = new HashSet<>();

  private final Set<List<String>> usedInCommon;

  /** Creates a reader that takes the defaults of all procedures from the document's root. */
  ProcedureReader(URI base, Section root, Findings findings, LongConsumer memory) {
    this.base = base;
    this.timeout = root.duration("timeout", Duration.ofSeconds(30));
    this.ofCall = new Compiler(Map.of(), this::useOfCall, findings::fault, memory);
    this.ofResponse =
        new Compiler(
            Map.of(), names -> unknown(names, "response", OF_RESPONSE), findings::fault, memory);
    this.commonHeaders = headers(root.section("headers"));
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

  Procedure read(Section section) {
    used.clear();
    used.addAll(usedInCommon);
    Uri uri = uri(section);
    Procedure procedure =
        section.get("webhook") == null ? operation(uri, section) : webhook(uri, section);
    section.refuseOtherKeys();
    return procedure;
  }

  private static Uri uri(Section section) {
    String text = section.text("uri");
    Uri uri = Uri.of(text);
    if (text.contains("*") || text.length() > URI_MAX || !uri.isValid(UriRule.LOOSE)) {
      section.fault(
          "uri",
          "expected one procedure such as com.billing.get_invoice, without * or a trailing dot");
    } else if (RESERVED.stream().anyMatch(uri::isInNamespace)) {
      section.fault("uri", "is in a namespace that the router reserves");
    }
    return uri;
  }

  private Procedure operation(Uri uri, Section section) {
    HttpMethod method = HttpMethod.valueOf(section.choice("method", METHODS, "GET"));
    List<String> literals = new ArrayList<>();
    List<Parameter> pathValues = path(section, literals);
    RequestTemplate request =
        new RequestTemplate(
            method,
            literals,
            pathValues,
            Objects.requireNonNullElse(base.getRawQuery(), ""),
            parameters(section.section("query"), IN_QUERY),
            Stream.concat(commonHeaders.stream(), headers(section.section("headers")).stream())
                .toList(),
            parameters(section.section("cookies"), List.of(Style.PLAIN, Style.FORM, Style.JSON)),
            section.get("body") == null ? null : body(section));
    if (request.body() != null && section.get("method") == null) {
      section.fault("body", "a body needs a method, such as POST");
    }
    Expression result =
        section.get("result") == null ? null : expression(section, "result", ofResponse);
    Map<String, Object> description = description(section.section("description"));
    return new Procedure(
        uri,
        request,
        section.duration("timeout", timeout),
        signature(description),
        result,
        description,
        List.of());
  }

  /** Returns the path's values, and adds the text around them to {@code literals}. */
  private List<Parameter> path(Section section, List<String> literals) {
    String own = Objects.requireNonNullElse(section.optionalText("path"), "");
    String path = own.isEmpty() ? basePath() : base.getRawPath().replaceAll("/+$", "") + own;
    Section given = section.section("path_values");
    List<Parameter> values = new ArrayList<>();
    Matcher placeholder = PLACEHOLDER.matcher(path);
    int end = 0;
    while (placeholder.find()) {
      literals.add(path.substring(end, placeholder.start()));
      end = placeholder.end();
      String name = placeholder.group(1);
      values.add(given.get(name) == null ? keyword(name) : parameter(given, name, IN_PATH));
    }
    literals.add(path.substring(end));
    given.refuseOtherKeys();
    Matcher colon = COLON_PLACEHOLDER.matcher(own);
    if (colon.find()) {
      section.ineffective(
          "path",
          String.format(
              Locale.ROOT,
              ":%s would be sent literally; write {%1$s} for an argument, or %%3A for a colon",
              colon.group(1)));
    }
    if (!(own.isEmpty() || own.startsWith("/"))
        || !literals.stream().allMatch(LITERAL.asMatchPredicate())
        || (path + "/").matches(".*/\\.\\.?/.*")) {
      section.fault(
          "path",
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

  private List<Parameter> headers(Section headers) {
    headers.keys().forEach(name -> headers.headerName(name, name));
    return parameters(headers, IN_HEADER);
  }

  private List<Parameter> parameters(Section all, List<Style> styles) {
    return all.keys().stream().map(name -> parameter(all, name, styles)).toList();
  }

  /** Reads an expression, a secret, or an object with {@code value} and its style. */
  private Parameter parameter(Section all, String name, List<Style> styles) {
    Style usual = styles.getFirst();
    if (all.get(name) instanceof String text && !text.contains("{{") && !Harmless.isName(name)) {
      all.addInlineSecret(text.replaceFirst("(?i)^(?:basic|bearer|token) +", ""));
    }
    if (!(all.get(name) instanceof Map<?, ?> map)) {
      return new Parameter(name, textExpression(all, name), usual, usual == Style.PLAIN);
    }
    if (map.containsKey("secret")) {
      return new Parameter(name, new Expression.Constant(all.secret(name).reveal()), usual, false);
    }
    Section styled = all.section(name);
    if (styled.get("value") == null) {
      styled.fault("the key 'value' is missing");
    }
    FieldStyle how = style(styled, styles);
    Expression value =
        how.style() == Style.JSON
            ? expression(styled, "value", ofCall)
            : textExpression(styled, "value");
    return new Parameter(name, value, how.style(), how.explode());
  }

  /** Compiles a value whose scalars are sent as text. */
  private Expression textExpression(Section section, String key) {
    refuseBareExpressions(section, key, section.get(key));
    return ofCall.compile(spelled(section, key, section.get(key)), section.pointer(key));
  }

  /** Turns decimals into strings. The parser has already lost any zeros at their end. */
  private static @Nullable Object spelled(Section section, String key, @Nullable Object value) {
    return switch (value) {
      case Double number when Double.isFinite(number) -> {
        String text = ValueText.ofLiteral(number);
        section.warn(
            key, "a decimal number is sent as " + text + "; quote it to keep its spelling");
        yield text;
      }
      case List<?> list -> list.stream().map(item -> spelled(section, key, item)).toList();
      case Map<?, ?> object -> {
        Map<Object, @Nullable Object> members = new LinkedHashMap<>();
        object.forEach((name, member) -> members.put(name, spelled(section, key, member)));
        yield members;
      }
      case null, default -> value;
    };
  }

  private static FieldStyle style(Section section, List<Style> styles) {
    List<String> labels = styles.stream().map(Style::label).toList();
    Style style = styles.get(labels.indexOf(section.choice("style", labels, labels.getFirst())));
    FieldStyle how =
        new FieldStyle(style, section.flag("explode", style == Style.PLAIN || style == Style.FORM));
    section.refuseOtherKeys();
    return how;
  }

  private static Expression expression(Section section, String key, Compiler compiler) {
    refuseBareExpressions(section, key, section.get(key));
    return compiler.compile(section.get(key), section.pointer(key));
  }

  private static void refuseBareExpressions(Section section, String key, @Nullable Object value) {
    switch (value) {
      case String text
          when text.matches(
              "\\{?(call\\.(kw)?args|call\\.auth|response\\.(body|headers|status))\\S*") ->
          section.fault(key, "an expression needs double braces, as in '{{call.kwargs.id}}'");
      case Map<?, ?> map -> {
        if (map.keySet().equals(Set.of("secret"))
            && !String.valueOf(map.get("secret")).contains("{{")) {
          section.fault(
              key,
              "a secret can be used only in login, tls, headers, query, cookies and path_values");
        }
        map.values().forEach(member -> refuseBareExpressions(section, key, member));
      }
      case List<?> list -> list.forEach(item -> refuseBareExpressions(section, key, item));
      case null, default -> {}
    }
  }

  private BodyTemplate body(Section section) {
    List<String> types = contentTypes(section);
    String type = types.getFirst();
    Map<String, FieldStyle> styles = new HashMap<>();
    if (BodyTemplate.mediaType(type).equals(BodyTemplate.FORM)) {
      Section fields = section.section("form_styles");
      fields.keys().forEach(name -> styles.put(name, style(fields.section(name), IN_QUERY)));
    }
    boolean isMultipart = BodyTemplate.mediaType(type).equals(BodyTemplate.MULTIPART);
    return new BodyTemplate(
        BodyTemplate.isJson(type) || isMultipart || types.size() > 1
            ? expression(section, "body", ofCall)
            : textExpression(section, "body"),
        types,
        section.flag("body_optional", false),
        styles,
        isMultipart ? files(section.section("files")) : Map.of());
  }

  private List<String> contentTypes(Section section) {
    List<String> types =
        section.get("content_type") == null ? List.of() : section.texts("content_type");
    if (!types.stream().allMatch(type -> type.matches("[\\w.+-]+/[\\w.+-]+(;[ -~]*)?"))) {
      section.fault("content_type", "expected a media type such as application/json");
    }
    if (types.size() > 1) {
      used.add(List.of("kwargs", BodyTemplate.CHOICE));
      if (!types.stream().allMatch(BodyTemplate::takesJson)) {
        section.fault(
            "content_type", "a list of content types can contain only JSON and YAML types");
      }
    }
    return types.isEmpty() ? List.of("application/json") : types;
  }

  private Map<String, FilePart> files(Section all) {
    Map<String, FilePart> files = new HashMap<>();
    for (String name : all.keys()) {
      Section file = all.section(name);
      files.put(
          name,
          new FilePart(
              expression(file, "filename", ofCall), expression(file, "content_type", ofCall)));
      file.refuseOtherKeys();
    }
    return files;
  }

  private static @Nullable Map<String, Object> description(Section section) {
    if (section.isAbsent()) {
      return null;
    }
    Map<String, Object> description = new HashMap<>();
    for (String key : List.of("title", "description", "name", "kind", "uri", "media_type")) {
      description.compute(key, (_, _) -> section.optionalText(key));
    }
    for (String key : List.of("arguments", "result", "hints")) {
      description.compute(
          key, (_, _) -> section.get(key) == null ? null : section.section(key).members());
    }
    description.compute("positional", (key, _) -> section.get(key));
    section.refuseOtherKeys();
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

  private Procedure webhook(Uri uri, Section section) {
    Section webhook = section.section("webhook");
    List<SigningKey> keys = webhook.sections("keys").stream().map(ProcedureReader::key).toList();
    if (keys.size() > KEYS_MAX) {
      webhook.fault("keys", "a webhook can have at most " + KEYS_MAX + " keys");
    }
    webhook.refuseOtherKeys();
    webhook.addTokensIn(base);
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

  private static SigningKey key(Section key) {
    if (key.get("secret") == null) {
      String id = key.text("generated");
      key.refuseOtherKeys();
      return new SigningKey.Generated(id);
    }
    Secret secret = key.asSecret();
    try {
      byte[] _ = key.hasSecrets() ? WebhookSignature.parseKey(secret.reveal()) : null;
    } catch (IllegalArgumentException malformed) {
      key.fault(String.valueOf(malformed.getMessage()));
    }
    return new SigningKey.Named(secret);
  }
}
