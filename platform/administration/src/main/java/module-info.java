/**
 * Node administration: the procedures, the audit log, backups, and the first administrator's login.
 *
 * <p>Start here: {@link io.starling.administration.AdminProcedures}.
 */
module io.starling.administration {
  requires static transitive org.jspecify;
  requires transitive io.starling.router;
  requires transitive io.starling.security;
  requires transitive io.starling.settings;
  requires transitive io.starling.store;
  requires transitive io.starling.wamp;
  requires org.slf4j;

  exports io.starling.administration;
  exports io.starling.administration.audit;
  exports io.starling.administration.backup;
  exports io.starling.administration.bootstrap;
}
