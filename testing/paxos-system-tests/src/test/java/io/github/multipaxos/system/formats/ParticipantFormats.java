package io.github.multipaxos.system.formats;

import static io.github.multipaxos.system.formats.Values.TIME_MILLIS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.commit.participant.ClusterResource;
import io.github.multipaxos.commit.participant.Participant;
import io.github.multipaxos.commit.participant.ParticipantCommand;
import io.github.multipaxos.commit.participant.ParticipantMachine;
import io.github.multipaxos.commit.participant.ParticipantReply;
import io.github.multipaxos.commit.participant.Vote;
import io.github.multipaxos.node.state.NodeFormats;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** The commands, the stored replies, the snapshot and the hashes of a participant. */
final class ParticipantFormats {

  private static final Moment AT = new Moment(50, TIME_MILLIS);
  private static final Codec<ParticipantCommand<String>> COMMANDS =
      ParticipantCommand.codec(Codec.strings());
  private static final Codec<ParticipantReply<String>> REPLIES =
      ParticipantReply.codec(Codec.strings());

  private ParticipantFormats() {}

  static List<Format> all() {
    Run run = new Run();
    run.play();
    Format commands =
        new Format("participant-command", Format.number(ParticipantCommand.class, "FORMAT"));
    Format replies = new Format("participant-reply", numberIn("Replies"));
    for (int i = 0; i < run.commands.size(); i++) {
      byte[] command = COMMANDS.encode(run.commands.get(i));
      commands.example(
          "step-" + i,
          () -> command,
          bytes ->
              assertThat(COMMANDS.encode(COMMANDS.decode(ByteBuffer.wrap(bytes))))
                  .isEqualTo(command));
      replies.value("step-" + i, REPLIES, run.replies.get(i));
    }
    return List.of(
        commands,
        replies,
        new Format("participant-snapshot", numberIn("Branches") & 0xf)
            .example(
                "state",
                () -> Values.bytesOf(run.machine.snapshot()),
                bytes -> continues(bytes, run)),
        new Format("participant-hash", NodeFormats.HASH_VERSION)
            .computed("replies", () -> NodeFormats.hashesOf(run.replies))
            .computed("digest", () -> Codec.longs().encode(run.machine.digest())));
  }

  private static int numberIn(String owner) {
    return Format.number(Format.beside(ParticipantMachine.class, owner), "FORMAT");
  }

  private static void continues(byte[] snapshot, Run before) throws IOException, XAException {
    Run run = new Run();
    run.machine.restore(new ByteArrayInputStream(snapshot));

    assertThat(run.machine.digest()).isEqualTo(before.machine.digest());
    before.commands.subList(1, before.commands.size()).forEach(run::apply);
    Xid[] prepared = run.resource.recover(XAResource.TMSTARTRSCAN);
    assertThat(prepared).hasSize(1);
    run.resource.commit(prepared[0], false);
    assertThat(run.apply(ParticipantCommand.of("")).result()).isEqualTo("abcgrößez");
  }

  /** A state machine behind a resource, with what has passed between them. */
  private static final class Run {
    final ParticipantMachine<String, String> machine =
        new ParticipantMachine<>(new Text(), Codec.strings());
    final List<ParticipantCommand<String>> commands = new ArrayList<>();
    final List<ParticipantReply<String>> replies = new ArrayList<>();
    final ClusterResource<String> resource =
        ClusterResource.over(
            (command, timeout) -> CompletableFuture.completedFuture(apply(command)),
            Duration.ofMinutes(1));

    ParticipantReply<String> apply(ParticipantCommand<String> command) {
      ParticipantReply<String> reply = machine.apply(command, AT);
      commands.add(command);
      replies.add(reply);
      return reply;
    }

    void play() {
      try {
        apply(ParticipantCommand.of("a"));
        resource.prepare(open("committed", "b"));
        resource.commit(new Id("committed"), false);
        resource.commit(open("one-phase", "c"), true);
        resource.prepare(open("rolled-back", "d"));
        resource.rollback(new Id("rolled-back"));
        resource.rollback(new Id("barred"));
        assertThat(catchThrowable(() -> resource.prepare(open("refused", "?")))).isNotNull();
        assertThat(catchThrowable(() -> resource.commit(new Id("unknown"), false))).isNotNull();
        resource.prepare(open("prepared", "größe", "z"));
        resource.recover(XAResource.TMSTARTRSCAN);
      } catch (XAException e) {
        throw new IllegalStateException(e);
      }
    }

    private Xid open(String name, String... work) throws XAException {
      Xid xid = new Id(name);
      resource.start(xid, XAResource.TMNOFLAGS);
      List.of(work).forEach(it -> resource.add(xid, it));
      return xid;
    }
  }

  private record Id(String name) implements Xid {
    @Override
    public int getFormatId() {
      return 7;
    }

    @Override
    public byte[] getGlobalTransactionId() {
      return name.getBytes(UTF_8);
    }

    @Override
    public byte[] getBranchQualifier() {
      return new byte[] {1, -1};
    }
  }

  /** Appends what is committed, and refuses a question mark. */
  private static final class Text implements Participant<String, String> {
    private String text = "";

    @Override
    public String apply(String command, Moment at) {
      text += command;
      return text;
    }

    @Override
    public Vote prepare(String command, Moment at) {
      return command.equals("?") ? Vote.no("why") : Vote.yes();
    }

    @Override
    public void commit(String command, Moment at) {
      text += command;
    }

    @Override
    public void rollback(String command, Moment at) {}

    @Override
    public long digest() {
      return text.hashCode();
    }

    @Override
    public Snapshot snapshot() {
      byte[] bytes = text.getBytes(UTF_8);
      return out -> out.write(bytes);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      text = new String(in.readAllBytes(), UTF_8);
    }
  }
}
