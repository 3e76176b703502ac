package io.starling.simulator;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.function.Consumer;

/**
 * Rewrites a class for the simulation. It makes these changes:
 *
 * <ul>
 *   <li>Uses of members that have a {@link Replaces} method call that method.
 *   <li>{@code synchronized} uses {@link Monitors}.
 *   <li>Hash codes do not depend on object identity, so hash tables have a repeatable order.
 *   <li>Class initializers get random numbers that do not depend on the seed.
 * </ul>
 */
final class ClassRewriter {

  private static final ClassDesc MONITORS = ClassDesc.of(Monitors.class.getName());
  private static final ClassDesc RANDOMNESS = ClassDesc.of(Randomness.class.getName());
  private static final MethodTypeDesc TAKES_OBJECT = MethodTypeDesc.of(CD_void, CD_Object);
  private static final String HASH_FIELD = "simulated$hash";

  private final Replacements replacements =
      new Replacements(
          Clocks.class,
          Machine.class,
          Monitors.class,
          Randomness.class,
          RealTime.class,
          Sockets.class,
          Threads.class,
          TimedWaits.class,
          VirtualWait.class);
  private final ClassFile files;

  ClassRewriter(ClassLoader source) {
    files =
        ClassFile.of(
            ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(source).cached()));
  }

  byte[] rewrite(byte[] bytes) {
    ClassModel type = files.parse(bytes);
    return files.build(
        type.thisClass(),
        ConstantPoolBuilder.of(type),
        out -> {
          type.forEach(
              element -> {
                if (element instanceof MethodModel method && needsRewriting(type, method)) {
                  rewrite(type, method, out);
                } else {
                  out.with(element);
                }
              });
          if (usesIdentityHash(type)) {
            addHashCode(type.thisClass().asSymbol(), out);
          }
        });
  }

  private boolean needsRewriting(ClassModel type, MethodModel method) {
    return isBracketed(method)
        || method.code().stream()
            .flatMap(CodeModel::elementStream)
            .anyMatch(element -> replacement(type, method, element) != null);
  }

  private void rewrite(ClassModel type, MethodModel method, ClassBuilder out) {
    out.transformMethod(
        method,
        (builder, element) -> {
          switch (element) {
            case AccessFlags flags ->
                builder.withFlags(flags.flagsMask() & ~ClassFile.ACC_SYNCHRONIZED);
            case CodeModel body -> builder.withCode(code -> rewrite(type, method, body, code));
            default -> builder.with(element);
          }
        });
  }

  private void rewrite(ClassModel type, MethodModel method, CodeModel body, CodeBuilder code) {
    boolean isBracketed = isBracketed(method);
    if (isBracketed) {
      bracket("enter", type, method, code);
    }
    Label start = code.newBoundLabel();
    for (CodeElement element : body) {
      if (isBracketed && element instanceof ReturnInstruction) {
        bracket("exit", type, method, code);
      }
      Consumer<CodeBuilder> replacement = replacement(type, method, element);
      if (replacement == null) {
        code.with(element);
      } else {
        replacement.accept(code);
      }
    }
    if (isBracketed) {
      Label handler = code.newBoundLabel();
      bracket("exit", type, method, code);
      code.athrow().exceptionCatchAll(start, handler, handler);
    }
  }

  /** Returns whether the simulation has to know when a method is entered and exited. */
  private static boolean isBracketed(MethodModel method) {
    return method.flags().has(AccessFlag.SYNCHRONIZED)
        || method.methodName().equalsString(CLASS_INIT_NAME);
  }

  private static void bracket(
      String action, ClassModel type, MethodModel method, CodeBuilder code) {
    if (method.methodName().equalsString(CLASS_INIT_NAME)) {
      code.invokestatic(RANDOMNESS, action + "Initializer", MTD_void);
      return;
    }
    if (method.flags().has(AccessFlag.STATIC)) {
      code.ldc(type.thisClass());
    } else {
      code.aload(0);
    }
    code.invokestatic(MONITORS, action, TAKES_OBJECT);
  }

  /** Returns what writes the code that replaces an instruction, or null if it stays. */
  private Consumer<CodeBuilder> replacement(
      ClassModel type, MethodModel method, CodeElement element) {
    return switch (element) {
      case MonitorInstruction monitor ->
          code ->
              code.invokestatic(
                  MONITORS,
                  monitor.opcode() == Opcode.MONITORENTER ? "enter" : "exit",
                  TAKES_OBJECT);
      case InvokeInstruction call when !isSuperCall(type, method, call) -> replacement(call);
      case InvokeDynamicInstruction site
          when site.name().equalsString("hashCode") && isRecord(type) ->
          code -> hashComponents(type, code);
      case InvokeDynamicInstruction site -> replacement(site);
      case FieldInstruction field when field.opcode() == Opcode.GETSTATIC -> {
        DirectMethodHandleDesc target =
            replacements.find(
                field.owner().asSymbol(), field.name().stringValue(), List.of(), false);
        yield target == null ? null : code -> call(target, code);
      }
      default -> null;
    };
  }

  private static boolean isSuperCall(ClassModel type, MethodModel method, InvokeInstruction call) {
    return call.opcode() == Opcode.INVOKESPECIAL
        && call.owner().equals(type.superclass().orElseThrow())
        && call.name().equals(method.methodName());
  }

  private Consumer<CodeBuilder> replacement(InvokeInstruction call) {
    boolean isConstructor = call.name().equalsString(Replaces.CONSTRUCTOR);
    DirectMethodHandleDesc target =
        replacements.find(
            call.owner().asSymbol(),
            call.name().stringValue(),
            call.typeSymbol().parameterList(),
            !isConstructor && call.opcode() != Opcode.INVOKESTATIC);
    if (target == null) {
      return null;
    }
    ClassDesc expected = call.typeSymbol().returnType();
    return code -> {
      call(target, code);
      if (isConstructor) {
        code.dup_x2().pop().pop2(); // Drops both references to the uninitialized object.
      } else if (!expected.equals(target.invocationType().returnType())) {
        code.checkcast(expected);
      }
    };
  }

  /** Replaces the targets of method references, such as {@code System::nanoTime}. */
  private Consumer<CodeBuilder> replacement(InvokeDynamicInstruction site) {
    if (!site.bootstrapMethod().methodName().equals("metafactory")) {
      return null;
    }
    ConstantDesc[] arguments = site.bootstrapArgs().toArray(ConstantDesc[]::new);
    DirectMethodHandleDesc original = (DirectMethodHandleDesc) arguments[1];
    DirectMethodHandleDesc target =
        replacements.find(
            original.owner(),
            original.methodName(),
            MethodTypeDesc.ofDescriptor(original.lookupDescriptor()).parameterList(),
            original.kind() == DirectMethodHandleDesc.Kind.VIRTUAL
                || original.kind() == DirectMethodHandleDesc.Kind.INTERFACE_VIRTUAL);
    if (target == null) {
      return null;
    }
    arguments[1] = target;
    MethodTypeDesc captured =
        site.typeSymbol().parameterCount() == 0
            ? site.typeSymbol()
            : site.typeSymbol().changeParameterType(0, target.invocationType().parameterType(0));
    return code ->
        code.invokedynamic(
            DynamicCallSiteDesc.of(
                site.bootstrapMethod(), site.name().stringValue(), captured, arguments));
  }

  private static void call(DirectMethodHandleDesc target, CodeBuilder code) {
    code.invokestatic(target.owner(), target.methodName(), target.invocationType());
  }

  private static boolean isRecord(ClassModel type) {
    return type.superclass().orElseThrow().name().equalsString("java/lang/Record");
  }

  /** Computes the hash code of the record on the stack; enum constants count by their ordinal. */
  private static void hashComponents(ClassModel record, CodeBuilder code) {
    code.pop().iconst_0();
    for (FieldModel field : record.fields()) {
      if (!field.flags().has(AccessFlag.STATIC)) {
        ClassDesc type = field.fieldTypeSymbol();
        ClassDesc argument =
            switch (type.descriptorString()) {
              case "Z", "B", "C", "S" -> CD_int;
              default -> type.isPrimitive() ? type : CD_Object;
            };
        code.aload(0)
            .getfield(record.thisClass().asSymbol(), field.fieldName().stringValue(), type)
            .invokestatic(RANDOMNESS, "hash", MethodTypeDesc.of(CD_int, CD_int, argument));
      }
    }
  }

  private static boolean usesIdentityHash(ClassModel type) {
    return !type.flags().has(AccessFlag.INTERFACE)
        && type.superclass().orElseThrow().asSymbol().equals(CD_Object)
        && type.methods().stream()
            .noneMatch(method -> method.methodName().equalsString("hashCode"));
  }

  private static void addHashCode(ClassDesc type, ClassBuilder out) {
    out.withField(HASH_FIELD, CD_int, ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC);
    out.withMethodBody(
        "hashCode",
        MethodTypeDesc.of(CD_int),
        ClassFile.ACC_PUBLIC,
        code ->
            code.aload(0)
                .dup()
                .getfield(type, HASH_FIELD, CD_int)
                .ldc(type)
                .invokestatic(
                    RANDOMNESS, "identityHash", MethodTypeDesc.of(CD_int, CD_int, CD_Class))
                .dup_x1()
                .putfield(type, HASH_FIELD, CD_int)
                .ireturn());
  }
}
