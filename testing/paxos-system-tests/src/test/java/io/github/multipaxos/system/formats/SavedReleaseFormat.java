package io.github.multipaxos.system.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.encoding.RecordCodec;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.testkit.replay.SavedDetails;
import io.github.multipaxos.testkit.replay.SavedDetails.Answers;
import io.github.multipaxos.testkit.replay.SavedDetails.Event;
import io.github.multipaxos.testkit.replay.SavedDetails.IndexSample;
import io.github.multipaxos.testkit.replay.SavedDetails.Outcome;
import io.github.multipaxos.testkit.replay.SavedRelease;
import io.github.multipaxos.testkit.replay.SavedRelease.Step;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The file in which a test saves a release. The snapshots in it have formats of their own. */
final class SavedReleaseFormat {

  private SavedReleaseFormat() {}

  static List<Format> all() {
    Bytes value = Bytes.utf8("value");
    Answers none = new Answers(List.of(), List.of());
    Answers some =
        new Answers(
            List.of(new Outcome("", value), new Outcome("NO_FUNDS", Bytes.EMPTY)),
            List.of(new Event("paid/ann", value, "50 € with the key paid/ann")));
    SavedRelease release =
        releaseWith(
            new SavedDetails(
                Map.of("Deposit", Set.of("root Value", "meanings"), "Close", Set.of("root Closed")),
                Set.of("root Paid"),
                List.of(none, some, none),
                List.of(
                    new IndexSample("users", "mail", List.of(value), List.of("ann@example.org")))));
    return List.of(
        new Format(
                "saved-release", Format.number(SavedRelease.class, "FORMAT"), RecordCodec.VERSION)
            .read(
                "new-same-and-absent-state",
                bytes ->
                    assertThat(SavedRelease.decode(bytes, "sample")).isEqualTo(releaseWith(null)))
            .read(
                "results-events-and-indexes",
                bytes -> assertThat(SavedRelease.decode(bytes, "sample")).isEqualTo(release))
            .example(
                "all-flat",
                release::encode,
                bytes -> assertThat(SavedRelease.decode(bytes, "sample")).isEqualTo(release)));
  }

  private static SavedRelease releaseWith(@Nullable SavedDetails details) {
    Command command = new Command(new CommandId(NodeId.of(2), 3, 4), Bytes.utf8("deposit"));
    Decree batch = new Decree.CommandBatch(Values.TIME_MILLIS, 5, List.of(command));
    Bytes state = Bytes.utf8("state");
    return new SavedRelease(
        "bank",
        2,
        Map.of("users", List.of("mail"), "balances", List.of()),
        List.of(
            new Step(Decree.Noop.INSTANCE, new StateHash(1, 6, 7), List.of(), state),
            new Step(batch, new StateHash(2, 8, 9), List.of("50 €"), state),
            new Step(Decree.Noop.INSTANCE, new StateHash(3, 10, 11), List.of(), null)),
        Bytes.utf8("snapshot"),
        details);
  }
}
