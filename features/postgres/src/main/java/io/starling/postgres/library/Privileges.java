package io.starling.postgres.library;

import io.starling.postgres.TableName;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Reads from the catalog who can use an outbox's two tables. */
final class Privileges {

  /**
   * For each command that row-level security applies to, builds a condition under which it reaches
   * all rows. A policy that reads a column counts as false.
   */
  private static final String POLICIES =
      """
      SELECT relation, coalesce(string_agg(test, ' OR ') FILTER (WHERE polpermissive), 'false'),
        coalesce(string_agg(test, ' AND ') FILTER (WHERE NOT polpermissive), 'true')
      FROM (VALUES ('{table}', 'r', 'SELECT'), ('{table}', 'w', 'UPDATE'), ('{table}', 'd', 'DELETE'),
        ('{owner}', 'r', 'SELECT'), ('{owner}', 'w', 'UPDATE')) AS needed (relation, command, privilege)
      LEFT JOIN (
        SELECT *, CASE WHEN polqual::text LIKE '%{VAR %' THEN 'false' ELSE pg_get_expr(polqual, polrelid) END AS test
        FROM pg_policy
        WHERE EXISTS (SELECT FROM unnest(polroles) AS id WHERE id = 0 OR pg_has_role(id, 'USAGE'))
      ) AS policy ON polrelid = relation::regclass AND polcmd::text IN ('*', command)
      WHERE row_security_active(relation) AND has_table_privilege(relation, privilege)
      GROUP BY relation, command
      """;

  private static final String WIDE_ROLES =
      """
      SELECT DISTINCT name FROM (%s) AS wide (name), pg_class AS class
      WHERE class.oid IN ('{table}'::regclass, '{owner}'::regclass)
        AND (has_any_column_privilege(name, class.oid, 'SELECT, INSERT, UPDATE')
          OR has_table_privilege(name, class.oid, 'DELETE, TRUNCATE'))
        AND (NOT relrowsecurity OR EXISTS (
          SELECT FROM pg_policy, unnest(polroles) AS id WHERE polrelid = class.oid AND polpermissive
            AND (id = 0 OR pg_has_role(to_regrole(name), id, 'USAGE'))))
      ORDER BY name
      """
          .replace("%s", TableName.WIDE_ROLES);

  private record Condition(String table, String permissive, String restrictive) {}

  private Privileges() {}

  /** Fails if a policy can hide rows, which would then wait while the outbox looks idle. */
  static void requireAllRows(SqlSession session) throws IOException {
    for (Condition each :
        Set.copyOf(
            session.query(
                POLICIES,
                row -> new Condition(row.getString(1), row.getString(2), row.getString(3))))) {
      String sql = "SELECT (" + each.permissive + ") AND " + each.restrictive;
      if (!List.of(true).equals(session.tryScript(sql, row -> row.getBoolean(1)))) {
        throw new IOException(
            "row-level security can hide rows from Starling's user; exempt that user from"
                + " restrictive policies, and run: CREATE POLICY starling ON "
                + each.table
                + " TO "
                + session
                    .query("SELECT quote_ident(current_user)", row -> row.getString(1))
                    .getFirst()
                + " USING (true)");
      }
    }
  }

  static List<String> wideRoles(SqlSession session) throws IOException {
    return session.query(WIDE_ROLES, row -> row.getString(1));
  }
}
