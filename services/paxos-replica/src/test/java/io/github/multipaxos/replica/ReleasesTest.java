package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.types.MachineTypes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Replicas compare their digests if the versions are equal, so then the digests must be too. */
class ReleasesTest {

  record First(long sum, String owner) {}

  @StoredName("First")
  record Added(long sum, String owner, Optional<String> note, List<Long> history) {}

  @StoredName("First")
  @RemovedComponents("owner")
  record Removed(long sum) {}

  abstract static class Idle<S> extends RecordMachine<S, Long, Long> {
    Idle(S initial) {
      super(initial);
    }

    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }
  }

  private record Hash(long digest, int version) {
    static <S> Hash of(Idle<S> machine) {
      var served = new ServedMachine<>(machine, MachineTypes.of(machine));
      return new Hash(served.digest(), served.digestOnlyVersion());
    }
  }

  private final Hash first = Hash.of(new Idle<First>(new First(5, "ann")) {});

  @Test
  void anEmptyComponentChangesNothing() {
    assertThat(Hash.of(new Idle<Added>(new Added(5, "ann", Optional.empty(), List.of())) {}))
        .isEqualTo(first);
  }

  @Test
  void aRemovedComponentChangesTheVersion() {
    assertThat(Hash.of(new Idle<Removed>(new Removed(5)) {}).version())
        .isNotEqualTo(first.version());
  }
}
