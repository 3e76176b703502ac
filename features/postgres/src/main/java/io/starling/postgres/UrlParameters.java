package io.starling.postgres;

import io.starling.settings.ConfigException;
import java.util.Map;
import java.util.Set;

/**
 * The parameters that a connection string can have. An unknown one is refused, because it can be a
 * misspelt demand for TLS.
 */
final class UrlParameters {

  private static final Set<String> WITH_ANY_VALUE =
      names(
          """
          host port dbname user password options application_name fallback_application_name
          sslrootcert sslcert sslkey
          """);

  /** These tune pools, caches, name lookups or idle connections, and an outbox has none. */
  private static final Set<String> WITHOUT_EFFECT =
      names(
          """
          client_encoding keepalives keepalives_idle keepalives_interval keepalives_count
          tcp_user_timeout load_balance_hosts sslcompression krbsrvname gsslib gssdelegation
          max_protocol_version schema currentSchema search_path pgbouncer supa workaround pool
          pool_mode pool_size pool_timeout pool_max_conns pool_min_conns connection_limit
          socket_timeout max_idle_connection_lifetime max_connection_lifetime statement_cache_size
          prepared_statements prepareThreshold default_query_exec_mode reWriteBatchedInserts
          stringtype tcpKeepAlive socketTimeout loginTimeout loadBalanceHosts uselibpqcompat
          serverVersion charset encoding reconnect timezone TimeZone
          """);

  private static final Map<String, Values> RESTRICTED =
      Map.ofEntries(
          oneOf("sslmode", "verify-full|verify-ca|require|no-verify|prefer|allow|disable"),
          oneOf("ssl", "true|require|false"),
          oneOf("sslaccept", "strict|accept_invalid_certs"),
          oneOf("sslnegotiation", "postgres|direct"),
          oneOf("sslsni", "1"),
          oneOf("sslcertmode", "allow"),
          oneOf("ssl_min_protocol_version", "TLSv1|TLSv1.1|TLSv1.2"),
          oneOf("ssl_max_protocol_version", "TLSv1.3"),
          oneOf("min_protocol_version", "3.0"),
          oneOf("channel_binding", "require|prefer|disable"),
          oneOf("gssencmode", "prefer|disable"),
          oneOf("target_session_attrs", "read-write|primary|any|prefer-standby"),
          Map.entry("connect_timeout", new Values("\\d{1,6}", "a number of seconds")),
          Map.entry(
              "require_auth",
              new Values(
                  "(!?(password|md5|gss|sspi|scram-sha-256|none)(,|$)){1,6}",
                  "a list of password, md5, scram-sha-256 or none")));

  private static final Map<String, String> REMEDIES =
      Map.of(
          "hostaddr", "write the address as the host",
          "passfile", "set password: {file: PATH} next to the URL",
          "service", "write the service's parameters in the URL",
          "sslpassword", "decrypt the key, and set tls.key",
          "sslidentity", "convert the file to PEM, and set tls.certificate and tls.key",
          "sslfactory", "use sslmode and tls.ca",
          "socketFactory", "connect through the provider's proxy",
          "requiressl", "use sslmode");

  private record Values(String pattern, String description) {}

  private UrlParameters() {}

  /** Refuses a parameter whose meaning the node cannot honor. */
  static void check(String name, String value) {
    Values allowed = RESTRICTED.get(name);
    if (allowed != null && !value.matches(allowed.pattern)) {
      throw ConfigException.of("url", "the parameter " + name + " must be " + allowed.description);
    }
    if (allowed == null && !WITH_ANY_VALUE.contains(name) && !WITHOUT_EFFECT.contains(name)) {
      throw ConfigException.of(
          "url",
          "the parameter "
              + name
              + " is not supported; "
              + REMEDIES.getOrDefault(name, "correct or remove it"));
    }
  }

  private static Set<String> names(String list) {
    return Set.of(list.strip().split("\\s+", -1));
  }

  private static Map.Entry<String, Values> oneOf(String name, String choices) {
    return Map.entry(name, new Values(choices.replace(".", "\\."), choices.replace("|", " or ")));
  }
}
