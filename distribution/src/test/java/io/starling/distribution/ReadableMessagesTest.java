package io.starling.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.starling.testing.FullTier;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Finds code that would show {@code PT10S} or a Netty exception to a user. It reads the class files
 * of all modules, because most such messages appear only when something fails.
 */
@FullTier
class ReadableMessagesTest {

  /** Methods that turn their last operand into a string. Concatenation compiles to the first. */
  private static final Set<String> STRINGIFYING =
      Set.of("valueOf", "toString", "append", "addKeyValue");

  /** Messages of these types can be null, or the {@code toString} of a wrapped exception. */
  private static final Set<String> UNSPECIFIC =
      Set.of("Throwable", "CompletionException", "ExecutionException", "DecoderException");

  /** These packages use no Netty channels, or translate failures themselves. */
  private static final Pattern WITHOUT_NETTY =
      Pattern.compile("io/starling/(store|settings|events|kafka|rabbitmq|wamp/text)/.*");

  @Test
  void noMessageShowsAnIsoDurationOrAnExceptionClass() throws IOException {
    List<String> findings = new ArrayList<>();
    List<URI> files = productClasses();
    for (URI file : files) {
      try (InputStream in = file.toURL().openStream()) {
        findings.addAll(findIn(ClassFile.of().parse(in.readAllBytes())));
      }
    }

    assertThat(files).hasSizeGreaterThan(1_000);
    assertThat(String.join("\n", findings)).isEmpty();
  }

  @Test
  void eachKindOfMistakeIsFound() throws IOException {
    try (InputStream in = getClass().getResourceAsStream("ReadableMessagesTest$Mistakes.class")) {
      assertThat(findIn(ClassFile.of().parse(in.readAllBytes()))).hasSize(5);
    }
  }

  /** Five messages that the search must find. */
  record Mistakes(Duration timeout) {
    List<String> all(Duration delay, Throwable cause, IOException failure) {
      return List.of(
          "after " + timeout,
          "in " + delay,
          "failed: " + failure,
          cause.getMessage(),
          cause.getClass().getSimpleName());
    }
  }

  private static List<URI> productClasses() {
    List<URI> files = new ArrayList<>();
    new ClassFileImporter()
        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
        .withImportOption(location -> !location.contains("-tests.jar"))
        .withImportOption(location -> !location.contains("io/starling/testing/"))
        .withImportOption(
            location -> {
              files.add(location.asURI());
              return false; // Only the locations are needed.
            })
        .importPackages("io.starling");
    return files.stream().filter(file -> file.toString().endsWith(".class")).distinct().toList();
  }

  private static List<String> findIn(ClassModel model) {
    String place = model.thisClass().asInternalName();
    List<String> findings = new ArrayList<>();
    model.methods().stream()
        .filter(method -> !method.methodName().equalsString("toString"))
        .forEach(method -> method.code().ifPresent(code -> new Scan(place, findings).of(code)));
    return findings;
  }

  /** Follows the static type of the value that the previous instruction has pushed. */
  private static final class Scan {
    private final String place;
    private final List<String> findings;
    private final List<LocalVariable> variables = new ArrayList<>();
    private final Map<Integer, ClassDesc> slots = new HashMap<>();
    private String top = "";
    private int line;

    Scan(String place, List<String> findings) {
      this.place = place;
      this.findings = findings;
    }

    void of(CodeModel code) {
      for (CodeElement element : code) {
        switch (element) {
          case LocalVariable variable -> variables.add(variable);
          case LabelTarget target -> enter(target.label());
          case LineNumber number -> line = number.line();
          case InvokeInstruction call -> invoke(call);
          case FieldInstruction field -> top = field.typeSymbol().displayName();
          case TypeCheckInstruction cast -> top = cast.type().asSymbol().displayName();
          case LoadInstruction load ->
              top = slots.getOrDefault(load.slot(), ConstantDescs.CD_void).displayName();
          case Instruction _ -> top = "";
          default -> {}
        }
      }
    }

    private void enter(Label label) {
      variables.stream()
          .filter(it -> it.endScope().equals(label))
          .forEach(it -> slots.remove(it.slot()));
      variables.stream()
          .filter(it -> it.startScope().equals(label))
          .forEach(it -> slots.put(it.slot(), it.typeSymbol()));
    }

    private void invoke(InvokeInstruction call) {
      String method = call.name().stringValue();
      boolean isStringified =
          STRINGIFYING.contains(method)
              || (call.owner().asInternalName().equals("org/slf4j/Logger")
                  && call.typeSymbol().parameterList().contains(ConstantDescs.CD_Object));
      boolean isFailure =
          (top.equals("Throwable") || top.endsWith("Exception"))
              && !WITHOUT_NETTY.matcher(place).matches();
      if (isStringified && top.equals("Duration")) {
        findings.add(place + ":" + line + " needs DurationText.of");
      } else if ((isStringified && isFailure)
          || (method.equals("getMessage") && isFailure && UNSPECIFIC.contains(top))
          || (method.equals("getSimpleName") && top.equals("Class of a failure"))) {
        findings.add(place + ":" + line + " needs FailureText.of");
      }
      top =
          method.equals("getClass") && isFailure
              ? "Class of a failure"
              : call.typeSymbol().returnType().displayName();
    }
  }
}
