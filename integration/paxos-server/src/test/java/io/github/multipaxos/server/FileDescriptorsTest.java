package io.github.multipaxos.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class FileDescriptorsTest {

  @Test
  void leavesEnoughForTheLogAndThePeers() {
    assertThat(new FileDescriptors(4096, 20).maxClients(0))
        .isEqualTo(4096 - 20 - FileDescriptors.RESERVE);
    assertThat(new FileDescriptors(1 << 20, 20).maxClients(0)).isEqualTo(10_000);
    assertThat(new FileDescriptors(1 << 20, 20).maxClients(50_000)).isEqualTo(50_000);
    assertThat(new FileDescriptors(4096, 20).maxClients(7)).isEqualTo(7);
  }

  @Test
  void explainsHowToRaiseALimitThatIsTooLow() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new FileDescriptors(150, 20).maxClients(100))
        .withMessage(
            "the open file limit of 150 leaves room for 50 clients, but --max-clients is 100; raise"
                + " the limit, for example with ulimit -n 10100");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new FileDescriptors(64, 20).maxClients(0))
        .withMessage(
            "the open file limit of 64 leaves room for 0 clients; raise the limit, for example with"
                + " ulimit -n 10100");
  }

  @Test
  void readsTheLimitOfTheProcess() {
    FileDescriptors descriptors = FileDescriptors.ofThisProcess();

    assertThat(descriptors.limit()).isGreaterThan(descriptors.open());
  }
}
