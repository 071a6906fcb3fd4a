package io.github.multipaxos.node.host;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Hands a {@link Tenancy} to the builder of a node. A public method of the builder would become
 * part of the API, so the builder's class registers this access when it is initialized.
 */
public abstract class BuilderAccess {

  private static volatile @Nullable BuilderAccess registered;

  protected BuilderAccess() {}

  public static void register(BuilderAccess access) {
    registered = access;
  }

  static BuilderAccess get() {
    return Objects.requireNonNull(registered, "no builder of a node has been created");
  }

  protected abstract void place(Object builder, Tenancy<?> place);
}
