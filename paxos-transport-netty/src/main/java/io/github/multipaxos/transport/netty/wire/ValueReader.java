package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and validates message fields such as slots, ballots, decrees and commands. */
final class ValueReader extends FieldReader {

  private NodeId latest = NodeId.NOBODY; // reused: most commands of a batch have the same origin

  /**
   * Creates a reader of {@code bytes}, which may have at most {@code maxSubmessages} submessages.
   */
  ValueReader(byte[] bytes, int maxSubmessages) {
    super(bytes, maxSubmessages);
  }

  /** Reads a slot, a counter or a size, which must not be negative. */
  long count(int field, String name) throws MalformedFrameException {
    long value = number(field);
    if (value < 0) {
      throw new MalformedFrameException(
          name + " " + Long.toUnsignedString(value) + " is out of range");
    }
    return value;
  }

  long slot(int field) throws MalformedFrameException {
    return count(field, "slot");
  }

  NodeId node(int field) throws MalformedFrameException {
    int value = uint31(field, "node");
    if (value != latest.value()) {
      latest = NodeId.of(value);
    }
    return latest;
  }

  /** Reads a number that fits into an {@code int} and is not negative. */
  int uint31(int field, String name) throws MalformedFrameException {
    long value = number(field);
    if (value < 0 || value > Integer.MAX_VALUE) {
      throw new MalformedFrameException(
          name + " " + Long.toUnsignedString(value) + " is out of range");
    }
    return (int) value;
  }

  /**
   * Reads a feature level from field number {@code level} and a command version from field number
   * {@code commands}. Each of the two values defaults to 1 if its field is omitted.
   */
  Versions versions(int level, int commands) throws MalformedFrameException {
    return new Versions(
        Math.max(1, uint31(level, "level")), Math.max(1, uint31(commands, "command version")));
  }

  boolean flag(int field) throws MalformedFrameException {
    long value = number(field);
    if (value != 0 && value != 1) {
      throw new MalformedFrameException("flag " + value + " is neither 0 nor 1");
    }
    return value == 1;
  }

  Ballot ballot(int field) throws MalformedFrameException {
    int outer = enter(field, "ballot");
    long counter = count(Wire.Ballot.COUNTER_FIELD_NUMBER, "counter");
    Ballot ballot = new Ballot(counter, node(Wire.Ballot.NODE_FIELD_NUMBER));
    leave(outer);
    return ballot;
  }

  StateHash state(int slotField, int basisField, int hashField) throws MalformedFrameException {
    return new StateHash(slot(slotField), number(basisField), fixed64(hashField));
  }

  /**
   * Reads a {@linkplain LogPosition log position}. Returns {@link LogPosition#NONE} if the field is
   * absent.
   */
  LogPosition position(int field) throws MalformedFrameException {
    if (!isSubmessageNext(field)) {
      return LogPosition.NONE;
    }
    int outer = enter(field, "log position");
    long counter = count(Wire.LogPosition.COUNTER_FIELD_NUMBER, "counter");
    Ballot ballot = new Ballot(counter, node(Wire.LogPosition.NODE_FIELD_NUMBER));
    LogPosition position = new LogPosition(ballot, slot(Wire.LogPosition.SLOT_FIELD_NUMBER));
    leave(outer);
    return position;
  }

  Decree decree(int field) throws MalformedFrameException {
    int outer = enter(field, "decree");
    Decree decree;
    if (isSubmessageNext(Wire.Decree.BATCH_FIELD_NUMBER)) {
      decree = batch();
    } else if (isSubmessageNext(Wire.Decree.STOP_SIGN_FIELD_NUMBER)) {
      decree = stopSign();
    } else if (isSubmessageNext(Wire.Decree.NOOP_FIELD_NUMBER)) {
      leave(enter(Wire.Decree.NOOP_FIELD_NUMBER, "no-op"));
      decree = Decree.Noop.INSTANCE;
    } else {
      throw new MalformedFrameException("a decree of an unknown kind");
    }
    leave(outer);
    return decree;
  }

  private Decree batch() throws MalformedFrameException {
    int outer = enter(Wire.Decree.BATCH_FIELD_NUMBER, "batch");
    long clockMillis = number(Wire.CommandBatch.CLOCK_MILLIS_FIELD_NUMBER);
    long elapsedMillis = number(Wire.CommandBatch.ELAPSED_MILLIS_FIELD_NUMBER);
    List<Command> commands = commands(Wire.CommandBatch.COMMANDS_FIELD_NUMBER);
    leave(outer);
    if (commands.isEmpty()) {
      throw new MalformedFrameException("a batch without a command");
    }
    return new Decree.CommandBatch(clockMillis, elapsedMillis, commands);
  }

  private Decree stopSign() throws MalformedFrameException {
    int outer = enter(Wire.Decree.STOP_SIGN_FIELD_NUMBER, "stop sign");
    ClusterConfiguration next =
        ClusterConfiguration.of(bytes(Wire.StopSign.CONFIGURATION_FIELD_NUMBER));
    Decree decree = new Decree.StopSign(next, node(Wire.StopSign.SUCCESSOR_FIELD_NUMBER));
    leave(outer);
    return decree;
  }

  /**
   * Reads a repeated field of decrees. Checks their count against the submessage limit before
   * allocating the list.
   */
  List<Decree> decrees(int field) throws MalformedFrameException {
    Decree[] decrees = new Decree[count(field)];
    for (int i = 0; i < decrees.length; i++) {
      decrees[i] = decree(field);
    }
    return List.of(decrees);
  }

  /**
   * Reads a repeated field of commands. Checks their count against the submessage limit before
   * allocating the list.
   */
  List<Command> commands(int field) throws MalformedFrameException {
    Command[] commands = new Command[count(field)];
    for (int i = 0; i < commands.length; i++) {
      int outer = enter(field, "command");
      commands[i] = command();
      leave(outer);
    }
    return List.of(commands);
  }

  private Command command() throws MalformedFrameException {
    CommandId id =
        new CommandId(
            node(Wire.Command.ORIGIN_FIELD_NUMBER),
            number(Wire.Command.BOOT_FIELD_NUMBER),
            number(Wire.Command.SEQUENCE_FIELD_NUMBER));
    return new Command(id, bytes(Wire.Command.PAYLOAD_FIELD_NUMBER));
  }

  List<CommandId> ids(int field) throws MalformedFrameException {
    List<CommandId> ids = new ArrayList<>();
    while (isSubmessageNext(field)) {
      ids.add(id(field));
    }
    return ids;
  }

  CommandId id(int field) throws MalformedFrameException {
    int outer = enter(field, "command id");
    CommandId id =
        new CommandId(
            node(Wire.CommandId.ORIGIN_FIELD_NUMBER),
            number(Wire.CommandId.BOOT_FIELD_NUMBER),
            number(Wire.CommandId.SEQUENCE_FIELD_NUMBER));
    leave(outer);
    return id;
  }

  SortedMap<Long, Vote> votes(int field) throws MalformedFrameException {
    SortedMap<Long, Vote> votes = new TreeMap<>();
    long before = -1;
    while (isSubmessageNext(field)) {
      int outer = enter(field, "vote");
      long slot = slot(Wire.Vote.SLOT_FIELD_NUMBER);
      if (slot <= before) {
        throw new MalformedFrameException(
            "a vote in slot " + slot + " after a vote in slot " + before);
      }
      before = slot;
      Ballot ballot = ballot(Wire.Vote.BALLOT_FIELD_NUMBER);
      votes.put(slot, new Vote(ballot, decree(Wire.Vote.DECREE_FIELD_NUMBER)));
      leave(outer);
    }
    return votes;
  }
}
