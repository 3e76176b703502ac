package io.starling.administration;

/**
 * The keywords that limit a procedure which creates or replaces an object to one of the two, so
 * that a caller neither overwrites what it has not seen, nor revives what was deleted.
 */
public final class Precondition {

  /** Refuses to replace an object. */
  public static final Argument ONLY_NEW = Argument.flag("only_new");

  /** Refuses to create an object, and to replace one with another name. */
  public static final Argument REPLACES = Argument.text("replaces");

  private Precondition() {}

  /** Refuses to store an object if the call's keywords forbid it. */
  public static void check(AdminCall call, String noun, String name, boolean exists) {
    String object = "the " + noun + " " + name;
    if (exists && call.flagKeyword(ONLY_NEW.name())) {
      throw new AdminException("already_exists", object + " already exists");
    }
    String replaced = call.textKeyword(REPLACES.name());
    if (replaced != null && !replaced.equals(name)) {
      throw AdminException.invalid(
          ("an edit cannot rename " + replaced + " to " + name)
              + ("; add " + object + ", and then delete " + replaced));
    }
    if (replaced != null && !exists) {
      throw new AdminException(
          "conflict", object + " does not exist, and an edit does not create it");
    }
  }
}
