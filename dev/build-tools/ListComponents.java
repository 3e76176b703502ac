import io.starling.documents.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;

/**
 * Completes what a packaged tree tells of its components: {@code ListComponents TREE CONSOLE}. The
 * list in {@code legal/sbom.cdx.json}, which Maven has made of the libraries, gets the Java
 * runtime, the testkit and the console's packages. {@code legal/THIRD-PARTY.txt} lists the licenses
 * for people. Maven makes the list only online, and not in a minimal build. Without the list, the
 * second file says how to get it.
 *
 * <p>Runs with the libraries of the tree, of which it uses our JSON.
 */
final class ListComponents {
  private static final String RUNTIME = "OpenJDK";
  private static final String RUNTIME_LICENSE = "GPL-2.0-only WITH Classpath-exception-2.0";

  private static final String TESTKIT = "starling-testkit";
  private static final String OF_NPM = "pkg:npm/";

  private ListComponents() {}

  public static void main(String[] args) throws IOException {
    Path tree = Path.of(args[0]);
    Path legal = tree.resolve("legal");
    Path file = legal.resolve("sbom.cdx.json");
    if (Files.notExists(file)) {
      Files.createDirectories(legal);
      Files.writeString(
          legal.resolve("THIRD-PARTY.txt"),
          "This build did not list its components. Before you distribute it, build it again online"
              + " with ./mvnw -B package -DskipTests -P-minimal.\n");
      return;
    }
    Map<String, Object> document = new LinkedHashMap<>();
    object(Json.read(Files.readString(file)))
        .forEach((name, value) -> document.put(String.valueOf(name), value));
    List<Object> components = new ArrayList<>((List<?>) document.get("components"));
    // An offline build leaves the list of the build before, which has it already.
    components.removeIf(component -> RUNTIME.equals(object(component).get("name")));
    components.removeIf(component -> TESTKIT.equals(object(component).get("name")));
    components.removeIf(
        component -> String.valueOf(object(component).get("purl")).startsWith(OF_NPM));
    components.replaceAll(component -> asPackaged(object(component), tree.resolve("lib")));
    components.add(runtime(tree));
    components.add(testkit(tree, object(object(document.get("metadata")).get("component"))));
    components.addAll(ofConsole(Path.of(args[1])));
    document.put("components", components);
    Files.writeString(file, Json.write(document) + "\n");

    TreeSet<String> lines = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (Object component : components) {
      Map<?, ?> known = object(component);
      if (!"io.starling".equals(known.get("group"))) {
        lines.add(known.get("name") + " " + known.get("version") + ": " + licenses(known));
      }
    }
    Files.writeString(
        legal.resolve("THIRD-PARTY.txt"),
        "Starling is packaged with these components, under the licenses of their authors.\n\n"
            + String.join("\n", lines)
            + "\n\nThe licenses of the parts of OpenJDK are in runtime/legal.\n");
  }

  /** Some jars are packaged without their signatures: the list tells the hash of what is there. */
  private static Map<?, ?> asPackaged(Map<?, ?> component, Path lib) {
    Path jar = lib.resolve(component.get("name") + "-" + component.get("version") + ".jar");
    if (Files.notExists(jar)) {
      return component;
    }
    Map<String, String> hash = Map.of("alg", "SHA-256", "content", sha256(jar));
    if (component.get("hashes") instanceof List<?> published && published.contains(hash)) {
      return component;
    }
    Map<Object, Object> changed = new LinkedHashMap<>(component);
    changed.put("hashes", List.of(hash));
    return changed;
  }

  private static String sha256(Path file) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
      return HexFormat.of().formatHex(digest);
    } catch (IOException | NoSuchAlgorithmException failed) {
      throw new IllegalStateException("no hash of " + file, failed);
    }
  }

  private static Map<String, Object> runtime(Path tree) throws IOException {
    Properties release = new Properties();
    try (var in = Files.newInputStream(tree.resolve("runtime").resolve("release"))) {
      release.load(in);
    }
    String version = release.getProperty("JAVA_VERSION").replace("\"", "");
    Map<String, Object> component = new LinkedHashMap<>();
    component.put("type", "platform");
    component.put("name", RUNTIME);
    component.put("version", version);
    component.put("licenses", List.of(Map.of("expression", RUNTIME_LICENSE)));
    component.put("purl", "pkg:generic/openjdk@" + version);
    return component;
  }

  /** Maven omits the testkit, because the node does not depend on it. */
  private static Map<?, ?> testkit(Path tree, Map<?, ?> product) {
    String version = String.valueOf(product.get("version"));
    Map<String, Object> component = new LinkedHashMap<>();
    component.put("type", "library");
    component.put("group", "io.starling");
    component.put("name", TESTKIT);
    component.put("version", version);
    component.put("licenses", product.get("licenses"));
    component.put("purl", "pkg:maven/io.starling/" + TESTKIT + "@" + version + "?type=jar");
    return asPackaged(component, tree.resolve("clients/maven/io/starling", TESTKIT, version));
  }

  /** Returns the packages that the console contains; none where it was left out. */
  private static List<Object> ofConsole(Path console) throws IOException {
    List<Object> components = new ArrayList<>();
    if (Files.notExists(console.resolve("target/classes"))) {
      return components;
    }
    Map<?, ?> lock = object(Json.read(Files.readString(console.resolve("package-lock.json"))));
    object(lock.get("packages"))
        .forEach(
            (place, value) -> {
              Map<?, ?> installed = object(value);
              if (!place.equals("") && !Boolean.TRUE.equals(installed.get("dev"))) {
                String name = String.valueOf(place).replaceFirst(".*node_modules/", "");
                Map<String, Object> component = new LinkedHashMap<>();
                component.put("type", "library");
                component.put("name", name);
                component.put("version", installed.get("version"));
                component.put("licenses", List.of(Map.of("expression", installed.get("license"))));
                component.put("purl", OF_NPM + name + "@" + installed.get("version"));
                components.add(component);
              }
            });
    return components;
  }

  private static String licenses(Map<?, ?> component) {
    List<String> found = new ArrayList<>();
    if (component.get("licenses") instanceof List<?> licenses) {
      for (Object each : licenses) {
        Map<?, ?> license = object(each);
        Object expression = license.get("expression");
        Map<?, ?> named = expression == null ? object(license.get("license")) : Map.of();
        Object name = named.get("id") == null ? named.get("name") : named.get("id");
        found.add(String.valueOf(expression == null ? name : expression));
      }
    }
    return found.isEmpty() ? "no license is told" : String.join(" or ", found);
  }

  private static Map<?, ?> object(Object value) {
    return (Map<?, ?>) value;
  }
}
