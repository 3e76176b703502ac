package io.starling.client.mapping;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;

/**
 * Refuses the trees and annotations of Jackson 3. Jackson 2 would write such a tree as a bean, and
 * ignore the annotations. The checks run when a mapper first meets a type, and not for each value.
 */
final class Jackson3Guard {

  private static final String JACKSON_2 = "com.fasterxml.jackson.";
  private static final String JACKSON_3 = "tools.jackson.";

  private Jackson3Guard() {}

  static SimpleModule module() {
    return new SimpleModule(Jackson3Guard.class.getName())
        .setSerializerModifier(new Writing())
        .setDeserializerModifier(new Reading());
  }

  /**
   * Returns a guarded copy of an application's mapper. Its own subclass may not support copying.
   */
  static ObjectMapper around(ObjectMapper custom) {
    return custom.getClass().getName().startsWith(JACKSON_2)
        ? custom.copy().registerModule(module())
        : custom;
  }

  private static void checkBeanClass(BeanDescription bean) {
    if (bean.getBeanClass().getName().startsWith(JACKSON_3)) {
      throw new IllegalArgumentException(
          bean.getBeanClass().getName()
              + " belongs to Jackson 3, but the client uses Jackson 2. Use a record or a Map;"
              + " your mapper converts a tree with treeToValue and valueToTree");
    }
  }

  private static void checkAnnotations(BeanDescription bean) {
    Class<?> type = bean.getBeanClass();
    List<Annotation> ofClass = new ArrayList<>();
    ClassUtil.findRawSuperTypes(type, null, true)
        .forEach(each -> ofClass.addAll(List.of(each.getDeclaredAnnotations())));
    checkAnnotations(type.getName(), ofClass);
    for (BeanPropertyDefinition property : bean.findProperties()) {
      AnnotatedMember member = property.getPrimaryMember();
      if (member != null && member.getAllAnnotations() != null) {
        checkAnnotations(
            type.getName() + "." + property.getInternalName(),
            member.getAllAnnotations().annotations());
      }
    }
  }

  /** An element that serves both versions has each annotation twice. */
  private static void checkAnnotations(String element, Iterable<Annotation> annotations) {
    List<String> names = new ArrayList<>();
    annotations.forEach(annotation -> names.add(annotation.annotationType().getName()));
    for (String name : names) {
      String equivalent = name.replace(JACKSON_3, JACKSON_2);
      if (name.startsWith(JACKSON_3 + "databind.") && !names.contains(equivalent)) {
        throw new IllegalArgumentException(
            element
                + " has @"
                + name
                + " from Jackson 3, but the client uses Jackson 2. Add @"
                + equivalent);
      }
    }
  }

  private static final class Writing extends BeanSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> serializer) {
      if (serializer instanceof BeanSerializerBase) {
        checkBeanClass(bean);
        checkAnnotations(bean);
      }
      return serializer;
    }

    @Override
    public JsonSerializer<?> modifyEnumSerializer(
        SerializationConfig config,
        JavaType type,
        BeanDescription bean,
        JsonSerializer<?> serializer) {
      checkAnnotations(bean);
      return serializer;
    }
  }

  private static final class Reading extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public BeanDeserializerBuilder updateBuilder(
        DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
      checkBeanClass(bean);
      checkAnnotations(bean);
      return builder;
    }

    @Override
    public JsonDeserializer<?> modifyEnumDeserializer(
        DeserializationConfig config,
        JavaType type,
        BeanDescription bean,
        JsonDeserializer<?> deserializer) {
      checkAnnotations(bean);
      return deserializer;
    }
  }
}
