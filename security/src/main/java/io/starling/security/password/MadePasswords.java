package io.starling.security.password;

import io.starling.security.document.PasswordMaker;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.PasswordRecord;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the records that it creates. A document can then be hashed before a change begins, and
 * parsed again quickly inside the change, which blocks others.
 *
 * <p>Threads: as the maker. It holds plain passwords, so keep it for one call only.
 */
public final class MadePasswords implements PasswordMaker {

  private static final Uri NO_REALM = Uri.of("");

  private final PasswordMaker maker;
  private final Map<Asked, List<PasswordRecord>> made = new ConcurrentHashMap<>();

  private record Asked(Uri realm, String username, String password, List<AuthMethod> methods) {
    @Override
    public String toString() {
      return realm + " " + username;
    }
  }

  public MadePasswords(PasswordMaker maker) {
    this.maker = maker;
  }

  @Override
  public List<PasswordRecord> make(String password, List<AuthMethod> methods) {
    return make(maker, new Asked(NO_REALM, "", password, methods));
  }

  @Override
  public PasswordMaker of(Uri realm, String username) {
    PasswordMaker own = maker.of(realm, username);
    return (password, methods) -> make(own, new Asked(realm, username, password, methods));
  }

  private List<PasswordRecord> make(PasswordMaker by, Asked asked) {
    List<PasswordRecord> present = made.get(asked);
    if (present == null) {
      present = by.make(asked.password(), asked.methods());
      made.put(asked, present);
    }
    return present;
  }
}
