package io.starling.node;

import io.starling.administration.AdminProcedures;
import io.starling.kit.Condition;
import io.starling.security.directory.SecurityDirectory;
import io.starling.store.Store;
import java.util.List;

/** Gives the tests of other modules access to parts that a {@link Node} does not publish. */
public final class NodeInternals {

  /** The class whose constants are the admin listener's own paths. */
  public static final Class<?> ADMIN_ROUTES = AdminRoutes.class;

  private NodeInternals() {}

  public static AdminProcedures procedures(Node node) {
    return node.procedures();
  }

  public static List<Condition> conditions(Node node) {
    return node.alarms().conditions();
  }

  public static SecurityDirectory directory(Node node) {
    return node.administration().directory();
  }

  public static Store store(Node node) {
    return node.administration().store();
  }
}
