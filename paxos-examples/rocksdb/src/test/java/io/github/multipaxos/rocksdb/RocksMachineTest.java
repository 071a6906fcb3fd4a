package io.github.multipaxos.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.Moment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsRocksDb
class RocksMachineTest {
  private RocksStore store;
  private RocksMachine machine;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    store = new RocksStore(directory.resolve("store"));
    store.restoreFrom(Files.createDirectory(directory.resolve("empty")));
    machine = new RocksMachine(store);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private long apply(Command command) {
    ByteBuffer encoded = ByteBuffer.wrap(Command.CODEC.encode(command));
    return machine.apply(Command.CODEC.decode(encoded), new Moment(1, 0));
  }

  private long put(String key, int value) {
    return apply(new Command.Put(key, new byte[] {(byte) value}));
  }

  @Test
  void countersAndValuesOfOneNameAreSeparate() {
    assertThat(apply(new Command.Add("a", 2))).isEqualTo(2);
    assertThat(put("a", 1)).isZero();
    assertThat(put("a", 2)).isOne();
    assertThat(apply(new Command.Add("a", 3))).isEqualTo(5);
    assertThat(machine.value("a")).contains(new byte[] {2});
    assertThat(apply(new Command.Delete("a"))).isOne();
    assertThat(apply(new Command.Delete("a"))).isZero();
    assertThat(machine.count("a")).isEqualTo(5);
  }

  @Test
  void theDigestDependsOnTheStateAndNotOnItsHistory() {
    put("a", 1);
    put("b", 2);
    long digest = machine.digest();

    put("a", 2);
    put("b", 1);
    assertThat(machine.digest()).isNotEqualTo(digest);

    put("c", 3);
    put("b", 2);
    put("a", 1);
    apply(new Command.Delete("c"));
    assertThat(machine.digest()).isEqualTo(digest);
  }

  @Test
  void generatesDifferentValuesUnderAscendingKeys() {
    assertThat(apply(new Command.Generate(9, 2))).isZero();

    assertThat(Command.Generate.key(9)).isLessThan(Command.Generate.key(10));
    assertThat(machine.value(Command.Generate.key(9)).orElseThrow())
        .hasSize(Command.Generate.VALUE_BYTES)
        .isNotEqualTo(machine.value(Command.Generate.key(10)).orElseThrow());
    assertThat(apply(new Command.Generate(10, 2))).isOne();
    assertThatIllegalArgumentException().isThrownBy(() -> new Command.Generate(0, 1025));
  }
}
