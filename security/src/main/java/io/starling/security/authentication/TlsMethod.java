package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Attempt;
import io.starling.router.port.Authenticator.Step;
import io.starling.security.model.Role;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;
import org.jspecify.annotations.Nullable;

/**
 * {@code tls}: the client has presented a certificate from an authority that the listener trusts.
 * Its common name is the user's name or alias. If no user has that name, the client's source can
 * admit it with a group instead.
 */
final class TlsMethod implements Method {

  /**
   * Returns the common name of the client's certificate, or null if there is no certificate or not
   * exactly one name.
   */
  static @Nullable String nameIn(Attempt attempt) {
    String subject = attempt.origin().certificate();
    if (subject == null) {
      return null;
    }
    try {
      RDN[] names = new X500Name(subject).getRDNs(BCStyle.CN);
      boolean isOne = names.length == 1 && !names[0].isMultiValued();
      return isOne ? IETFUtils.valueToString(names[0].getFirst().getValue()) : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  @Override
  public void begin(Claim claim, Consumer<Step> next) {
    String name = nameIn(claim.attempt());
    Identity identity = claim.identity();
    String group = claim.defaultRole();
    if (identity == null && group != null) {
      next.accept(withoutAccount(claim, name, group));
      return;
    }
    boolean isHis =
        name != null
            && identity != null
            && (identity.user().username().equals(name)
                || identity.user().aliases().contains(name));
    next.accept(
        isHis
            ? claim.proven(Map.of())
            : claim.disproven("the certificate names another user: " + LoginLog.printable(name)));
  }

  private static Step withoutAccount(Claim claim, @Nullable String name, String group) {
    if (name == null || name.isEmpty() || Role.RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
      return claim.disprovenWithoutAccount(
          "the certificate needs exactly one common name, which must not be a reserved name");
    }
    if (!name.equals(claim.authid())) {
      return claim.disprovenWithoutAccount(
          "the certificate names another user: " + LoginLog.printable(name));
    }
    // A user whose single sign-on account is missing has no identity, but still owns the name.
    return claim.realm().userByNameOrAlias(name) == null
        ? claim.vouched(Set.of(group), Proof.LASTING)
        : claim.disprovenWithoutAccount(
            "the certificate's name already belongs to a user of this realm");
  }
}
