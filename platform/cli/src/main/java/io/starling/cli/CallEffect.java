package io.starling.cli;

import io.starling.client.SessionInfo;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** How a call affects a script's kept sessions. A false positive only costs a login. */
record CallEffect(String procedure, List<?> args) {
  private static final String MASTER = "starling.master";

  private static final Pattern WITHOUT_CALLEE = Pattern.compile("(wamp|starling)\\.(?!try\\.).*");

  private static final Pattern READS =
      Pattern.compile(
          ".*\\.(count|diff|differences|export|get|grants|list|match|members|overview|status)");

  private static final Pattern ABOUT_SESSIONS =
      Pattern.compile(
          "(wamp|(com\\.(leapsight\\.)?)?bondy)\\..*"
              + "|starling\\.(?!session\\.self)"
              + "(backup|cluster|listener|node|presence|session|top|trace|why)\\b.*");

  private static final Pattern ABOUT_ACCESS =
      Pattern.compile(
          "starling\\.(grant|group|key|oauth2|openid|realm(?!\\.task)|source|ticket|user)\\..*");

  /** Grants apply to open sessions, and no login depends on a new realm or group yet. */
  private static final Pattern SPARES_LOGINS =
      Pattern.compile("starling\\.(grant\\..*|group\\.add|realm\\.create)");

  /** Returns whether an application may answer the call. */
  boolean reachesCallee() {
    return !WITHOUT_CALLEE.matcher(procedure).matches();
  }

  /** Returns whether the result can show or count other sessions. */
  boolean seesSessions() {
    return ABOUT_SESSIONS.matcher(procedure).matches();
  }

  /** Returns whether the call can end or alter a session, or the outcome of its next login. */
  boolean mayChangeLogin(SessionInfo session, boolean isCaller) {
    if (READS.matcher(procedure).matches()) {
      return false;
    }
    if (!ABOUT_ACCESS.matcher(procedure).matches()) {
      return seesSessions();
    }
    boolean isAboutUser = procedure.startsWith("starling.user.");
    if (isAboutUser && mayName(1, "username", session.authid())) {
      return true;
    }
    boolean isAboutItsRealm = mayName(0, "uri", session.realm());
    // The master realm can have another name, but only its sessions change other realms.
    boolean isOfMaster = session.realm().equals(MASTER) || (isCaller && !isAboutItsRealm);
    // In the master realm, even a new user matters, because it can invalidate the bootstrap token.
    // Any other realm can inherit from the changed realm.
    return isOfMaster
        ? isAboutItsRealm
        : !isAboutUser && !SPARES_LOGINS.matcher(procedure).matches();
  }

  /** An argument is a name, or a document that has the name under a key. */
  private boolean mayName(int index, String key, String name) {
    Object argument = index < args.size() ? args.get(index) : null;
    Object named = argument instanceof Map<?, ?> document ? document.get(key) : argument;
    return !(named instanceof String text) || text.equalsIgnoreCase(name);
  }
}
