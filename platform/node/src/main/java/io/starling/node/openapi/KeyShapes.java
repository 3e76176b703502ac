package io.starling.node.openapi;

import io.starling.kit.document.DocumentKind;
import io.starling.kit.document.DocumentShapes;
import io.starling.node.openapi.Shape.Field;
import io.starling.node.openapi.Shape.Plain;
import io.starling.router.port.RoutingSettings;
import io.starling.security.document.RealmDeclaration;
import io.starling.settings.DocumentKeys.Unknown;
import io.starling.settings.KeySpec;
import io.starling.settings.Schema;
import io.starling.settings.Secret;
import io.starling.settings.TextForm;
import io.starling.settings.binding.Location;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Derives the shapes of realms and documents from their declared keys. Unlike the schemas for
 * editors, they have no patterns or bounds, because they also describe redacted results.
 */
final class KeyShapes {

  /** The lists of a realm whose items are also arguments of procedures. */
  private static final Map<String, String> REALM_PARTS =
      Map.of(
          "users",
          "UserDocument",
          "groups",
          "GroupDocument",
          "grants",
          "GrantDocument",
          "sources",
          "SourceDocument",
          "event_history",
          "HistoryDocument");

  private static final String REALM = "RealmDocument";

  private final Components components;

  /** A nested record is named after the first key that leads to it. */
  private final Map<Class<?>, String> names = new HashMap<>();

  KeyShapes(Components components) {
    this.components = components;
  }

  void define(List<DocumentKind<?>> kinds) {
    List<Shape.Member> realm = members(RealmDeclaration.Standalone.class, REALM, false);
    components.define("NewRealm", new Shape.Fields(List.copyOf(realm)));
    for (DocumentKind<?> kind : kinds) {
      String name = DocumentShapes.document(kind);
      List<Shape.Member> members = members(kind.declaration(), name, false);
      if (kind.isPausable()) {
        members.add(new Field("paused", Plain.BOOLEAN, true));
      }
      components.define(name, new Shape.Fields(members));
      realm.add(
          new Field(
              kind.section(),
              new Shape.ListOf(new Shape.Reference(name)).or(Plain.NULL),
              true,
              "Only for export, diff and apply."));
    }
    components.define(REALM, new Shape.Fields(realm));
    components.define(
        "RealmRouting", new Shape.Fields(members(RoutingSettings.class, REALM, false)));
  }

  private List<Shape.Member> members(Class<?> type, String name, boolean inheritsVariables) {
    Schema<?> section = Schema.of(type.asSubclass(Record.class));
    boolean hasVariables =
        inheritsVariables || (section.document() != null && section.document().variables());
    List<Shape.Member> members = new ArrayList<>();
    section.ignored().forEach(key -> members.add(new Field(key, Plain.ANY, true, "Ignored.")));
    section.written().forEach(spec -> members.add(field(spec, nested(name, spec), hasVariables)));
    if (section.unknown() == Unknown.ALLOWED) {
      members.add(new Field(Field.OTHERS, Plain.ANY, true));
    }
    return members;
  }

  private static String nested(String parent, KeySpec spec) {
    String name = Names.camelCase(parent + "_" + spec.name());
    return parent.equals(REALM) ? REALM_PARTS.getOrDefault(spec.name(), name) : name;
  }

  private Field field(KeySpec spec, String name, boolean hasVariables) {
    Shape leaf =
        Schema.isSection(spec.leaf()) ? section(spec.leaf(), name, hasVariables) : single(spec);
    Shape shape = around(leaf, spec.type());
    if (spec.type()
        == Object.class) { // The section has short forms, as a password or back-off does.
      shape = shape.or(Plain.STRING).or(new Shape.ListOf(shape.or(Plain.STRING)));
    }
    if (hasVariables) {
      shape = shape.or(Plain.STRING);
    }
    if (!spec.isRequired() && !spec.key().needsValue()) {
      shape = shape.or(Plain.NULL);
    }
    // An empty action or login needs no type.
    boolean isRequired =
        spec.isRequired() && spec.key().onlyFor().length == 0 && !spec.name().equals("type");
    String withoutLinks = spec.key().doc().replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1");
    return new Field(spec.name(), shape, !isRequired, withoutLinks);
  }

  private Shape section(Class<?> type, String name, boolean hasVariables) {
    String earlier = names.putIfAbsent(type, name);
    if (earlier == null) {
      components.define(name, new Shape.Fields(members(type, name, hasVariables)));
    }
    Shape section = new Shape.Reference(Objects.requireNonNullElse(earlier, name));
    // A value with options, such as a connector's header, can also stand alone.
    return Schema.of(type.asSubclass(Record.class)).names().getFirst().equals("value")
        ? section.or(Plain.STRING).or(Plain.NUMBER).or(Plain.BOOLEAN)
        : section;
  }

  /** Wraps a key's innermost shape in the lists and maps of its Java type. */
  private static Shape around(Shape leaf, Type type) {
    if (!(type instanceof ParameterizedType generic)) {
      return leaf;
    }
    Type inner = List.of(generic.getActualTypeArguments()).getLast();
    if (generic.getRawType() == List.class) {
      Shape item = around(leaf, inner);
      Shape list = new Shape.ListOf(item);
      return item.equals(Plain.STRING) ? list.or(item) : list;
    }
    boolean isUnboundSection = leaf instanceof Shape.Reference && inner == Object.class;
    return isUnboundSection ? leaf : Shape.mapOf(around(leaf, inner));
  }

  private static Shape single(KeySpec spec) {
    Class<?> type = spec.leaf();
    if (type == Secret.class) {
      return Plain.STRING.or(new Shape.Fields(List.of(new Field("secret", Plain.STRING, false))));
    }
    if (type == Object.class || type == Location.class || type.isInterface()) {
      return Plain.ANY;
    }
    return switch (spec.key().bytes() ? "byte-size" : TextForm.of(type).noun()) {
      case "boolean" -> Plain.BOOLEAN;
      case "integer" -> Plain.INTEGER;
      case "number" -> Plain.NUMBER;
      case "byte-size" -> Plain.STRING.or(Plain.INTEGER);
      default -> spec.key().millis() ? Plain.STRING.or(Plain.INTEGER) : Plain.STRING;
    };
  }
}
