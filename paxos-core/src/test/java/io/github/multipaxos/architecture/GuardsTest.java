package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that the guards stay in {@code Guards} and {@code Duties}, so that {@code ReplicatedState}
 * and {@code Group} do not grow with each of them. The tests list the types that are allowed,
 * because a list of the guards would not know a new one.
 */
class GuardsTest {

  private static final String ADVICE =
      "a guard's replicated state belongs into Guards, and its work at each tick into Duties; add a"
          + " type to this list only if it is no guard";

  @Test
  void replicatedStateHasNoFieldOfAGuard() {
    assertThat(typesOfFields("node.replicated.ReplicatedState"))
        .as(ADVICE)
        .containsExactlyInAnyOrder(
            "AppliedCommands",
            "AttachedStore",
            "Begun",
            "ClusterConfiguration",
            "Guards",
            "MachineSnapshots",
            "NextCommands",
            "NodeSettings",
            "OpenSlot",
            "PrefixHashes",
            "RollingHash",
            "SlotJump",
            "SnapshotReader",
            "Turn",
            "UserCode",
            "WatchedMachine");
  }

  @Test
  void groupHasNoFieldOfAGuard() {
    assertThat(typesOfFields("node.group.Group"))
        .as(ADVICE)
        .containsExactlyInAnyOrder(
            "Applier",
            "ClientOperations",
            "Duties",
            "EpochTracker",
            "FileVerification",
            "FlightRecording",
            "GroupStatus",
            "HostResources",
            "Inbox",
            "InlineApply",
            "LeaderTerms",
            "NameAgreement",
            "NodeSettings",
            "OperationLimiter",
            "ReadinessLog",
            "ReadyWaiters",
            "RestoreRule",
            "SlotObservers",
            "SnapshotSchedule",
            "StateSources",
            "StatusView",
            "Stepper",
            "TransferRequests");
  }

  /** Returns the library's types in the fields of a class, also those in type arguments. */
  private static Set<String> typesOfFields(String name) {
    return MainClasses.ALL.get(MainClasses.ROOT + "." + name).getFields().stream()
        .flatMap(field -> field.getAllInvolvedRawTypes().stream())
        .filter(type -> type.getPackageName().startsWith(MainClasses.ROOT))
        .map(JavaClass::getSimpleName)
        .collect(Collectors.toSet());
  }
}
