package io.starling.security.durable;

import io.starling.security.authentication.LoginSecret;
import io.starling.store.Cell;
import io.starling.store.Conflicts;
import io.starling.store.Key;
import java.util.Comparator;
import java.util.List;

/**
 * Resolves concurrent changes of two nodes. Removing a user's group or key wins, and so does
 * disabling a user. Of two realms, users or groups with the same name, the older wins, unless a
 * configuration created it on an empty disk. The first login secret wins; otherwise the later
 * change does. Edits of different settings are all kept: see {@link EditedForm}. For grants, see
 * {@link CarriedPermissions}.
 */
public final class MergeRules implements Conflicts {

  private static final Comparator<Cell> OBJECT =
      Comparator.comparingLong(MergeRules::made)
          .reversed()
          .thenComparing(LATEST.order(new Key("", EntryForms.REALM, "")));

  private static final Comparator<Cell> USER =
      Comparator.comparing(MergeRules::takesAway).thenComparing(OBJECT);

  /** Creates the rules, which are the same on all nodes. */
  public MergeRules() {}

  @Override
  public Comparator<Cell> order(Key key) {
    return switch (key.type()) {
      case EntryForms.USER -> USER;
      case EntryForms.REALM, EntryForms.GROUP, StoredBinding.NAME -> OBJECT;
      case LoginSecret.KIND -> LATEST.order(key).reversed();
      default -> LATEST.order(key);
    };
  }

  @Override
  public byte[] merge(Key key, String field, List<byte[]> values) {
    return EditedForm.isUsedFor(key, field)
        ? EditedForm.merge(values.stream().map(EditedForm::read).toList()).write()
        : values.getFirst();
  }

  /**
   * An empty node that starts a cluster draws a login secret. Written again, it would overwrite the
   * cluster's secret instead of losing to it, and change every key that is derived from that.
   */
  @Override
  public boolean yields(Key key, Cell cell) {
    return key.type().equals(LoginSecret.KIND)
        || (EntryForms.isObject(key) && Incarnation.isYielding(cell.value()));
  }

  private static long made(Cell cell) {
    Long made = Incarnation.of(cell.value());
    return made == null ? 0 : made;
  }

  private static boolean takesAway(Cell cell) {
    String field = cell.field();
    return field.equals(UserFields.DISABLED)
        ? !cell.isRemoval()
        : cell.isRemoval()
            && (field.startsWith(UserFields.GROUPS) || field.startsWith(UserFields.KEYS));
  }
}
