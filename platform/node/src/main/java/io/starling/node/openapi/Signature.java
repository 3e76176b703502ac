package io.starling.node.openapi;

import io.starling.administration.AdminProcedure;
import io.starling.administration.Argument;
import io.starling.node.openapi.Shape.Field;
import io.starling.node.openapi.Shape.Plain;
import java.util.List;

/** The parsed shapes of a procedure. */
record Signature(AdminProcedure procedure, Shape object, Shape result) {

  static Signature read(AdminProcedure procedure, Components components) {
    return new Signature(
        procedure,
        components.read(procedure.objectShape()),
        components.read(procedure.resultShape()));
  }

  static boolean isObject(Argument argument) {
    return argument.kind() == Argument.Kind.OBJECT || argument.kind() == Argument.Kind.DOCUMENT;
  }

  String uri() {
    return "starling." + procedure.name();
  }

  Field field(Argument argument) {
    boolean isKeyword = procedure.keywords().contains(argument);
    Shape shape =
        switch (argument.kind()) {
          case TEXT -> Plain.STRING;
          case NUMBER -> Plain.INTEGER;
          case DURATION -> Plain.STRING.or(Plain.INTEGER);
          case INSTANT -> Plain.INSTANT;
          case UNIX_MILLIS -> Plain.INSTANT.or(Plain.INTEGER);
          case FLAG -> Plain.BOOLEAN;
          case ARRAY -> new Shape.ListOf(Plain.ANY);
          case OBJECT, DOCUMENT -> isKeyword ? Shape.mapOf(Plain.ANY) : object;
        };
    return new Field(argument.name(), shape, isKeyword || argument.isOptional());
  }

  /** Returns an object that has a field for each argument. */
  Shape fields(List<Argument> arguments) {
    return new Shape.Fields(arguments.stream().<Shape.Member>map(this::field).toList());
  }
}
