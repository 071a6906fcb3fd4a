package io.github.multipaxos.register;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.system.formats.Format;
import io.github.multipaxos.system.formats.Values;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;

/** The commands and the snapshot of the register, whose classes only this package can use. */
public final class RegisterFormats {

  private static final Claim BINARY = new Claim("schlüssel", Bytes.wrap(Values.pattern(300)));
  private static final Claim EMPTY = new Claim("empty", Bytes.EMPTY);

  private RegisterFormats() {}

  /** Returns the formats, with their examples. */
  public static List<Format> all() {
    return List.of(
        new Format("register-claim", Format.number(ClaimCodec.class, "VERSION"))
            .value("binary", new ClaimCodec(), BINARY)
            .value("empty", new ClaimCodec(), EMPTY),
        new Format("register-snapshot", Format.number(RegisterSnapshot.class, "VERSION"))
            .example("values", RegisterFormats::snapshot, RegisterFormats::hasTheValues));
  }

  private static byte[] snapshot() throws IOException {
    RegisterMachine machine = new RegisterMachine();
    machine.apply(BINARY, new Moment(1, Values.TIME_MILLIS));
    machine.apply(EMPTY, new Moment(2, Values.TIME_MILLIS));
    return Values.bytesOf(machine.snapshot());
  }

  private static void hasTheValues(byte[] snapshot) throws IOException {
    RegisterMachine machine = new RegisterMachine();
    machine.restore(new ByteArrayInputStream(snapshot));

    assertThat(machine.decided(BINARY.key())).contains(BINARY.value());
    assertThat(machine.decided(EMPTY.key())).contains(EMPTY.value());
  }
}
