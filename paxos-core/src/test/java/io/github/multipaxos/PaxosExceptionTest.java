package io.github.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Field;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PaxosExceptionTest {

  @Test
  void eachCodeIsTheNameOfItsConstant() throws Exception {
    for (Field constant : ErrorCodes.class.getFields()) {
      assertThat(constant.get(null)).isEqualTo(constant.getName());
    }
  }

  @Test
  void theRootTellsWhatToDo() {
    PaxosException rejected =
        new RejectedException(ErrorCodes.OVERLOADED, "m", Duration.ofMillis(7));
    PaxosException unknown = new OutcomeUnknownException(ErrorCodes.KEY_USED, "m");

    assertThat(rejected.mayBeApplied()).isFalse();
    assertThat(rejected.retryAfter()).contains(Duration.ofMillis(7));
    assertThat(unknown.mayBeApplied()).isTrue();
    assertThat(unknown.retryAfter()).isEmpty();
  }

  @Test
  void aCodeIsCheckedAndSerialized() throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(new RejectedException("OWN", "m"));
    }

    try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      assertThat(((PaxosException) in.readObject()).code()).isEqualTo("OWN");
    }
    assertThatIllegalArgumentException().isThrownBy(() -> new RejectedException("two words", "m"));
  }
}
