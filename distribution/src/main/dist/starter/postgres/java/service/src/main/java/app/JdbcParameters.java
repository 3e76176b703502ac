package app;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Translates a URL's parameters where JDBC has other TLS rules than libpq, and thus psql. */
final class JdbcParameters {
  private JdbcParameters() {}

  static String fromLibpq(String query) {
    Map<String, String> parameters = new LinkedHashMap<>();
    for (String parameter : query.split("&")) {
      String[] parts = parameter.split("=", 2);
      parameters.put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    parameters.replace("sslmode", "no-verify", "require");
    String mode = parameters.getOrDefault("sslmode", parameters.containsKey("ssl") ? "" : "prefer");
    if (parameters.remove("sslrootcert", "system")) {
      parameters.put("sslmode", "verify-full");
      parameters.put("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
    } else if (parameters.containsKey("sslrootcert") && mode.matches("allow|prefer|require")) {
      parameters.put("sslmode", "verify-ca"); // An authority turns the verification on.
    }
    return parameters.entrySet().stream()
        .map(parameter -> parameter.getKey() + "=" + parameter.getValue())
        .collect(Collectors.joining("&"));
  }
}
