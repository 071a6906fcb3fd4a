package io.github.multipaxos.system.releases;

import io.github.multipaxos.client.Service;
import io.github.multipaxos.system.releases.Value.Kind;
import java.util.Map;

/** A release of the {@link Ledger}: the first one, with a change of one part. */
public record Release(
    Map<Change, Types> compiled, Change change, Part part, Use use, Digest digest) {

  enum Part {
    COMMAND,
    RESULT,
    EVENT,
    STATE
  }

  /** Which commands use what the change adds. */
  enum Use {
    NEVER(false, false, false),
    NEW_COMMAND(true, false, false),
    OLD_COMMAND(false, true, false),
    OLD_AND_NEW(true, true, false),
    /** An old command, from command version 2 on. */
    VERSION(false, false, true),
    VERSION_AND_NEW(true, false, true);

    final boolean addsCommand;
    final boolean isAtOnce;
    final boolean hasVersion;

    Use(boolean addsCommand, boolean isAtOnce, boolean hasVersion) {
      this.addsCommand = addsCommand;
      this.isAtOnce = isAtOnce;
      this.hasVersion = hasVersion;
    }
  }

  /** What the digest covers. */
  enum Digest {
    ALL,
    /** The new release has left the method as it was. */
    OLD_PARTS,
    NOTHING,
    /** Everything, and the new release has a higher {@code digestVersion()}. */
    RAISED
  }

  Release first() {
    return new Release(compiled, Change.NONE, part, Use.NEVER, digest);
  }

  boolean isFirst() {
    return change == Change.NONE;
  }

  Types types(Part of) {
    boolean hasNewCommand = of == Part.COMMAND && use.addsCommand;
    return compiled.get(of == part ? change : hasNewCommand ? Change.ADD_RECORD : Change.NONE);
  }

  /** Returns the item that a part makes of a value. */
  Object item(Part of, Value value, int commandVersion) {
    boolean isActive = use.isAtOnce || (use.hasVersion && commandVersion >= 2);
    boolean isNew = of == part && isActive && value.kind() == Kind.PLAIN;
    return types(of).item(isNew ? value.with(Kind.NEW) : value);
  }

  Service<Object, Object, Object> service() {
    return Service.of(
            "ledger", types(Part.COMMAND).codec, types(Part.RESULT).codec, types(Part.EVENT).codec)
        .withValidator(
            command -> {
              if (change == Change.VALIDATOR && Value.of(command).kind() == Kind.NOTED) {
                throw new IllegalArgumentException("no notes");
              }
            });
  }
}
