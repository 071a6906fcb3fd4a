package io.github.multipaxos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.Coded;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.UnknownOutcomeReason;
import io.github.multipaxos.client.ClientCodes;
import io.github.multipaxos.commit.CommitCodes;
import io.github.multipaxos.coordination.CoordinationCodes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The codes of all modules; this is the first module that sees them all. */
class ErrorCodesTest {

  private static final List<Class<?>> CODES =
      List.of(ErrorCodes.class, ClientCodes.class, CoordinationCodes.class, CommitCodes.class);

  private static List<String> names(Enum<?>[] reasons) {
    return Stream.of(reasons).map(Enum::name).toList();
  }

  @Test
  void eachCodeIsTheNameOfItsConstantAndOfNoOther() throws Exception {
    List<String> all = new ArrayList<>(names(RejectionReason.values()));
    all.addAll(names(UnknownOutcomeReason.values()));
    for (Class<?> codes : CODES) {
      for (Field constant : codes.getFields()) {
        assertThat(constant.get(null)).isEqualTo(constant.getName());
        assertThat(all).doesNotContain(constant.getName());
        all.add(constant.getName());
      }
    }
  }

  @Test
  void aCodeIsCheckedAndSerialized() throws Exception {
    RejectedException plain = new RejectedException(RejectionReason.DEADLINE, "m");
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (var out = new ObjectOutputStream(bytes)) {
      out.writeObject(plain.withCode("OWN"));
    }

    try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
      assertThat(((Coded) in.readObject()).code()).isEqualTo("OWN");
    }
    assertThatIllegalArgumentException().isThrownBy(() -> plain.withCode("two words"));
  }
}
