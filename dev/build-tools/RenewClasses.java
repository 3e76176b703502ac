import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Gives the classes of a jar the form of Java 8: {@code RenewClasses JAR}. Java verifies older ones
 * at each start in a slow way, and takes none of them into the cache of classes. The code stays as
 * it is, with the stack maps that it lacks. A jar that was renewed before is left alone.
 */
final class RenewClasses {
  private static final String NOTICE = "META-INF/CHANGES-FOR-STARLING.txt";
  private static final String CHANGES =
      "The class files have got the version of Java 8 and stack maps. Their code is unchanged.\n";

  private RenewClasses() {}

  public static void main(String[] args) throws IOException {
    Path file = Path.of(args[0]);
    Path renewed = Path.of(args[0] + ".new");
    try (ZipFile jar = new ZipFile(file.toFile())) {
      if (jar.getEntry(NOTICE) != null) {
        return;
      }
      try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(renewed))) {
        ClassFile classes = classes(jar);
        for (ZipEntry entry : Collections.list(jar.entries())) {
          byte[] bytes = read(jar, entry);
          boolean isCode =
              entry.getName().endsWith(".class") && !entry.getName().endsWith("module-info.class");
          write(out, entry, isCode ? renewed(classes, bytes) : bytes);
        }
        ZipEntry notice = new ZipEntry(NOTICE);
        notice.setTime(jar.entries().nextElement().getTime());
        write(out, notice, CHANGES.getBytes(StandardCharsets.US_ASCII));
      }
    }
    Files.move(renewed, file, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Returns a writer of stack maps, which have to know what the classes extend. */
  private static ClassFile classes(ZipFile jar) {
    ClassHierarchyResolver own = ClassHierarchyResolver.ofResourceParsing(type -> open(jar, type));
    return ClassFile.of(
        ClassFile.ClassHierarchyResolverOption.of(
            own.orElse(ClassHierarchyResolver.defaultResolver())),
        ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
  }

  private static InputStream open(ZipFile jar, ClassDesc type) {
    String name = type.descriptorString();
    ZipEntry entry = jar.getEntry(name.substring(1, name.length() - 1) + ".class");
    try {
      return entry == null ? null : jar.getInputStream(entry);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] renewed(ClassFile classes, byte[] bytes) {
    ClassModel old = classes.parse(bytes);
    return old.majorVersion() >= ClassFile.JAVA_8_VERSION
        ? bytes
        : classes.transformClass(
            old,
            ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
                .andThen(
                    ClassTransform.endHandler(
                        made -> made.withVersion(ClassFile.JAVA_8_VERSION, 0))));
  }

  private static byte[] read(ZipFile jar, ZipEntry entry) throws IOException {
    try (InputStream in = jar.getInputStream(entry)) {
      return in.readAllBytes();
    }
  }

  private static void write(ZipOutputStream out, ZipEntry like, byte[] bytes) throws IOException {
    ZipEntry entry = new ZipEntry(like.getName());
    entry.setTime(like.getTime());
    out.putNextEntry(entry);
    out.write(bytes);
    out.closeEntry();
  }
}
