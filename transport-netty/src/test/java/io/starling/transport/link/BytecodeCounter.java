package io.starling.transport.link;

import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a program, and counts the bytecodes that it executes in Starling and in Netty's buffers. The
 * JDK's classes are not counted, so the result does not depend on its version.
 *
 * <p>Threads: only one thread may run counted code at a time.
 */
public final class BytecodeCounter extends ClassLoader {

  private static final List<String> methods = new ArrayList<>();
  private static final long[] counts = new long[1 << 16];
  private static boolean isCounting;

  private final ClassFile classFile = ClassFile.of(ClassFile.DebugElementsOption.DROP_DEBUG);

  private BytecodeCounter() {}

  /** Runs the main class that the first argument names, with the other arguments. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    var main = new BytecodeCounter().loadClass(arguments[0]).getMethod("main", String[].class);
    main.setAccessible(true);
    main.invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
  }

  /** Starts or stops counting. */
  public static void setCounting(boolean on) {
    isCounting = on;
  }

  /** Returns the counts by method name, and resets them. */
  public static Map<String, Long> take() {
    Map<String, Long> executed = new HashMap<>();
    for (int method = 0; method < methods.size(); method++) {
      if (counts[method] > 0) {
        executed.merge(methods.get(method), counts[method], Long::sum);
        counts[method] = 0;
      }
    }
    return executed;
  }

  /** Called by instrumented code at the end of each basic block. */
  public static void add(int method, int bytecodes) {
    if (isCounting) {
      counts[method] += bytecodes;
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    boolean isCounted = name.startsWith("io.starling.") || name.startsWith("io.netty.buffer.");
    if (name.equals(getClass().getName()) || !(isCounted || name.startsWith("io.netty."))) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (file == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = isCounted ? instrument(name, file.readAllBytes()) : file.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException unreadable) {
      throw new ClassNotFoundException(name, unreadable);
    }
  }

  private byte[] instrument(String name, byte[] original) {
    return classFile.transformClass(
        classFile.parse(original),
        (builder, element) -> {
          if (element instanceof MethodModel method) {
            int index = methods.size();
            methods.add(name.substring(name.lastIndexOf('.') + 1) + "." + method.methodName());
            builder.transformMethod(method, MethodTransform.transformingCode(new Blocks(index)));
          } else {
            builder.with(element);
          }
        });
  }

  /** Inserts a call of {@link #add} before each jump, and before each target of one. */
  private static final class Blocks implements CodeTransform {
    private static final ClassDesc COUNTER = ClassDesc.of(BytecodeCounter.class.getName());
    private static final MethodTypeDesc ADD = MethodTypeDesc.of(CD_void, CD_int, CD_int);

    private final int method;
    private int length;

    Blocks(int method) {
      this.method = method;
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (element instanceof Instruction instruction) {
        length++;
        switch (instruction.opcode().kind()) {
          case BRANCH, TABLE_SWITCH, LOOKUP_SWITCH, RETURN, THROW_EXCEPTION -> endBlock(code);
          default -> {}
        }
      } else if (element instanceof LabelTarget && length > 0) {
        endBlock(code);
      }
      code.with(element);
    }

    private void endBlock(CodeBuilder code) {
      code.loadConstant(method).loadConstant(length).invokestatic(COUNTER, "add", ADD);
      length = 0;
    }
  }
}
