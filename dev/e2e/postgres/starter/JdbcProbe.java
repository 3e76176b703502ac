package app;

import java.net.URI;
import java.sql.DriverManager;
import java.sql.SQLException;

/** For each URL, prints how the starter's Java service connects. */
final class JdbcProbe {
  public static void main(String[] urls) {
    for (String url : urls) {
      System.out.println(probe(URI.create(url)));
    }
  }

  private static String probe(URI url) {
    String[] login = url.getUserInfo().split(":");
    String address = url.getHost() + ":" + url.getPort() + url.getPath();
    String jdbc =
        "jdbc:postgresql://" + address + "?" + JdbcParameters.fromLibpq(url.getRawQuery());
    try (var connection = DriverManager.getConnection(jdbc, login[0], login[1]);
        var rows = connection.createStatement().executeQuery(System.getenv("QUERY"))) {
      rows.next();
      return rows.getString(1);
    } catch (SQLException e) {
      return "refused";
    }
  }
}
