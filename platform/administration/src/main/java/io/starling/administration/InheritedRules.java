package io.starling.administration;

import io.starling.security.directory.Realm;
import io.starling.security.document.ObjectForms;
import io.starling.security.model.Grant;
import io.starling.security.model.Group;
import io.starling.security.model.Source;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows a realm's groups, grants and sources together with those of its prototype, which are marked
 * with {@link #FROM}. A realm's own administrators see only what applies to the realm, so they do
 * not get the prototype's {@code meta}.
 */
public final class InheritedRules {

  /** The keyword that asks for the inherited rules too. */
  public static final String KEYWORD = "inherited";

  /** The key of an inherited rule that names the prototype. */
  public static final String FROM = "inherited_from";

  private InheritedRules() {}

  /** Returns the prototype if the call asks for inherited rules; otherwise null. */
  private static @Nullable Realm asked(AdminCall call) {
    return call.flagKeyword(KEYWORD) ? call.realm().prototype() : null;
  }

  /** Returns the groups that a call asks for, by name. An own group hides an inherited one. */
  static Map<String, Group> groups(AdminCall call) {
    Realm prototype = asked(call);
    if (prototype == null) {
      return call.realm().rules().groups();
    }
    Map<String, Group> groups = new LinkedHashMap<>(prototype.rules().groups());
    groups.putAll(call.realm().rules().groups());
    return groups;
  }

  /** Shows one of the {@link #groups}. */
  static Map<String, @Nullable Object> group(AdminCall call, Group group) {
    Map<String, @Nullable Object> view = Views.group(group);
    Realm prototype = asked(call);
    Group inherited = prototype == null ? null : prototype.rules().groups().get(group.name());
    if (prototype == null || inherited == null) {
      return view;
    }
    if (!call.realm().rules().groups().containsKey(group.name())) {
      return marked(call, prototype, view);
    }
    Map<String, Object> limits = new LinkedHashMap<>(ObjectForms.limits(inherited.limits()));
    limits.keySet().removeAll(ObjectForms.limits(group.limits()).keySet());
    if (!limits.isEmpty()) {
      view.put("inherited_limits", limits);
    }
    return view;
  }

  /** Shows the inherited grants, if the call asks for them. */
  static Stream<Map<String, @Nullable Object>> grants(AdminCall call) {
    Realm prototype = asked(call);
    return prototype == null
        ? Stream.empty()
        : prototype.rules().grants().stream()
            .map(grant -> marked(call, prototype, Views.grant(grant)));
  }

  /** Returns a function that shows a realm's effective grants. */
  static Function<Grant, Map<String, Object>> effectiveGrant(Realm realm) {
    Realm prototype = realm.prototype();
    if (prototype == null) {
      return Views::grant;
    }
    Set<Grant> inherited = new HashSet<>(prototype.rules().grants());
    realm.rules().grants().forEach(inherited::remove);
    return grant -> {
      Map<String, Object> view = Views.grant(grant);
      if (inherited.contains(grant)) {
        view.put(FROM, prototype.uri().text());
      }
      return view;
    };
  }

  /** Shows the inherited sources, if the call asks for them. */
  static Stream<Map<String, @Nullable Object>> sources(AdminCall call) {
    Realm prototype = asked(call);
    return prototype == null
        ? Stream.empty()
        : call.realm().inheritedSources().stream()
            .map(source -> marked(call, prototype, Views.source(source)));
  }

  /** Shows one of a realm's effective sources. */
  static Map<String, @Nullable Object> effectiveSource(AdminCall call, Source source) {
    Realm prototype = call.realm().prototype();
    return prototype == null || call.realm().sources().contains(source)
        ? Views.source(source)
        : marked(call, prototype, Views.source(source));
  }

  /** Returns why a realm cannot change or delete a rule, such as "the group staff". */
  static String unchangeable(Realm realm, String rule) {
    return rule
        + " is inherited from the prototype "
        + realm.definition().prototypeUri()
        + ", and can be changed only there";
  }

  private static Map<String, @Nullable Object> marked(
      AdminCall call, Realm prototype, Map<String, ?> rule) {
    Map<String, @Nullable Object> view = new LinkedHashMap<>(rule);
    view.put(FROM, prototype.uri().text());
    if (call.call().realm().equals(call.realm().uri())) {
      view.replace("meta", Map.of());
    }
    return view;
  }
}
