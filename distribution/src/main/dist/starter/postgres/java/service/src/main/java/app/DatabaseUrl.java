package app;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** Translates DATABASE_URL, which the node and psql also use, for JDBC. */
@Component
class DatabaseUrl implements JdbcConnectionDetails {
  private static final Pattern FORMAT =
      Pattern.compile("postgres(ql)?://((?<user>[^:/]*)(:(?<password>[^/]*))?@)?(?<address>.+)");

  private final Matcher parts;

  DatabaseUrl(@Value("${database.url}") String url) {
    parts = FORMAT.matcher(url);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "Set DATABASE_URL to postgresql://USER:PASSWORD@HOST/DATABASE");
    }
  }

  @Override
  public String getJdbcUrl() {
    String[] address = parts.group("address").split("\\?", 2);
    String query = address.length == 2 ? "?" + JdbcParameters.fromLibpq(address[1]) : "";
    return "jdbc:postgresql://" + address[0] + query;
  }

  @Override
  public String getUsername() {
    return decode(parts.group("user"));
  }

  @Override
  public String getPassword() {
    return decode(parts.group("password"));
  }

  private static String decode(String part) {
    return part == null ? null : StringUtils.uriDecode(part, UTF_8);
  }
}
