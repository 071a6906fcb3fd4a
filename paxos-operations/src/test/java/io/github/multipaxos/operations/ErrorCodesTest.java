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
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The codes of all modules; this is the first module that sees them all. */
class ErrorCodesTest {

  /** A rejection, an unknown outcome and a refusal, as the classes of 022ffe1c serialize them. */
  private static final String SERIALIZED =
      """
      rO0ABXNyACZpby5naXRodWIubXVsdGlwYXhvcy5SZWplY3RlZEV4Y2VwdGlvbgAAAAAAAAABAgACTAAGcmVhc29udAAm
      TGlvL2dpdGh1Yi9tdWx0aXBheG9zL1JlamVjdGlvblJlYXNvbjtMAApyZXRyeUFmdGVydAAUTGphdmEvdGltZS9EdXJh
      dGlvbjt4cgAjaW8uZ2l0aHViLm11bHRpcGF4b3MuUGF4b3NFeGNlcHRpb24AAAAAAAAAAQIAAHhyABpqYXZhLmxhbmcu
      UnVudGltZUV4Y2VwdGlvbp5fBkcKNIPlAgAAeHIAE2phdmEubGFuZy5FeGNlcHRpb27Q/R8+GjscxAIAAHhyABNqYXZh
      LmxhbmcuVGhyb3dhYmxl1cY1Jzl3uMsDAARMAAVjYXVzZXQAFUxqYXZhL2xhbmcvVGhyb3dhYmxlO0wADWRldGFpbE1l
      c3NhZ2V0ABJMamF2YS9sYW5nL1N0cmluZztbAApzdGFja1RyYWNldAAeW0xqYXZhL2xhbmcvU3RhY2tUcmFjZUVsZW1l
      bnQ7TAAUc3VwcHJlc3NlZEV4Y2VwdGlvbnN0ABBMamF2YS91dGlsL0xpc3Q7eHBwdAABbXVyAB5bTGphdmEubGFuZy5T
      dGFja1RyYWNlRWxlbWVudDsCRio8PP0iOQIAAHhwAAAAAXNyABtqYXZhLmxhbmcuU3RhY2tUcmFjZUVsZW1lbnRhCcWa
      JjbdhQIACEIABmZvcm1hdEkACmxpbmVOdW1iZXJMAA9jbGFzc0xvYWRlck5hbWVxAH4ACEwADmRlY2xhcmluZ0NsYXNz
      cQB+AAhMAAhmaWxlTmFtZXEAfgAITAAKbWV0aG9kTmFtZXEAfgAITAAKbW9kdWxlTmFtZXEAfgAITAANbW9kdWxlVmVy
      c2lvbnEAfgAIeHAAgAAAAHB0AABwcQB+ABFwcHB4fnIAJGlvLmdpdGh1Yi5tdWx0aXBheG9zLlJlamVjdGlvblJlYXNv
      bgAAAAAAAAAAEgAAeHIADmphdmEubGFuZy5FbnVtAAAAAAAAAAASAAB4cHQACk9WRVJMT0FERURwc3IALGlvLmdpdGh1
      Yi5tdWx0aXBheG9zLk91dGNvbWVVbmtub3duRXhjZXB0aW9uAAAAAAAAAAECAAFMAAZyZWFzb250ACtMaW8vZ2l0aHVi
      L211bHRpcGF4b3MvVW5rbm93bk91dGNvbWVSZWFzb247eHEAfgADcHEAfgAMcQB+AA5weH5yAClpby5naXRodWIubXVs
      dGlwYXhvcy5Vbmtub3duT3V0Y29tZVJlYXNvbgAAAAAAAAAAEgAAeHEAfgATdAAHU1RPUFBFRHNyACxpby5naXRodWIu
      bXVsdGlwYXhvcy5jbGllbnQuUmVmdXNlZEV4Y2VwdGlvbgAAAAAAAAABAgABWgAIaXNEZW5pZWR4cQB+AARwcQB+AAxx
      AH4ADnB4AQ==
      """;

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
  void anInstanceOfAnEarlierReleaseHasTheDefaultCode() throws Exception {
    byte[] bytes = Base64.getMimeDecoder().decode(SERIALIZED);
    try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
      for (String code : List.of("OVERLOADED", "STOPPED", "DENIED")) {
        assertThat(((Coded) in.readObject()).code()).isEqualTo(code);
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
