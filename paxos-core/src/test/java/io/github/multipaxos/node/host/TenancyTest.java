package io.github.multipaxos.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.Stop;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule G1 goes by the kind of a stop, whatever its words are. */
class TenancyTest {

  private static final Stop REFUSAL = new Stop(Stop.Kind.SECOND_CLUSTER, "any words");

  private final List<Stop> ofHost = new ArrayList<>();

  private FailStop groupOf(boolean isRefusedWithHost) {
    Guest<Object> guest =
        new Guest<>() {
          @Override
          public boolean isRefusedWithHost() {
            return isRefusedWithHost;
          }
        };
    return Tenancy.simulated("orders", guest, ofHost::add).newFailStop();
  }

  @Test
  void passesARefusalToTheHostWithItsKind() {
    groupOf(true).stopHost(REFUSAL);

    assertThat(ofHost).extracting(Stop::kind).containsExactly(Stop.Kind.SECOND_CLUSTER);
  }

  @Test
  void sparesTheHostOfAnAddedGroupThatIsRefused() {
    groupOf(false).stopHost(REFUSAL);

    assertThat(ofHost).isEmpty();
  }

  @Test
  void takesNoOtherFailureForARefusal() {
    groupOf(false).fail("it must not found a second cluster", new OutOfMemoryError());

    assertThat(ofHost).extracting(Stop::kind).containsExactly(Stop.Kind.OTHER);
  }
}
