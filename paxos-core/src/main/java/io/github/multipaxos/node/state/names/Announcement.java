package io.github.multipaxos.node.state.names;

import io.github.multipaxos.Codec;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Identity;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The command in which a member announces the {@linkplain Codec#names names} of its codec (rule
 * C7). Its id has the negative of the member's boot count, which no command of an application has.
 *
 * @param fenceSlot the fence of the member that it has seen; 0 if none
 * @param lastSequence the member has checked no command beyond this number, and holds back all new
 *     ones until the announcement is applied
 * @param names empty if the codec announces none
 * @param state the {@link StateNames}; empty below level 7
 * @param answers the {@link AnswerNames}; empty below level 15
 */
public record Announcement(
    long fenceSlot, long lastSequence, Set<String> names, Set<String> state, Set<String> answers) {

  private static final byte FORMAT = 1;

  /** Has the names of the state, with their total length, before those of the commands. */
  private static final byte WITH_STATE = 2;

  /** Also has those of the answers, after those of the state. A note has the numbers between. */
  private static final byte WITH_ANSWERS = 5;

  /** Creates an announcement that says nothing of results and events. */
  public Announcement(long fenceSlot, long lastSequence, Set<String> names, Set<String> state) {
    this(fenceSlot, lastSequence, names, state, Set.of());
  }

  /** Creates an announcement that says nothing of the state. */
  public Announcement(long fenceSlot, long lastSequence, Set<String> names) {
    this(fenceSlot, lastSequence, names, Set.of());
  }

  /** Returns the id of an announcement, whose sequence numbers start at 1 in each boot. */
  public static CommandId id(Identity member, long sequence) {
    return new CommandId(member.node(), -member.boot(), sequence);
  }

  /** Returns whether the commands are announcements. */
  public static boolean isIn(CommandRun run) {
    return run.boot() < 0;
  }

  public byte[] encode() {
    byte format = answers.isEmpty() ? (state.isEmpty() ? FORMAT : WITH_STATE) : WITH_ANSWERS;
    byte[] texts = encode(names);
    byte[] ofState = encode(state);
    byte[] ofAnswers = encode(answers);
    int stateBytes = format == FORMAT ? 0 : Integer.BYTES + ofState.length;
    int answerBytes = format == WITH_ANSWERS ? Integer.BYTES + ofAnswers.length : 0;
    ByteBuffer out =
        ByteBuffer.allocate(1 + 2 * Long.BYTES + stateBytes + answerBytes + texts.length)
            .put(format)
            .putLong(fenceSlot)
            .putLong(lastSequence);
    if (stateBytes > 0) {
      out.putInt(ofState.length).put(ofState);
    }
    if (answerBytes > 0) {
      out.putInt(ofAnswers.length).put(ofAnswers);
    }
    return out.put(texts).array();
  }

  public static Announcement decode(ByteBuffer in) {
    byte format = in.get();
    if (format != FORMAT && format != WITH_STATE && format != WITH_ANSWERS) {
      throw new IllegalArgumentException(
          "an announcement of names has format " + format + "; run the release that wrote it");
    }
    long fenceSlot = in.getLong();
    long lastSequence = in.getLong();
    Set<String> state = format == FORMAT ? Set.of() : decodeWithLength(in);
    Set<String> answers = format == WITH_ANSWERS ? decodeWithLength(in) : Set.of();
    return new Announcement(fenceSlot, lastSequence, decodeNames(in), state, answers);
  }

  private static Set<String> decodeWithLength(ByteBuffer in) {
    int bytes = in.getInt();
    Set<String> names = decodeNames(in.slice(in.position(), bytes));
    in.position(in.position() + bytes);
    return names;
  }

  /** Writes names with their total length, for {@link #read}. */
  public static void write(Set<String> names, DataOutputStream out) throws IOException {
    byte[] texts = encode(names);
    out.writeInt(texts.length);
    out.write(texts);
  }

  public static Set<String> read(DataInputStream in) throws IOException {
    return decodeNames(ByteBuffer.wrap(in.readNBytes(in.readInt())));
  }

  /** Sorted, so that equal sets have equal bytes. */
  static byte[] encode(Set<String> names) {
    List<byte[]> texts = new ArrayList<>();
    int bytes = 0;
    for (String name : new TreeSet<>(names)) {
      byte[] text = name.getBytes(StandardCharsets.UTF_8);
      texts.add(text);
      bytes += Integer.BYTES + text.length;
    }
    ByteBuffer out = ByteBuffer.allocate(bytes);
    texts.forEach(text -> out.putInt(text.length).put(text));
    return out.array();
  }

  private static Set<String> decodeNames(ByteBuffer in) {
    Set<String> names = new TreeSet<>();
    while (in.hasRemaining()) {
      int length = in.getInt();
      names.add(StandardCharsets.UTF_8.decode(in.slice(in.position(), length)).toString());
      in.position(in.position() + length);
    }
    return Collections.unmodifiableSet(names);
  }
}
