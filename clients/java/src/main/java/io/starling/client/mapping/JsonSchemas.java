package io.starling.client.mapping;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonBooleanFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonIntegerFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonNumberFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonStringFormatVisitor;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Derives one JSON Schema from Java types, as a Jackson mapper writes them. Records and beans
 * become {@code $defs}, so they can be recursive. A type with a custom or polymorphic mapping
 * accepts any value, because a wrong schema would make the router refuse correct messages.
 */
public final class JsonSchemas {

  private static final Map<Class<?>, String> FORMATS =
      Map.of(
          Instant.class, "date-time",
          OffsetDateTime.class, "date-time",
          LocalDate.class, "date",
          UUID.class, "uuid");

  /** Ends generic types that expand without limit, such as a {@code Box<T>} in its own field. */
  private static final int DEPTH_MAX = 64;

  private final ObjectMapper mapper;
  private final AnnotationIntrospector annotations;
  private final Map<JavaType, String> names = new HashMap<>();
  private final Map<String, Object> definitions = new LinkedHashMap<>();
  private int depth;

  JsonSchemas(ObjectMapper mapper) {
    this.mapper = mapper;
    this.annotations = mapper.getSerializationConfig().getAnnotationIntrospector();
  }

  /** Returns whether a value can be null or absent: an {@code Optional}, or {@code @Nullable}. */
  public static boolean isOptional(AnnotatedType type) {
    return isNullable(type)
        || (type.getType() instanceof ParameterizedType generic
            && generic.getRawType() == Optional.class);
  }

  private static boolean isNullable(@Nullable AnnotatedType type) {
    return type != null
        && Arrays.stream(type.getAnnotations())
            .anyMatch(annotation -> annotation.annotationType().getSimpleName().equals("Nullable"));
  }

  /** Returns the schema of a type. */
  public Map<String, Object> of(AnnotatedType type) {
    return withDefinitions(schema(mapper.constructType(type.getType()), type));
  }

  /** Returns the schema of an object with these properties. */
  public Map<String, Object> ofObject(Map<String, AnnotatedType> types) {
    Map<String, Object> properties = new LinkedHashMap<>();
    List<String> required = new ArrayList<>();
    types.forEach(
        (name, type) -> {
          properties.put(name, schema(mapper.constructType(type.getType()), type));
          if (!isOptional(type)) {
            required.add(name);
          }
        });
    return withDefinitions(object(properties, required));
  }

  private Map<String, Object> withDefinitions(Map<String, Object> schema) {
    return definitions.isEmpty() ? schema : with(schema, "$defs", definitions);
  }

  /** Jackson's type has resolved type variables, and the declared one has the annotations. */
  private Map<String, Object> schema(JavaType type, @Nullable AnnotatedType declared) {
    boolean isOptional = type.hasRawClass(Optional.class);
    Map<String, Object> schema =
        isOptional
            ? schema(type.containedTypeOrUnknown(0), contentOf(declared))
            : nonNull(type, declared);
    return (isOptional || isNullable(declared)) && !schema.isEmpty()
        ? Map.of("anyOf", List.of(schema, Map.of("type", "null")))
        : schema;
  }

  private Map<String, Object> nonNull(JavaType type, @Nullable AnnotatedType declared) {
    if (type.hasRawClass(byte[].class)) {
      return with(Map.of("type", "string"), "contentEncoding", "base64");
    }
    if (type.hasRawClass(char[].class)) {
      return Map.of("type", "string");
    }
    BeanDescription bean = mapper.getSerializationConfig().introspect(type);
    if (type.isJavaLangObject() || depth > DEPTH_MAX || isCustom(bean.getClassInfo())) {
      return Map.of();
    }
    if (type.isContainerType()) {
      Map<String, Object> content = schema(type.getContentType(), contentOf(declared));
      return type.isMapLikeType()
          ? with(Map.of("type", "object"), "additionalProperties", content)
          : with(Map.of("type", "array"), "items", content);
    }
    if (type.isEnumType()) {
      return Map.of("enum", mapper.convertValue(type.getRawClass().getEnumConstants(), List.class));
    }
    String kind = kindOf(type);
    if (kind.equals("object") && !type.isAbstract() && bean.findJsonValueAccessor() == null) {
      return Map.of("$ref", "#/$defs/" + define(type, bean));
    }
    String format = kind.equals("string") ? FORMATS.get(type.getRawClass()) : null;
    Map<String, Object> schema = kind.isEmpty() ? Map.of() : Map.of("type", kind);
    return format == null ? schema : with(schema, "format", format);
  }

  private boolean isCustom(Annotated element) {
    return annotations.findSerializer(element) != null
        || annotations.findDeserializer(element) != null
        || annotations.findContentSerializer(element) != null
        || annotations.findSerializationConverter(element) != null
        || annotations.findFormat(element) != null
        || annotations.findPolymorphicTypeInfo(mapper.getSerializationConfig(), element) != null;
  }

  private static @Nullable AnnotatedType contentOf(@Nullable AnnotatedType container) {
    return switch (container) {
      case AnnotatedArrayType array -> array.getAnnotatedGenericComponentType();
      case AnnotatedParameterizedType generic ->
          List.of(generic.getAnnotatedActualTypeArguments()).getLast();
      case null, default -> null;
    };
  }

  private String define(JavaType type, BeanDescription bean) {
    String known = names.get(type);
    if (known != null) {
      return known;
    }
    String simple = type.getRawClass().getSimpleName().replaceAll("\\W", "_");
    String name = simple;
    for (int number = 2; names.containsValue(name); number++) {
      name = simple + number;
    }
    names.put(type, name);
    depth++;
    definitions.put(name, described(bean(bean), bean.findClassDescription()));
    depth--;
    return name;
  }

  private Map<String, Object> bean(BeanDescription bean) {
    Map<String, Object> properties = new LinkedHashMap<>();
    List<String> required = new ArrayList<>();
    for (BeanPropertyDefinition property : bean.findProperties()) {
      AnnotatedMember accessor = property.getAccessor();
      if (accessor == null
          || accessor.equals(bean.findAnyGetter())
          || annotations.findUnwrappingNameTransformer(accessor) != null) {
        continue;
      }
      AnnotatedType declared =
          switch (accessor.getMember()) {
            case Method getter -> getter.getAnnotatedReturnType();
            case Field field -> field.getAnnotatedType();
            default -> throw new IllegalStateException("unknown accessor " + accessor);
          };
      Map<String, Object> schema =
          isCustom(accessor) ? Map.of() : schema(accessor.getType(), declared);
      properties.put(
          property.getName(), described(schema, property.getMetadata().getDescription()));
      // The properties of a bean have defaults, and so can be absent.
      if (property.isRequired() || (property.hasConstructorParameter() && !isOptional(declared))) {
        required.add(property.getName());
      }
    }
    return object(properties, required);
  }

  private static Map<String, Object> object(Map<String, Object> properties, List<String> required) {
    Map<String, Object> schema = with(Map.of("type", "object"), "properties", properties);
    return required.isEmpty() ? schema : with(schema, "required", required);
  }

  private static Map<String, Object> described(Map<String, Object> schema, @Nullable String text) {
    return text == null ? schema : with(schema, "description", text);
  }

  private static Map<String, Object> with(Map<String, Object> schema, String key, Object value) {
    Map<String, Object> extended = new LinkedHashMap<>(schema);
    extended.put(key, value);
    return extended;
  }

  /** Asks the type's serializer which JSON type it writes. Returns "" if it does not say. */
  private String kindOf(JavaType type) {
    KindVisitor visitor = new KindVisitor();
    try {
      mapper.acceptJsonFormatVisitor(type, visitor);
    } catch (JsonMappingException e) {
      throw new IllegalArgumentException(
          type.toCanonical() + " cannot be mapped: " + e.getOriginalMessage(), e);
    }
    return visitor.kind;
  }

  /** Each method returns null, which tells the serializer to skip the details. */
  private static final class KindVisitor extends JsonFormatVisitorWrapper.Base {

    private String kind = "";

    @SuppressWarnings("TypeParameterUnusedInFormals")
    private <T> @Nullable T found(String type) {
      kind = type;
      return null;
    }

    @Override
    public @Nullable JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
      return found("object");
    }

    @Override
    public @Nullable JsonStringFormatVisitor expectStringFormat(JavaType type) {
      return found("string");
    }

    @Override
    public @Nullable JsonNumberFormatVisitor expectNumberFormat(JavaType type) {
      return found("number");
    }

    @Override
    public @Nullable JsonIntegerFormatVisitor expectIntegerFormat(JavaType type) {
      return found("integer");
    }

    @Override
    public @Nullable JsonBooleanFormatVisitor expectBooleanFormat(JavaType type) {
      return found("boolean");
    }
  }
}
