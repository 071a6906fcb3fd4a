package io.github.multipaxos.commit.participant;

import io.github.multipaxos.Codec;
import io.github.multipaxos.wrapper.Wrapper;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A command or query of a {@link ParticipantMachine}: one of the application, or a step of a
 * transaction, which only a {@link ClusterResource} creates. Immutable.
 *
 * @param <C> the application's command type
 */
public final class ParticipantCommand<C> {

  private static final int FORMAT = 1;

  /** The codes are stored, and equal the positions. */
  enum Kind {
    PLAIN(0),
    LIST(1),
    PREPARE(2),
    PREPARE_AND_COMMIT(3),
    COMMIT(4),
    ROLLBACK(5);

    final int code;

    Kind(int code) {
      this.code = code;
    }
  }

  private final Kind kind;
  private final @Nullable BranchId branch;
  private final long ticket;
  private final List<C> commands;

  private ParticipantCommand(Kind kind, @Nullable BranchId branch, long ticket, List<C> commands) {
    this.kind = kind;
    this.branch = branch;
    this.ticket = ticket;
    this.commands = List.copyOf(commands);
  }

  /** Wraps a command or query of the application that is no part of a transaction. */
  public static <C> ParticipantCommand<C> of(C command) {
    return new ParticipantCommand<>(
        Kind.PLAIN, null, 0, List.of(Objects.requireNonNull(command, "the command is null")));
  }

  static <C> ParticipantCommand<C> list() {
    return new ParticipantCommand<>(Kind.LIST, null, 0, List.of());
  }

  /** Returns one of the two kinds of prepare; {@link Branches} explains the ticket. */
  static <C> ParticipantCommand<C> prepare(Kind kind, BranchId branch, long ticket, List<C> work) {
    return new ParticipantCommand<>(kind, branch, ticket, work);
  }

  /** Returns a commit or a rollback. */
  static <C> ParticipantCommand<C> end(Kind kind, BranchId branch) {
    return new ParticipantCommand<>(kind, branch, 0, List.of());
  }

  /** Returns whether this ends or looks for prepared branches, which hold up other work. */
  boolean isUrgent() {
    return kind == Kind.COMMIT || kind == Kind.ROLLBACK || kind == Kind.LIST;
  }

  /** Returns the codec for the node, given that of the application's commands. */
  public static <C> Codec<ParticipantCommand<C>> codec(Codec<C> commands) {
    Objects.requireNonNull(commands, "commands");
    return new Wrapper.Format<>() {
      @Override
      public String kind() {
        return "participant";
      }

      @Override
      public byte[] encode(ParticipantCommand<C> command) {
        return Fields.encode(FORMAT, out -> command.writeTo(out, commands));
      }

      @Override
      public ParticipantCommand<C> decode(ByteBuffer bytes) {
        return Fields.decode("command", FORMAT, bytes, in -> read(in, commands));
      }

      @Override
      public Set<String> names() {
        return commands.names();
      }

      @Override
      public Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
        Function<ByteBuffer, Optional<String>> check = commands.checkAgainst(names);
        // Decodes each command of the application to what the other member cannot read of it.
        Codec<ParticipantCommand<Optional<String>>> checking =
            codec(Codec.of(_ -> new byte[0], check));
        return bytes ->
            checking.decode(bytes).commands.stream().flatMap(Optional::stream).findFirst();
      }

      @Override
      public String describe(ParticipantCommand<C> command) {
        return command.show(command.commands.stream().map(commands::describe).toList());
      }
    };
  }

  private void writeTo(DataOutputStream out, Codec<C> codec) throws IOException {
    out.writeByte(kind.code);
    if (branch != null) {
      branch.writeTo(out);
    }
    if (kind == Kind.PREPARE || kind == Kind.PREPARE_AND_COMMIT) {
      out.writeLong(ticket);
      out.writeInt(commands.size());
    }
    for (C command : commands) {
      Fields.writeBytes(out, codec.encode(command));
    }
  }

  private static <C> ParticipantCommand<C> read(DataInputStream in, Codec<C> codec)
      throws IOException {
    Kind kind = Fields.readConstant(in, Kind.values());
    return switch (kind) {
      case PLAIN -> of(codec.decode(Fields.readBytes(in).buffer()));
      case LIST -> list();
      case COMMIT, ROLLBACK -> end(kind, BranchId.read(in));
      case PREPARE, PREPARE_AND_COMMIT -> {
        BranchId branch = BranchId.read(in);
        long ticket = in.readLong();
        List<C> work = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
          work.add(codec.decode(Fields.readBytes(in).buffer()));
        }
        yield prepare(kind, branch, ticket, work);
      }
    };
  }

  Kind kind() {
    return kind;
  }

  BranchId branch() {
    return Objects.requireNonNull(branch);
  }

  long ticket() {
    return ticket;
  }

  /** Returns the application's commands in this one, for instance to authorize a client. */
  public List<C> commands() {
    return commands;
  }

  @Override
  public String toString() {
    return show(commands);
  }

  private String show(List<?> work) {
    return kind + (branch == null ? "" : " " + branch) + (work.isEmpty() ? "" : " " + work);
  }
}
